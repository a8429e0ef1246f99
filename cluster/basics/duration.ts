import { ExplainedError } from "./explained-error";

/** `90`, `90s`, `1m30s` or `2h`, in ms. */
export function duration(text: string): number {
  const [whole, hours = 0, minutes = 0, seconds = 0, ms = 0] =
    /^(?:(\d{1,3})h)?(?:(\d{1,4})m)?(?:(\d{1,6})s?|(\d{1,7})ms)?$/.exec(text) ?? [];
  if (!whole) {
    throw new ExplainedError({
      en: `"${text}" is not a duration. Try 30s or 5m.`,
      zh: `“${text}”不是时长。可以写成 30s 或 5m。`,
    });
  }
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(ms);
}
