/** Rounds and shows numbers that have been read. */

/** Removes the error of floating-point arithmetic, as in 0.1 + 0.2. */
export const roundOff = (value: number): number =>
  Number.isInteger(value) ? value : Number(value.toPrecision(12));

/** Whether a student could not be expected to type all of the number's digits, as with 1/3. */
export const needsTolerance = (value: number): boolean =>
  !Number.isInteger(value) && Number(value.toPrecision(10)) !== roundOff(value);

/** Such as "12.5 ± 0.1 ms". */
export function formatNumber(value: number, unit?: string, tolerance = 0): string {
  const range = tolerance > 0 ? ` ± ${roundOff(tolerance)}` : "";
  return `${roundOff(value)}${range}${unit ? ` ${unit}` : ""}`;
}
