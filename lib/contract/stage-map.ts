/**
 * Says in which stages a student writes each declaration of a lab. The build computes it from the
 * starter and the reference, so it must not reach browsers: it tells where each stage's solution is.
 */

/** The file beside a lab's manifest. */
export const stageMapFile = "stage-map.json";

/** The ids of the stages, in the lab's order: by a file's path, and then by {@link toDeclarationKey}. */
export type StageMap = Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

/** Such as `Queue.add`. It is the same in the starter, the reference and a student's file. */
export const toDeclarationKey = (name = "", parent = ""): string => `${parent}.${name}`;
