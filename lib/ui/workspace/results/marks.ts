import { causeOf } from "@/lib/contract/language-hint";
import type { Failure, Position, Report } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import { stopMessage } from "@/lib/i18n/stop-message";
import type { Mark } from "../editor/types";

/** The lines of the student's code that a failure names. */
export function listNamedPlaces(failure: Failure): Position[] {
  const causes = [causeOf(failure) ?? [], failure.missingAwaits ?? []].flat();
  return [...causes.map(({ at }) => at), ...(failure.at ? [failure.at] : [])];
}

/** The lines that the shown failure and the run's stop name, each with what failed there. */
export function failureMarks(
  shown: { readonly title: Text; readonly failure: Failure } | undefined,
  stop: Report["stop"],
  say: (text: Text) => string,
): readonly Mark[] {
  const found = shown
    ? listNamedPlaces(shown.failure).map((at) => ({ at, label: say(shown.title) }))
    : [];
  if (stop?.at) {
    found.unshift({
      at: stop.at,
      label: say({ en: stopMessage(stop, "en"), zh: stopMessage(stop, "zh") }) || stop.code,
    });
  }

  const lines = new Map<string, Mark>();
  for (const { at, label } of found) {
    const key = `${at.file}:${at.line}`;
    if (!lines.has(key)) lines.set(key, { ...at, label });
  }
  return [...lines.values()];
}
