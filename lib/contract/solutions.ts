import type { CodeLine } from "./coverage";
import type { SourceFiles } from "./report";
import type { SourceChange } from "./source-changes";
import type { Text } from "./text";

/** A design decision in a lab, as its trade-offs.yaml describes it. Backticks mark code. */
export interface TradeOffs<Words = Text> {
  /** The decision, as a question. */
  readonly question: Words;
  /** The reference solution's choice, and its cost. */
  readonly reference: Words;
  /** The second solution's choice. In a lab that has none, another possible design. */
  readonly alternative?: Words;
  /** The real project's choice. */
  readonly upstream?: Words;
}

/** The material that a student reads with a lab's reference solution, in one language. */
export interface ComparisonMaterial {
  /** The reference with translated comments, line for line. Absent in English. */
  readonly translated?: SourceFiles;
  /** The second solution, if the lab has one. */
  readonly alternative?: SourceFiles;
  readonly tradeOffs?: TradeOffs<string>;
  /** The line of the reference at which each stage's main function starts, by the stage's id. */
  readonly stageStarts?: Readonly<Record<string, CodeLine>>;
}

/** The response of a lab's solution route. */
export interface LabSolutions extends ComparisonMaterial {
  /** The reference solution as it is written, which the patches of mutants apply to. */
  readonly files: SourceFiles;
  /** Set if the viewer may read only some of the files. It says what will open the others. */
  readonly leftOut?: Text;
  /** The changes that put each mission's bug into `files`, by `lab/mutant`. */
  readonly bugs?: Readonly<Record<string, readonly SourceChange[]>>;
}

/** The file in build/labs/<id> that has the {@link ComparisonMaterial} of each language. It must not be published. */
export const comparisonFile = "comparison.json";
