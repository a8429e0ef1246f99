/** Rounds and shows numbers that have been read. */

/** Removes the error of floating-point arithmetic, as in 0.1 + 0.2. */
export const roundOff = (value: number): number =>
  Number.isInteger(value) ? value : Number(value.toPrecision(12));

/** Whether a student could not be expected to type all of the number's digits, as with 1/3. */
export const needsTolerance = (value: number): boolean =>
  !Number.isInteger(value) && Number(value.toPrecision(10)) !== roundOff(value);

/** Rounds a number such as 1/3 at the tolerance's third digit. It keeps three digits and the whole part. */
function shorten(value: number, tolerance: number): number {
  if (tolerance <= 0 || !needsTolerance(value)) return roundOff(value);
  const power = (number: number) => Number(number.toExponential().split("e")[1]);
  const digits = Math.max(3, power(value) + 1, power(value) - power(tolerance) + 3);
  return roundOff(Number(value.toPrecision(Math.min(digits, 17))));
}

/** Such as "12.5 ± 0.1 ms". */
export function formatNumber(value: number, unit?: string, tolerance = 0): string {
  const range = tolerance > 0 ? ` ± ${shorten(tolerance, tolerance)}` : "";
  return `${shorten(value, tolerance)}${range}${unit ? ` ${unit}` : ""}`;
}
