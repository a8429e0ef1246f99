import type { Text } from "@/lib/contract/text";

/** A few commands whose result one of a lab's files decides. */
export interface Demonstration {
  /** That file. `showcases.slow.test.ts` breaks it, and expects another result. Absent for a lab that provides no part. */
  readonly file?: string;
  /** The size of the cluster, if it isn't three nodes. */
  readonly nodes?: number;
  /** Commands for an empty cluster. */
  readonly commands: readonly string[];
  /** The result to look for in the commands' output. It may credit the student only with the work of `file`. */
  readonly outcome: Text;
}

/**
 * What a lab's code does in the cluster, and how to watch it. For a lab that provides no part, it says where the cluster uses the
 * lab's idea. These texts are public, so they must not describe a solution.
 */
export interface Showcase {
  /** The part's responsibility. Backticks mark code. */
  readonly role: Text;
  /** In the order of the lab's stages. A student first sees the last one whose file they have finished. */
  readonly demonstrations: readonly [Demonstration, ...Demonstration[]];
}

export type Showcases = Readonly<Record<string, Showcase>>;
