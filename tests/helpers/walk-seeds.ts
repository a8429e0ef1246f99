/** Every random walk has fixed seeds, unless the variables in CONTRIBUTING.md choose others. */
const { WALK_SEED, WALKS } = process.env;

/** The parameters of a fast-check property that takes `count` walks by default. */
export const walkRuns = (count: number): { seed: number; numRuns: number } => ({
  seed: Number(WALK_SEED ?? 1),
  numRuns: Number(WALKS ?? count),
});

/** The same, as one seed for each walk. */
export function walkSeeds(count: number): number[] {
  const { seed, numRuns } = walkRuns(count);
  return Array.from({ length: numRuns }, (_none, index) => seed + index);
}
