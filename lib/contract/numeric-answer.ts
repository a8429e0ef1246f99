/**
 * Reads the answer to a numeric question or prediction. To the plain numbers of ./typed-number.ts it
 * adds fractions, powers of ten and the question's unit. It computes nothing else, because a student
 * could then answer a question by copying its formula.
 */
import { roundOff } from "./number-key";
import type { PredictionKind } from "./prediction";
import type { Text } from "./text";
import { readNumber, toAscii, type TypedNumber } from "./typed-number";

/** The numbers that a text can mean. An unreadable text has none, and an ambiguous one has two. */
type Readings = readonly number[];

/** Other names of common units. No unit is converted into another. */
const synonyms: readonly (readonly string[])[] = [
  ["ns", "nanosecond", "纳秒"],
  ["μs", "us", "microsecond", "微秒"],
  ["ms", "msec", "millisecond", "毫秒"],
  ["s", "sec", "second", "秒", "秒钟"],
  ["min", "minute", "分钟"],
  ["h", "hr", "hour", "小时"],
  ["B", "byte", "字节"],
  ["%", "percent"],
  ["mm", "millimeter", "millimetre", "毫米"],
  ["cm", "centimeter", "centimetre", "厘米"],
  ["m", "meter", "metre", "米"],
  ["km", "kilometer", "kilometre", "千米", "公里"],
  ["m/s", "米/秒", "米每秒"],
  ["m/s^2", "m/s2", "m/s/s", "米/秒^2", "米每二次方秒"],
  ["g", "gram", "克"],
  ["kg", "kilogram", "千克", "公斤"],
  ["°C", "° C", "摄氏度"],
  ["Hz", "hertz", "赫", "赫兹"],
  ["N", "newton", "牛", "牛顿"],
  ["J", "joule", "焦", "焦耳"],
  ["W", "watt", "瓦", "瓦特"],
  ["V", "volt", "伏", "伏特"],
  ["A", "amp", "ampere", "安", "安培"],
  ["Ω", "ohm", "Ohm", "欧", "欧姆"],
  ["kΩ", "kohm", "kOhm", "千欧"],
];

/** They are no synonyms, because each is also the name of another unit. */
const shortForCelsius = ["C", "°", "degree", "度"];

const superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻⁺";
const chinesePowers: Readonly<Record<string, number>> = { 千: 3, 万: 4, 亿: 8 };

function normalize(typed: string): string {
  const lower = (raised: string) => "0123456789-+"[superscripts.indexOf(raised)];
  const text = typed
    .replace(/[⁰¹²³⁴-⁹⁻⁺]+/g, (power) => `^${Array.from(power, lower).join("")}`)
    .replace(/[¼-¾⅐-⅞]/g, " $&")
    .normalize("NFKC")
    .replace(/[‐-―]/g, "-")
    .replace(/[⁄∕]/g, "/");
  return toAscii(text);
}

/** Reads digits with their separators, without a sign. */
function readDigits(text: string): Readings {
  if (/^[+-]/.test(text)) return [];
  // Chinese also groups by four digits, so "1,5000" need not have a decimal comma.
  if (/^[1-9]\d{0,3},\d{4}$/.test(text))
    return [Number(text.replace(",", "")), Number(text.replace(",", "."))];
  const spaced = text
    .replace(/(?<=\d)['’_](?=\d)/g, " ")
    .replace(/(?<=\.(?:\d{3} )*\d{3}) (?=\d)/g, "");
  const { value, problem } = readNumber(spaced);
  if (problem?.kind === "ambiguous") return problem.readings;
  return value === undefined ? [] : [value];
}

/** Multiplying would give another number than the same digits do when they are written out. */
function shift(value: number, power: number): number {
  const [digits, exponent] = value.toExponential().split("e");
  const shifted = Number(`${digits}e${Number(exponent) + power}`);
  return shifted === 0 && value !== 0 ? NaN : shifted;
}

function readUnsigned(text: string): Readings {
  const mixed = /^(\d+) (\d{1,2}) ?\/ ?(\d+)$/.exec(text);
  if (mixed) return [Number(mixed[1]) + Number(mixed[2]) / Number(mixed[3])];

  const fraction = /^(.+?) ?\/ ?(.+)$/.exec(text);
  if (fraction) {
    const divisors = readDigits(fraction[2]!);
    return readDigits(fraction[1]!).flatMap((top) => divisors.map((bottom) => top / bottom));
  }

  const power =
    /^(.+?) ?e ?([+-]?\d+)$/i.exec(text) ??
    /^(?:(.+?) ?[x×*·⋅] ?)?10 ?(?:\^|\*\*) ?[({]?([+-]?\d+)[)}]?$/i.exec(text);
  if (power) return readDigits(power[1] ?? "1").map((value) => shift(value, Number(power[2])));

  return readDigits(text);
}

function readSigned(text: string, power = 0): Readings {
  const [, sign, rest = ""] = /^([+\-负])? ?(.*)$/.exec(text.trim()) ?? [];
  const factor = sign && sign !== "+" ? -1 : 1;
  const values = readUnsigned(rest).map((value) => factor * shift(value, power) + 0);
  return values.every(Number.isFinite) ? [...new Set(values)] : [];
}

function listUnitNames(unit: Text | undefined): string[] {
  const singular = (name: string) => name.replace(/(?<=[a-z]{3})s$/, "");
  const own = unit ? [unit.en, unit.zh].map(normalize).map(singular) : [];
  const names = [...own, ...synonyms.filter((all) => own.some((one) => all.includes(one))).flat()];
  if (own.includes("°C")) names.push(...shortForCelsius);
  names.push(...own.filter((name) => name.startsWith("1/")).map((name) => name.slice(1)));
  const plurals = names.filter((name) => /[a-z]{3}$/.test(name)).map((name) => `${name}s`);
  // "mb" is a lazy "MB", but "Mb" is another unit.
  return [...names, ...plurals].flatMap((name) => [
    name,
    name.toLowerCase(),
    name.replace("μ", "u"),
    name.replace(/^[a-z](?=[a-z]{3,}$)/, (first) => first.toUpperCase()),
  ]);
}

function listReadings(text: string, unit: Text | undefined): Readings {
  const names = listUnitNames(unit);
  const withoutUnit = names.flatMap((name) => {
    // With the unit 1/s, the last digit of "21/s" belongs to the number.
    const ending = /^\d/.test(name) ? ` ${name}` : name;
    if (text.endsWith(ending)) return text.slice(0, -ending.length).trim();
    return /^\p{Sc}$/u.test(name) ? text.replace(name, "") : [];
  });

  for (const number of [text, ...withoutUnit]) {
    const last = number.at(-1) ?? "";
    // With the unit 万元, "3万" does not mean 30000 of it.
    const power = names.some((name) => name.startsWith(last)) ? undefined : chinesePowers[last];
    const readings = power ? readSigned(number.slice(0, -1), power) : readSigned(number);
    if (readings.length > 0) return readings;
  }

  // The question may ask for a percentage or for a share.
  const percent = !unit && text.endsWith("%") ? readSigned(text.slice(0, -1)) : [];
  return [...new Set(percent.flatMap((value) => [value, shift(value, -2)]))];
}

/** Returns the value, or the problem `empty`, `unreadable` or `ambiguous`. */
export function readAnswer(typed: string, unit?: Text): TypedNumber {
  // A gradebook reads every answer of a class, and most are plain digits.
  if (/^\d{1,20}(\.\d{1,20})?$/.test(typed)) return { value: Number(typed) };

  const whole = normalize(typed);
  if (whole === "") return { problem: { kind: "empty" } };

  const text = whole.replace(/^(?:[=≈~]|大?约) ?/, "").replace(/(?<=[^.])\.$/, "");
  const [value, other] = listReadings(text, unit);
  if (value === undefined) return { problem: { kind: "unreadable" } };
  if (other === undefined) return { value };
  return { problem: { kind: "ambiguous", readings: [value, other] } };
}

/**
 * Reads a number about which nobody can be asked, such as one in a lesson or in a stored
 * prediction. There "1,500" is 1500.
 */
export function numberIn(text: string, unit?: Text): number | undefined {
  const { value, problem } = readAnswer(text, unit);
  return problem?.kind === "ambiguous" ? problem.readings[0] : value;
}

/** The `to` of a prediction's reply, in the form that ./prediction.ts compares. */
export function toReplyTarget(kind: PredictionKind, to: string): string {
  return kind === "number" ? String(numberIn(to) ?? to.trim()) : to.trim();
}

/** A key as an author or an instructor writes it. The tolerance may be a percentage of the answer. */
export interface WrittenKey {
  readonly answer: string;
  readonly tolerance?: string | undefined;
}

/** Why a key cannot be used. */
export type KeyProblem = "answer" | "too-many-digits" | "tolerance" | "ambiguous-tolerance";

/** Returns the key's numbers, or says which of its fields has no clear value. */
export function readNumberKey(
  written: WrittenKey,
  unit: Text | undefined,
): { answer: number; tolerance: number } | KeyProblem {
  const { value: answer } = readAnswer(written.answer, unit);
  if (answer === undefined) return "answer";

  const text = written.tolerance?.replace(/^\s*(?:±|\+\/?-)/, "").trim() || "0";
  const amount = readAnswer(text, unit).value;
  const percent = readAnswer(text, { en: "%", zh: "%" }).value ?? NaN;
  const share = (Math.abs(answer) * percent) / 100;
  // With the unit %, "1%" can be one percentage point, or a hundredth of the answer.
  const hasPercentSign = !Number.isNaN(percent) && readAnswer(text).value === undefined;
  if (hasPercentSign && amount !== undefined && amount !== share) return "ambiguous-tolerance";

  const tolerance = amount ?? share;
  if (!(tolerance >= 0)) return "tolerance";
  // The neighbors of such a number, as of 2^64 - 1, are read as the same value.
  const isInexact = Math.abs(answer) > Number.MAX_SAFE_INTEGER && countDigits(written.answer) > 15;
  if (isInexact && tolerance === 0) return "too-many-digits";
  return { answer: roundOff(answer), tolerance: roundOff(tolerance) };
}

const countDigits = (text: string): number =>
  toAscii(text).replace(/\D/g, "").replace(/0+$/, "").length;

/** The tolerance of a `<Predict>` as an amount. It is NaN if it has no clear value. */
export function readTolerance(written: WrittenKey, unit: string | undefined): number {
  if (written.tolerance === undefined) return 0;
  const key = readNumberKey(written, unit ? { en: unit, zh: unit } : undefined);
  return typeof key === "string" ? NaN : key.tolerance;
}
