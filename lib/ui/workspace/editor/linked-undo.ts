import type { SourceFiles } from "@/lib/contract/report";
import { filterFiles } from "@/lib/contract/starter-changes";
import type { EditorFiles } from "../file-store";
import { mergeChanges } from "./changes";
import type { Direction } from "./types";

/** The texts of the files that one action changed. */
interface Action {
  readonly from: SourceFiles;
  readonly to: SourceFiles;
}

/** Takes one step in a file's own undo history, and puts the resulting text into the store. */
type TakeStep = (path: string, direction: Direction) => void;

const opposite = { undo: "redo", redo: "undo" } as const;

/**
 * Each file has its own undo history, but one action can change several files, as renaming,
 * formatting and restoring do. When such an action is undone or redone in one file, this class does
 * the same in the others.
 */
export class LinkedUndo {
  readonly #files: EditorFiles;
  readonly #takeStep: TakeStep;
  readonly #actions: Action[] = [];
  #recorded: SourceFiles;
  #isFollowing = false;
  readonly dispose: () => void;

  constructor(files: EditorFiles, takeStep: TakeStep) {
    this.#files = files;
    this.#takeStep = takeStep;
    this.#recorded = files.get();
    // Monaco renames a symbol file by file, so all changes of one task count as one action.
    this.dispose = files.subscribe(() => queueMicrotask(() => this.#recordAction()));
  }

  /** Stores the text that an undo or a redo gave one file, and makes the other files follow. */
  applyStep(path: string, text: string, direction: Direction): void {
    if (this.#isFollowing) return this.#files.edit(path, text);
    this.#recordAction();
    const previous = this.#recorded[path];
    this.#files.edit(path, text);
    const action = this.#findAction(path, previous, text, direction);
    if (action) this.#followAction(action, direction);
    this.#recorded = this.#files.get();
  }

  /** Finds the latest action whose undo or redo changes a file from one text to the other. */
  #findAction(
    path: string,
    from: string | undefined,
    to: string | undefined,
    direction: Direction,
  ): Action | undefined {
    return this.#actions
      .map((action) => (direction === "undo" ? { from: action.to, to: action.from } : action))
      .findLast((action) => action.from[path] === from && action.to[path] === to);
  }

  #followAction({ from, to }: Action, direction: Direction): void {
    const readText = (path: string): string => this.#files.get()[path] ?? "";
    this.#isFollowing = true;
    for (const path of Object.keys(from).filter((each) => readText(each) === from[each])) {
      this.#takeStep(path, direction);
      const wasOtherStep = readText(path) !== to[path] && readText(path) !== from[path];
      if (wasOtherStep) this.#takeStep(path, opposite[direction]);
    }
    this.#isFollowing = false;

    // A file with later edits keeps them, and follows by a new edit, unless the two overlap.
    const stepped = this.#files.get();
    for (const path of Object.keys(from)) {
      const merged = mergeChanges(from[path] ?? "", readText(path), to[path] ?? "");
      if (merged !== undefined) this.#files.edit(path, merged);
    }
    // That edit can be undone in its own file, and the others must then follow too.
    if (this.#files.get() !== stepped) this.#recordAction();
  }

  #recordAction(): void {
    const before = this.#recorded;
    const after = this.#files.get();
    this.#recorded = after;
    const paths = Object.keys(after).filter((path) => before[path] !== after[path]);
    // A change of one file matters only if it could be mistaken for a part of an earlier action.
    const repeatsAction = paths.some((path) =>
      this.#findAction(path, before[path], after[path], "redo"),
    );
    if (paths.length < 2 && !repeatsAction) return;
    const pickChanged = (files: SourceFiles): SourceFiles =>
      filterFiles(files, (path) => paths.includes(path));
    this.#actions.push({ from: pickChanged(before), to: pickChanged(after) });
  }
}
