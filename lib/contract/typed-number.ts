/** Reads a number as people type it. Every number field uses this, and so does the server. */

export interface NumberRange {
  readonly min?: number;
  readonly max?: number;
  /** The most digits after the decimal separator. Without it, there is no limit. */
  readonly decimals?: number;
}

export type NumberProblem =
  | { readonly kind: "empty" | "unreadable" | "out-of-range" | "too-precise" }
  | { readonly kind: "ambiguous"; readonly readings: readonly [number, number] };

export interface TypedNumber {
  /** The number that the text means, even if the range does not allow it. */
  readonly value?: number;
  readonly problem?: NumberProblem;
}

/** NFKC is not applied to the whole text, because it would turn "5²" into 52. */
export function toAscii(typed: string): string {
  return typed
    .replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize("NFKC"))
    .replace(/[。｡]/g, ".")
    .replace(/−/g, "-")
    .replace(/\p{Cf}/gu, "")
    .replace(/\s+/g, " ")
    .trim();
}

const plainNumber = /^[+-]?(?:\d+[.,]?\d*|[.,]\d+)$/;
/** The first group is the separator of thousands, and the second that of decimals. */
const groupedNumber = /^[+-]?[1-9]\d{0,2}([ .,])\d{3}(?:\1\d{3})*(?:(?!\1)([.,])\d*)?$/;

function interpret(text: string, { max }: NumberRange): TypedNumber {
  if (text === "") return { problem: { kind: "empty" } };
  const separator = groupedNumber.exec(text)?.[1];
  const asPlain = plainNumber.test(text) ? Number(text.replace(",", ".")) : undefined;
  if (separator === undefined)
    return asPlain === undefined ? { problem: { kind: "unreadable" } } : { value: asPlain };
  const asGrouped = Number(text.replaceAll(separator, "").replace(",", "."));
  if (asPlain === undefined) return { value: asGrouped };
  // "1,000" and "1.000" can each mean one or a thousand. Where no maximum suggests a thousand, a
  // point is a decimal point, as in both of the site's languages.
  const isAmbiguous = max === undefined ? separator === "," : asGrouped <= max;
  if (!isAmbiguous) return { value: asPlain };
  return { problem: { kind: "ambiguous", readings: [asGrouped, asPlain] } };
}

/** Accepts a decimal point or comma, full-width characters, and separators between thousands. */
export function readNumber(typed: string, range: NumberRange = {}): TypedNumber {
  const { value, problem } = interpret(toAscii(typed), range);
  if (value === undefined) return { problem };
  if (!Number.isFinite(value)) return { problem: { kind: "unreadable" } };
  const { min = -Infinity, max = Infinity, decimals } = range;
  if (value < min || value > max) return { value, problem: { kind: "out-of-range" } };
  if (decimals !== undefined && Number(value.toFixed(decimals)) !== value)
    return { value, problem: { kind: "too-precise" } };
  return { value };
}
