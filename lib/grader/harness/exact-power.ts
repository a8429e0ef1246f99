/**
 * Powers in fixed-point BigInts. Floating-point steps would each round, and give 3.9999999999999996
 * where engines give 4.
 */
const fractionBits = 160n;
const one = 1n << fractionBits;
const unit = Number(one);

const toFixedPoint = (x: number): bigint => BigInt(Math.round(x * unit));

/** ln x = 2 atanh((x − 1) / (x + 1)), which converges quickly near 1. */
function ln(x: bigint): bigint {
  const ratio = ((x < one ? one - x : x - one) << fractionBits) / (x + one);
  const square = (ratio * ratio) >> fractionBits;
  let sum = 0n;
  for (let n = 1n, term = ratio; term > 0n; n += 2n, term = (term * square) >> fractionBits)
    sum += term / n;
  return x < one ? -2n * sum : 2n * sum;
}

function exp(x: bigint): bigint {
  let sum = 0n;
  for (let n = 1n, term = one; term !== 0n; term = ((term * x) >> fractionBits) / n++) sum += term;
  return sum;
}

const ln2 = ln(2n * one);

/** The number m × 2^k. */
export interface Scaled {
  readonly m: number;
  readonly k: number;
}

/** The power of a positive number whose `m` is near 1, with the result's `m` correctly rounded. */
export function exactPower({ m, k }: Scaled, exponent: number): Scaled {
  const logarithm =
    ((ln(toFixedPoint(m)) + BigInt(k) * ln2) * toFixedPoint(exponent)) >> fractionBits;
  // Dropping the inexact digits first lets a tie, such as 10^23, round to even.
  const rounded = ((exp(logarithm % ln2) + (1n << 39n)) >> 40n) << 40n;
  return { m: Number(rounded) / unit, k: Number(logarithm / ln2) };
}
