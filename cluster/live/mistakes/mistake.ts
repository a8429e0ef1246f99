import type { Text } from "@/lib/contract/text";

/** A wrong solution of a lab, and how to see it in a running cluster. */
export interface Mistake {
  /** The name of an entry in the lab's mutants.yaml. */
  readonly mutant: string;
  /** The code's mistake, and its visible symptom. */
  readonly text: Text;
  /** Commands for an empty cluster. */
  readonly demo: readonly string[];
  /** Matches the demo's output with the mistake, and not with the reference. */
  readonly symptom: RegExp;
}

/** The mistakes, by lab. */
export type Mistakes = Readonly<Record<string, Mistake>>;
