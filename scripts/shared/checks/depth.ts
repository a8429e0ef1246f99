/**
 * How much of a lab or a mission is checked.
 *
 * - `quick`: a lab's starter and reference with seed 1, and each mutant against the test that it
 *   names. For a mission, its solution on one variant.
 * - `deep`: also more seeds, second solutions, mechanical changes, the types of mutants, and that no
 *   earlier test catches a mutant. For a mission, every cause, trick and wrong fix.
 */
export type Depth = "quick" | "deep";
