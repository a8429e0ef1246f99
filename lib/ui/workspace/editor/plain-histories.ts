import type { EditorFiles } from "../file-store";
import { LinkedUndo } from "./linked-undo";
import { TextHistory } from "./text-history";
import type { Direction } from "./types";

/** The undo histories of a store's files in the plain editor. They begin with the current texts. */
export class PlainHistories {
  readonly #histories = new Map<string, TextHistory>();
  readonly #linked: LinkedUndo;

  constructor(files: EditorFiles) {
    for (const [path, text] of Object.entries(files.get()))
      this.#histories.set(path, new TextHistory(text));
    this.#linked = new LinkedUndo(files, (path, direction) => this.takeStep(path, direction));
    // A text area has recorded its typing already, so this adds only what the page writes.
    files.subscribe(() => {
      for (const [path, text] of Object.entries(files.get()))
        this.get(path)?.record({ text, start: 0, end: 0 });
    });
  }

  get(path: string): TextHistory | undefined {
    return this.#histories.get(path);
  }

  /** Forgets a file's steps. */
  restart(path: string, text: string): void {
    this.#histories.set(path, new TextHistory(text));
  }

  /** Undoes or redoes one step of a file, in the store. */
  takeStep(path: string, direction: Direction): void {
    const step = this.get(path)?.[direction]();
    if (step) this.#linked.applyStep(path, step.text, direction);
  }
}

const byStore = new WeakMap<EditorFiles, PlainHistories>();

/** The histories last as long as the store, because a change of layout replaces the text areas. */
export function openHistories(files: EditorFiles): PlainHistories {
  const histories = byStore.get(files) ?? new PlainHistories(files);
  byStore.set(files, histories);
  return histories;
}
