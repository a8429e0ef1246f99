import { shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import type { Edited } from "./plain-text";

const mostSteps = 500;

/**
 * The undo of one text area. A browser's own is shared by all fields of a page, so that it would take back words in a file that is not
 * even in front, and it forgets what it had when the page writes into a field.
 */
export class TextHistory {
  #steps: Edited[];
  #at = 0;
  /** What the last change was, while the next one may join it. */
  #open: string | undefined;

  constructor(text: string) {
    this.#steps = [{ text, start: 0, end: 0 }];
  }

  /** Whether nothing was changed yet. */
  get untouched(): boolean {
    return this.#steps.length === 1;
  }

  /** @param kind of letters that are typed or deleted one after another: one undo takes back a word of them */
  record(next: Edited, kind?: string): void {
    const last = this.#steps[this.#at];
    if (!last || next.text === last.text) return;
    this.#steps.length = this.#at + 1;
    if (kind !== undefined && kind === this.#open) this.#steps[this.#at] = next;
    else this.#steps.push(next);
    if (this.#steps.length > mostSteps) this.#steps.shift();
    this.#at = this.#steps.length - 1;
    const endsWord = /\s/.test(next.text[next.start - 1] ?? "");
    this.#open = endsWord && kind === "insertText" ? undefined : kind;
  }

  /** The next change begins a step of its own. */
  close(): void {
    this.#open = undefined;
  }

  undo(): Edited | undefined {
    return this.#go(-1);
  }

  redo(): Edited | undefined {
    return this.#go(1);
  }

  #go(by: 1 | -1): Edited | undefined {
    this.#open = undefined;
    const step = this.#steps[this.#at + by];
    if (step) this.#at += by;
    return step;
  }
}

/** Changes of which several make one step of undo. */
const letterByLetter = new Set([
  "insertText",
  "insertCompositionText",
  "deleteContentBackward",
  "deleteContentForward",
]);

/** The `kind` to record an input event with. */
export function stepKind(event: Event): string | undefined {
  const { inputType } = event as InputEvent;
  return letterByLetter.has(inputType) ? inputType : undefined;
}

export function historyKey(
  event: React.KeyboardEvent,
  mac: boolean,
): "historyUndo" | "historyRedo" | undefined {
  if (event.altKey || !(mac ? event.metaKey : event.ctrlKey)) return undefined;
  const key = shortcutKey(event);
  if (key === "z") return event.shiftKey ? "historyRedo" : "historyUndo";
  return key === "y" && !mac && !event.shiftKey ? "historyRedo" : undefined;
}
