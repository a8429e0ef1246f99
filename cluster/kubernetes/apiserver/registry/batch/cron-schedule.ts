import { dateAt } from "@/cluster/basics/time";

/** The first Unix time in ms after the given one at which a schedule fires; Infinity if it never does. */
export type Schedule = (after: number) => number;

interface Field {
  readonly min: number;
  readonly max: number;
  readonly names?: readonly string[];
}

const fields: readonly Field[] = [
  { min: 0, max: 59 },
  { min: 0, max: 23 },
  { min: 1, max: 31 },
  { min: 1, max: 12, names: "jan feb mar apr may jun jul aug sep oct nov dec".split(" ") },
  { min: 0, max: 6, names: "sun mon tue wed thu fri sat".split(" ") },
];

const descriptors: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};

const second = 1_000;
const minute = 60_000;
const hour = 3_600_000;
const day = 86_400_000;
/** A schedule that doesn't fire in five years never does. */
const horizon = 5 * 366 * day;

/**
 * Reads a CronJob's schedule, in UTC. It accepts exactly the dialect of Kubernetes' cron library and throws its messages, which users see. The cron
 * libraries for JavaScript accept more (seconds, `L`, `#`, 7 for Sunday).
 */
export function parseSchedule(text: string): Schedule {
  if (text.startsWith("@every ")) return every(text);
  if (text.startsWith("@") && !descriptors[text])
    throw new Error(`unrecognized descriptor: ${text}`);
  const parts = (text.startsWith("@") ? descriptors[text]! : text).match(/\S+/g) ?? [];
  if (parts.length !== fields.length)
    throw new Error(`expected exactly 5 fields, found ${parts.length}: [${parts.join(" ")}]`);
  const [minutes, hours, days, months, weekdays] = fields.map(
    (field, i) =>
      new Set(
        parts[i]!.split(",")
          .filter(Boolean)
          .flatMap((range) => valuesOf(range, field)),
      ),
  );
  // If both kinds of day are restricted, either one is enough.
  const needsBoth = [parts[2], parts[4]].some((part) => /(^|,)[*?](\/1)?(,|$)/.test(part!));
  return (after) => {
    const nextStart = (time: number, unit: number) => (Math.floor(time / unit) + 1) * unit;
    for (let time = nextStart(after, minute); time < after + horizon;) {
      const date = dateAt(time);
      const matches = [days!.has(date.getUTCDate()), weekdays!.has(date.getUTCDay())];
      const isDay = needsBoth ? matches.every(Boolean) : matches.some(Boolean);
      if (!isDay || !months!.has(date.getUTCMonth() + 1)) time = nextStart(time, day);
      else if (!hours!.has(date.getUTCHours())) time = nextStart(time, hour);
      else if (!minutes!.has(date.getUTCMinutes())) time += minute;
      else return time;
    }
    return Infinity;
  };
}

/** `*`, `5`, `1-5`, each with an optional step. */
function valuesOf(range: string, { min, max, names = [] }: Field): number[] {
  const [bounds = "", stepText, ...slashes] = range.split("/");
  const [low = "", high, ...hyphens] = bounds.split("-");
  const read = (word: string) =>
    names.includes(word.toLowerCase()) ? names.indexOf(word.toLowerCase()) + min : integer(word);
  const isAll = low === "*" || low === "?";
  const start = isAll ? min : read(low);
  if (!isAll && hyphens.length > 0) throw new Error(`too many hyphens: ${range}`);
  const isOpen = isAll || (high === undefined && stepText !== undefined);
  const end = isOpen ? max : read(high ?? low);
  if (slashes.length > 0) throw new Error(`too many slashes: ${range}`);
  const step = integer(stepText ?? "1");
  if (start < min)
    throw new Error(`beginning of range (${start}) below minimum (${min}): ${range}`);
  if (end > max) throw new Error(`end of range (${end}) above maximum (${max}): ${range}`);
  if (start > end)
    throw new Error(`beginning of range (${start}) beyond end of range (${end}): ${range}`);
  if (step === 0) throw new Error(`step of range should be a positive number: ${range}`);
  return Array.from({ length: Math.floor((end - start) / step) + 1 }, (_, i) => start + i * step);
}

function integer(word: string): number {
  if (/^\+?\d+$/.test(word)) return Number(word);
  throw new Error(
    `failed to parse int from ${word}: strconv.Atoi: parsing "${word}": invalid syntax`,
  );
}

/** `@every 1h30m` */
function every(text: string): Schedule {
  const duration = text.slice("@every ".length);
  const term = /(\d+(?:\.\d+)?)(ms|h|m|s)/g;
  if (duration === "" || duration.replace(term, "") !== "")
    throw new Error(`failed to parse duration ${text}: time: invalid duration "${duration}"`);
  const units: Record<string, number> = { h: hour, m: minute, s: second, ms: 1 };
  let length = 0;
  for (const [, amount, unit = ""] of duration.matchAll(term))
    length += Number(amount) * units[unit]!;
  return (after) =>
    (Math.floor(after / second) + Math.max(1, Math.floor(length / second))) * second;
}
