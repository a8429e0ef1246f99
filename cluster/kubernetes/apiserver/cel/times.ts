/** CEL's functions that read a timestamp. The library's own depend on the machine's time zone and locale data. */
import { dateAt, parseTime } from "@/cluster/basics/time";
import { stringLiteral } from "./string-literal";

const timestamp = "google.protobuf.Timestamp";
const day = 86_400_000;

const getters: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => (date.getTime() - dateAt(date.getTime()).setUTCMonth(0, 1)) / day,
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
};

export const isTimeGetter = (name: string): boolean => Object.hasOwn(getters, name);

/** In ms. Undefined for a name such as `Asia/Shanghai`, because the sandbox has no time zone database. */
export function offsetOf(zone: unknown): number | undefined {
  if (zone === "UTC" || zone === "") return 0;
  const [, sign, hours, minutes] = /^([-+]?)(\d\d?):(\d\d)$/.exec(String(zone)) ?? [];
  if (!hours) return undefined;
  return (sign === "-" ? -60_000 : 60_000) * (Number(hours) * 60 + Number(minutes));
}

function inZone(date: Date, zone: string): Date {
  const offset = offsetOf(zone);
  if (offset === undefined)
    throw new Error(`the time zone "${zone}" is not simulated; use an offset, such as "+08:00"`);
  return dateAt(date.getTime() + offset);
}

/** CEL's timestamps are in the years 1 to 9999. */
function checked(unixMs: number): Date {
  if (Number.isNaN(unixMs))
    throw new Error(`type conversion error from 'string' to '${timestamp}'`);
  if (unixMs < -62_135_596_800_000 || unixMs >= 253_402_300_800_000)
    throw new Error("timestamp overflow");
  return dateAt(unixMs);
}

/** By signature, under the names that {@link withOwnTimeFunctions} gives them. */
export const timeFunctions: Readonly<Record<string, (...args: never[]) => unknown>> = {
  [`timestampUTC(string): ${timestamp}`]: (text: string) => checked(parseTime(text)),
  [`timestampUTC(int): ${timestamp}`]: (seconds: bigint) => checked(Number(seconds) * 1_000),
  [`timestampUTC(${timestamp}): ${timestamp}`]: (date: Date) => date,
  [`${timestamp}.getDayOfYearUTC(): int`]: (date: Date) => BigInt(getters.getDayOfYear!(date)),
  ...Object.fromEntries(
    Object.entries(getters).map(([name, get]) => [
      `${timestamp}.${name}UTC(string): int`,
      (date: Date, zone: string) => BigInt(get(inZone(date, zone))),
    ]),
  ),
};

/** Without a zone, the library's other getters use UTC, and durations have some of them too. */
const call = new RegExp(
  `${stringLiteral.source}|//.*|\\b((?:timestamp|getDayOfYear)(?=\\s*\\()|(?:${Object.keys(getters).join("|")})(?=\\s*\\(\\s*[^\\s)]))`,
  "g",
);

/** The library's built-in functions can't be replaced, so an expression is made to call ours by other names. */
export const withOwnTimeFunctions = (source: string): string =>
  source.replace(call, (all, name?: string) => (name ? `${name}UTC` : all));
