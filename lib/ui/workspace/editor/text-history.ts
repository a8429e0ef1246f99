import { type KeyPress, shortcutKey } from "@/lib/ui/primitives/shortcut-key";
import type { Edited } from "./plain-text";
import type { Direction } from "./types";

const maxSteps = 500;

/**
 * The undo history of one text area. The browser's own is shared by all fields of a page, so it
 * could undo edits in a hidden file. It is also lost when the page writes into a field.
 */
export class TextHistory {
  #steps: Edited[];
  #index = 0;
  /** The kind of the last change, while a further change of that kind would join its step. */
  #mergeableKind: string | undefined;

  constructor(text: string) {
    this.#steps = [{ text, start: 0, end: 0 }];
  }

  /** @param kind consecutive changes of one kind are merged, so one undo takes back a word */
  record(next: Edited, kind?: string): void {
    const last = this.#steps[this.#index];
    if (!last || next.text === last.text) return;
    this.#steps.length = this.#index + 1;
    if (kind !== undefined && kind === this.#mergeableKind) this.#steps[this.#index] = next;
    else this.#steps.push(next);
    if (this.#steps.length > maxSteps) this.#steps.shift();
    this.#index = this.#steps.length - 1;
    const endsWord = /\s/.test(next.text[next.start - 1] ?? "");
    this.#mergeableKind = endsWord && kind === "insertText" ? undefined : kind;
  }

  /** The next change begins a step of its own. */
  close(): void {
    this.#mergeableKind = undefined;
  }

  undo(): Edited | undefined {
    return this.#move(-1);
  }

  redo(): Edited | undefined {
    return this.#move(1);
  }

  #move(by: 1 | -1): Edited | undefined {
    this.#mergeableKind = undefined;
    const step = this.#steps[this.#index + by];
    if (step) this.#index += by;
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
  event: KeyPress & { readonly metaKey: boolean },
  mac: boolean,
): Direction | undefined {
  if (event.altKey || !(mac ? event.metaKey : event.ctrlKey)) return undefined;
  const key = shortcutKey(event);
  if (key === "z") return event.shiftKey ? "redo" : "undo";
  return key === "y" && !mac && !event.shiftKey ? "redo" : undefined;
}

/** The direction of a `beforeinput` event from the browser's Undo and Redo items, or from shaking a phone. */
export function historyInput(event: Event): Direction | undefined {
  const { inputType } = event as InputEvent;
  if (inputType === "historyUndo") return "undo";
  return inputType === "historyRedo" ? "redo" : undefined;
}
