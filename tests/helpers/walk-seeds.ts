/** Every random walk has fixed seeds, unless the variables in CONTRIBUTING.md choose others. */
const { WALK_SEED, WALKS } = process.env;

/** The parameters of a fast-check property that takes `count` walks by default. */
export const walkRuns = (count: number, firstSeed = 1): { seed: number; numRuns: number } => ({
  seed: Number(WALK_SEED ?? firstSeed),
  numRuns: Number(WALKS ?? count),
});

/** The same, as one seed for each walk. */
export function walkSeeds(count: number, firstSeed = 1): number[] {
  const { seed, numRuns } = walkRuns(count, firstSeed);
  return Array.from({ length: numRuns }, (_none, index) => seed + index);
}
