import { parse } from "./date-parse";
import { checkLocale } from "./locale-options";
import { redefine, unavailable } from "./redefine";

/** Installs the `Date` of a lab: that of a machine in UTC. Without `now`, it has no current time. */
export function installDate(realm: typeof globalThis, now?: () => number): void {
  const Native = realm.Date;
  const prototype = Native.prototype;
  function LabDate(this: unknown, ...parts: unknown[]): Date {
    if (new.target === undefined) unavailable("Date()")();
    if (parts.length === 0) parts = [(now ?? unavailable("new Date()"))()];
    let time = parts.length > 1 ? Native.UTC(...(parts as [number, number])) : parts[0];
    if (typeof time !== "number") {
      time = time instanceof Native ? prototype.getTime.call(time) : toPrimitive(time);
      time = typeof time === "string" ? parse(time) : +(time as number);
    }
    return Reflect.construct(Native, [time], new.target) as Date;
  }
  Object.defineProperty(LabDate, "name", { value: "Date" });
  Object.defineProperty(LabDate, "length", { value: 7 });
  Object.defineProperty(LabDate, "prototype", { value: prototype, writable: false });
  redefine(LabDate, { UTC: Native.UTC, parse, now: unavailable("Date.now") });
  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (/^[gs]etUTC/.test(name))
      redefine(prototype, { [name.replace("UTC", "")]: Reflect.get(prototype, name) });
  }
  redefine(prototype, {
    constructor: LabDate,
    getTimezoneOffset(this: Date): number {
      return isNaN(this.getTime()) ? NaN : 0;
    },
    getYear(this: Date): number {
      return this.getUTCFullYear() - 1900;
    },
    setYear(this: Date, year: number): number {
      return this.setUTCFullYear(new Native(Native.UTC(year, 6)).getUTCFullYear());
    },
  });
  // Labs have no Temporal, because the server's engine lacks it.
  Reflect.deleteProperty(prototype, "toTemporalInstant");
  for (const [name, format] of Object.entries(formats)) {
    redefine(prototype, {
      [name](this: Date, locales?: unknown, options?: unknown): string {
        if (isNaN(this.getTime())) return "Invalid Date";
        if (name.startsWith("toLocale")) checkLocale(name, locales, options, { timeZone: ["UTC"] });
        return format(this);
      },
    });
  }
  redefine(realm, { Date: LabDate });
}

function toPrimitive(value: unknown): unknown {
  if (Object(value) !== value) return value;
  const convert = Reflect.get(value as object, Symbol.toPrimitive) as (hint: string) => unknown;
  // Date's own method is the language's ordinary conversion, and works on any object.
  return convert
    ? convert.call(value, "default")
    : Date.prototype[Symbol.toPrimitive].call(value, "number");
}

// The standard fixes the format of `toUTCString`: "Mon, 02 Mar 2026 10:00:00 GMT".
const clockOf = (date: Date): string => date.toUTCString().slice(-12, -4);

const toDateString = (date: Date): string =>
  date.toUTCString().replace(/, (\d+) (\w+) (\S+).*/, " $2 $1 $3");

const toTimeString = (date: Date): string =>
  `${clockOf(date)} GMT+0000 (Coordinated Universal Time)`;

function toLocaleDateString(date: Date): string {
  const year = date.getUTCFullYear();
  return `${date.getUTCMonth() + 1}/${date.getUTCDate()}/${year > 0 ? year : 1 - year}`;
}

function toLocaleTimeString(date: Date): string {
  const hour = date.getUTCHours();
  return `${hour % 12 || 12}${clockOf(date).slice(2)} ${hour < 12 ? "AM" : "PM"}`;
}

const formats: Readonly<Record<string, (date: Date) => string>> = {
  toDateString,
  toTimeString,
  toString: (date: Date) => `${toDateString(date)} ${toTimeString(date)}`,
  toLocaleDateString,
  toLocaleTimeString,
  toLocaleString: (date: Date) => `${toLocaleDateString(date)}, ${toLocaleTimeString(date)}`,
};
