/**
 * How much of a lab or a mission is checked.
 *
 * - `quick`: a lab's starter and reference with seed 1, and each mutant against the test that it
 *   names. For a mission, its solution on one variant.
 * - `deep`: also more seeds, second solutions, mechanical changes, the types of mutants, and that no
 *   earlier test catches a mutant. For a mission, every cause, trick and wrong fix.
 */
export type Depth = "quick" | "deep";

/** Reads `--quick` and `--deep=<id>,<id>`, which exempts some ids from `--quick`. */
export function readDepth(args: readonly string[]): {
  depthOf: (id: string) => Depth;
  otherArgs: string[];
} {
  const isDeepFlag = (arg: string) => arg.startsWith("--deep=");
  const deep = args.filter(isDeepFlag).flatMap((arg) => arg.slice("--deep=".length).split(","));
  return {
    depthOf: (id) => (args.includes("--quick") && !deep.includes(id) ? "quick" : "deep"),
    otherArgs: args.filter((arg) => arg !== "--quick" && !isDeepFlag(arg)),
  };
}
