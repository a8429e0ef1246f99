import type { PredictionKind } from "@/lib/contract/prediction";
import type { PredictionStrings } from "../predict/types";

/** The words that texts' components need, in the reader's language; handed in, so that nothing here knows a translation library. */
export interface MdxMessages {
  readonly copy: string;
  readonly copied: string;
  readonly copyFailed: string;
  /** Names a code block for screen readers. */
  readonly code: (title: string) => string;
  /** The caption of a block of commands that the content check replays. */
  readonly tryOnKind: string;
  readonly realOutput: string;
  readonly simulatedOutput: string;
  /** Name a table without a caption, and the box of a task, for screen readers. */
  readonly table: string;
  readonly task: string;
  /** Precedes the name of an image whose file does not exist. */
  readonly missingImage: string;
  readonly note: string;
  readonly tip: string;
  readonly warning: string;
  readonly changed: (since: string) => string;
  /** Follows `changed` if the version is later than the course's. */
  readonly later: string;
  readonly predict: Omit<PredictionStrings, "how"> & {
    readonly how: Readonly<Record<PredictionKind, string>>;
    /** The caption of a function's output. */
    readonly codeOutput: string;
  };
  /** Names the button that opens a term's definition. */
  readonly definitionOf: (term: string) => string;
  readonly diagram: string;
  /** The name of a Mermaid diagram that has no title. */
  readonly diagramWithoutTitle: string;
  readonly diagramSource: string;
  readonly enlarge: Readonly<Record<"open" | "title" | "zoomIn" | "zoomOut" | "close", string>>;
}
