import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";

/** A wrong solution: the reference with one mistake. */
export interface Mutant {
  readonly name: string;
  /** Id of the visible test that must catch it. */
  readonly killedBy: string;
  /** The mistake, in one sentence. */
  readonly mistake: string;
  /** The same in Chinese, if the author has written it. */
  readonly mistakeZh?: string;
  /** The full text of the changed files. */
  readonly files: SourceFiles;
}

/** The mistake in both languages. English is the fallback. */
export function mistakeText({ mistake, mistakeZh }: Pick<Mutant, "mistake" | "mistakeZh">): Text {
  return { en: mistake, zh: mistakeZh ?? mistake };
}

/** Returns the reference with the mutant's files swapped in. */
export function applyMutant(solution: SourceFiles, mutant: Pick<Mutant, "files">): SourceFiles {
  return { ...solution, ...mutant.files };
}
