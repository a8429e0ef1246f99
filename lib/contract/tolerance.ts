/** The bounds count as within the tolerance. This is in a module of its own, because every lesson's page has it. */
export function isWithin(value: number, answer: number, tolerance: number): boolean {
  const isExact = [value, answer, tolerance].every(Number.isInteger);
  const slack = isExact ? 0 : 1e-11 * Math.max(Math.abs(answer), tolerance);
  return Math.abs(value - answer) <= tolerance + slack;
}
