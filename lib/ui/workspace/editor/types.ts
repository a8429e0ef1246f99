import type { LanguageHint } from "@/lib/contract/language-hint";
import type { Position } from "@/lib/contract/report";

/** Something the editor or a run found wrong with the code. Line and column count from 1. */
export interface Problem extends Position {
  readonly severity: "error" | "warning" | "hint";
  readonly message: string;
  /** Set if the problem is a habit from Python or Go. */
  readonly habit?: LanguageHint;
}

/** A line that a test's failure points at. */
export interface Mark extends Position {
  readonly label: string;
}

export type Direction = "undo" | "redo";

/** What both editors can do for the rest of the page. */
export interface EditorHandle {
  focus(): void;
  /** Shows a place in the file that is open and puts the cursor there. Takes the focus, unless `focus` is false. */
  reveal(line: number, column: number, focus?: boolean): void;
  /** Takes the focus, and undoes or redoes one step. */
  undoOrRedo(direction: Direction): void;
  cursor(): Omit<Position, "file"> | undefined;
}

export interface EditorProps {
  readonly path: string;
  readonly label: string;
  readonly readonly: boolean;
  readonly ref: React.Ref<EditorHandle>;
}
