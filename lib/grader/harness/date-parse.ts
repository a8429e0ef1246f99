import { notAvailable } from "../../contract/language/unavailable";
import { refuse } from "./redefine";

const months = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");

const clock = String.raw`(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:\.(?<fraction>\d+))?)?`;
const offset = String.raw`(?<sign>[+-])(?<zoneHour>\d\d):?(?<zoneMinute>\d\d)`;
const weekday = "(?:(?:sun|mon|tue|wed|thu|fri|sat),? )?";
const monthName = `(?<month>${months.join("|")})[a-z]*`;
const yearAndTime = String.raw`(?<year>-?\d{4,6})(?:,? ${clock}(?: (?<half>[ap])m)?)?(?: (?:GMT|UTC|Z)?(?:${offset})?)?(?: \(.*\))?`;

/** ISO 8601, and what `toUTCString`, `toString` and `toLocaleString` write. */
const formats = [
  String.raw`(?<year>[+-]\d{6}|\d{4})(?:-(?<month>\d\d)(?:-(?<day>\d\d))?)?(?:[T ](?=\d\d)${clock}(?:Z|${offset})?)?`,
  String.raw`${weekday}(?<day>\d\d?) ${monthName} ${yearAndTime}`,
  String.raw`${weekday}${monthName} (?<day>\d\d?),? ${yearAndTime}`,
  String.raw`(?<month>\d\d?)/(?<day>\d\d?)/${yearAndTime}`,
].map((format) => new RegExp(`^${format}$`, "i"));

/** Kubernetes' timestamps, which every engine reads alike, and much faster than we do. */
const timestamp =
  /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|1\d|2[0-8])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{3,9})?Z$/;

/** Other text that some engine would read as a date. */
const dateLike = new RegExp(
  String.raw`^\s*\d{1,4}[-/]\d\d?[-/]\d{1,4}(?:\s|$)|\b(?:${months.join("|")})[a-z]{0,6}[-., ]{1,2}\d`,
  "i",
);

const { parse: nativeParse, UTC } = Date;

/** The calendar repeats itself every 400 years. */
const cycleMs = 146_097 * 86_400_000;

/** `Date.parse` in UTC. Text that is no date gives NaN, and a date in another format is refused. */
export function parse(value: unknown): number {
  const text = `${value as string}`;
  if (timestamp.test(text)) return nativeParse(text);
  for (const format of formats) {
    const fields = format.exec(text)?.groups;
    if (fields) return timeOf(fields);
  }
  if (!dateLike.test(text)) return NaN;
  return refuse(
    notAvailable(`Date.parse(${JSON.stringify(text.slice(0, 100))})`, {
      en: "JavaScript engines read this format differently. Write the date like 2026-03-02T10:00:00Z.",
      zh: "各个 JavaScript 引擎对这种格式的解析不一致。请把日期写成 2026-03-02T10:00:00Z 的形式。",
    }),
  );
}

function timeOf(fields: Readonly<Record<string, string | undefined>>): number {
  const readField = (name: string, min: number, max: number): number => {
    const value = Number(fields[name] ?? min);
    return value >= min && value <= max ? value : NaN;
  };
  const { half, sign, fraction = "" } = fields;
  const year = Number(fields.year);
  const month = months.indexOf(fields.month?.toLowerCase() ?? "") + 1 || readField("month", 1, 12);
  const hour = half
    ? (readField("hour", 0, 12) % 12) + (half.toLowerCase() === "p" ? 12 : 0)
    : readField("hour", 0, 24);
  const seconds = (hour * 60 + readField("minute", 0, 59)) * 60 + readField("second", 0, 59);
  const ms = seconds * 1_000 + Number(fraction.padEnd(3, "0").slice(0, 3));
  if (ms > 86_400_000 || Object.is(year, -0)) return NaN;
  const zoneMs = (readField("zoneHour", 0, 23) * 60 + readField("zoneMinute", 0, 59)) * 60_000;
  // Date.UTC would read a year below 100 as 19xx.
  const cycles = Math.floor(year / 400) - 5;
  const day = UTC(year - 400 * cycles, month - 1, readField("day", 1, 31)) + cycles * cycleMs;
  const time = day + ms + (sign === "-" ? zoneMs : -zoneMs);
  return Math.abs(time) <= 8.64e15 ? time : NaN;
}
