import { abs, alignScales, divideAwayFromZero, pow10, withoutFactors } from "./decimal";
import { memoize } from "./memoize";
import { parseNumber, suffixOf } from "./quantity-text";

/** How a quantity is written: `12e6`, `12Mi` (12 · 2^20), `12M` (12 · 10^6). */
export type QuantityFormat = "DecimalExponent" | "BinarySI" | "DecimalSI";

/** The largest amount with a binary suffix: 2^63 - 1. */
const maxBinary = 2n ** 63n - 1n;
const nano = -9;

/**
 * An exact amount of something: `"500m"`, `"1.5Gi"`, `"1e3"` (apimachinery pkg/api/resource/quantity.go). Never a floating point
 * number. Unlike upstream's it is a value: arithmetic makes new quantities.
 */
export class Quantity {
  /** The amount is `unscaled` · 10^`scale`. */
  readonly #unscaled: bigint;
  readonly #scale: number;
  /** The notation in which it was parsed or created. */
  readonly format: QuantityFormat;

  /** The amount `unscaled` · 10^`scale`. */
  constructor(unscaled: bigint, scale: number, format: QuantityFormat) {
    this.#unscaled = unscaled;
    this.#scale = scale;
    this.format = format;
  }

  isZero(): boolean {
    return this.#unscaled === 0n;
  }

  sign(): -1 | 0 | 1 {
    return this.#unscaled === 0n ? 0 : this.#unscaled < 0n ? -1 : 1;
  }

  /** -1, 0 or 1: less than, equal to, or more than `other`. */
  cmp(other: Quantity): -1 | 0 | 1 {
    const [a, b] = alignScales(this.#unscaled, this.#scale, other.#unscaled, other.#scale);
    return a === b ? 0 : a < b ? -1 : 1;
  }

  equal(other: Quantity): boolean {
    return this.cmp(other) === 0;
  }

  /**
   * Returns the sum, in this quantity's format, or in the format of `other` if this one is zero.
   */
  add(other: Quantity): Quantity {
    const [a, b, scale] = alignScales(this.#unscaled, this.#scale, other.#unscaled, other.#scale);
    return new Quantity(a + b, scale, this.isZero() ? other.format : this.format);
  }

  /**
   * Returns the difference, in this quantity's format, or in the format of `other` if this one is
   * zero.
   */
  sub(other: Quantity): Quantity {
    const [a, b, scale] = alignScales(this.#unscaled, this.#scale, other.#unscaled, other.#scale);
    return new Quantity(a - b, scale, this.isZero() ? other.format : this.format);
  }

  neg(): Quantity {
    return new Quantity(-this.#unscaled, this.#scale, this.format);
  }

  /** `factor` is a whole number. */
  mulInt64(factor: number | bigint): Quantity {
    return new Quantity(this.#unscaled * BigInt(factor), this.#scale, this.format);
  }

  /** Whether its digits fit upstream's fast representation, a signed 64-bit integer. */
  fitsInt64(): boolean {
    return BigInt.asIntN(64, this.#unscaled) === this.#unscaled;
  }

  /** Rounded to a multiple of 10^`scale`, away from zero: -9 at scale 1 is -10. */
  roundUp(scale: number): Quantity {
    return this.#scale >= scale ? this : new Quantity(this.asBigInt(scale), scale, this.format);
  }

  /** The amount in units of 10^`scale`, rounded away from zero. */
  asBigInt(scale = 0): bigint {
    const shift = this.#scale - scale;
    return shift >= 0
      ? this.#unscaled * pow10(shift)
      : divideAwayFromZero(this.#unscaled, pow10(-shift));
  }

  /** `asBigInt(scale)` as a number: exact up to 2^53. */
  scaledValue(scale: number): number {
    return Number(this.asBigInt(scale));
  }

  /** Whole units, rounded away from zero: bytes, pods. Exact up to 2^53. */
  value(): number {
    return this.scaledValue(0);
  }

  /** Thousandths, rounded away from zero: millicores. Exact up to 2^53. */
  milliValue(): number {
    return this.scaledValue(-3);
  }

  /** The same amount in another format. */
  withFormat(format: QuantityFormat): Quantity {
    return new Quantity(this.#unscaled, this.#scale, format);
  }

  /**
   * The canonical form: no fraction, and the largest possible suffix. Binary suffixes are used only
   * for integers from 1024 up. (Above 999E upstream drops the suffix; here `E` stays.)
   */
  toString(): string {
    if (this.isZero()) return "0";
    if (
      this.format === "BinarySI" &&
      abs(this.asBigInt()) >= 1024n &&
      this.equal(this.roundUp(0))
    ) {
      const [mantissa, times] = withoutFactors(this.asBigInt(), 1024n, 6);
      return `${mantissa}${suffixOf(2, 10 * times, "BinarySI")}`;
    }
    const format = this.format === "BinarySI" ? "DecimalSI" : this.format;
    const [reduced, times] = withoutFactors(this.#unscaled, 10n);
    let exponent = this.#scale + times;
    exponent -= ((exponent % 3) + 3) % 3;
    if (format === "DecimalSI") exponent = Math.min(exponent, 18);
    return `${reduced * pow10(this.#scale + times - exponent)}${suffixOf(10, exponent, format)}`;
  }

  toJSON(): string {
    return this.toString();
  }
}

/**
 * Parses a quantity (apimachinery pkg/api/resource/quantity.go, ParseQuantity). Precision below 1n
 * is rounded away from zero, and amounts with a binary suffix are capped at 2^63 - 1. Throws an
 * Error unless the text is a number with a valid suffix.
 */
export function parseQuantity(text: string): Quantity {
  const parts = cachedParts(text);
  return new Quantity(parts.unscaled, parts.scale, parts.format);
}

interface QuantityParts {
  readonly unscaled: bigint;
  readonly scale: number;
  readonly format: QuantityFormat;
}

const cachedParts = memoize(quantityParts);

function quantityParts(text: string): QuantityParts {
  const { negative, digits, fraction, base, exponent, format } = parseNumber(text);
  let unscaled = BigInt(digits + fraction);
  let scale = -fraction.length;
  if (base === 2) unscaled <<= BigInt(exponent);
  else scale += exponent;
  if (scale < nano) {
    unscaled = divideAwayFromZero(unscaled, pow10(nano - scale));
    scale = nano;
  }
  let written = format;
  if (format === "BinarySI" && unscaled !== 0n) {
    const [amount, one] = alignScales(unscaled, scale, 1n, 0);
    if (amount < one) written = "DecimalSI";
    if (amount > maxBinary * one) [unscaled, scale] = [maxBinary, 0];
  }
  return { unscaled: negative ? -unscaled : unscaled, scale, format: written };
}

/** Creates a quantity from whole units. */
export function newQuantity(value: number | bigint, format: QuantityFormat): Quantity {
  return new Quantity(BigInt(value), 0, format);
}

/** Creates a quantity from thousandths. */
export function newMilliQuantity(value: number | bigint, format: QuantityFormat): Quantity {
  return new Quantity(BigInt(value), -3, format);
}
