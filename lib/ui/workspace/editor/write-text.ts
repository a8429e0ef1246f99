import { changesBetween, movedBy } from "./changes";
import type { Edited } from "./plain-text";

/** Puts a text into a field. The cursor stays at the word where it was, or goes where it is told. Returns what is there now. */
export function writeText(
  field: HTMLTextAreaElement | HTMLInputElement,
  text: string,
  selection?: { readonly start: number; readonly end: number },
): Edited {
  const { value, selectionStart, selectionEnd, scrollTop, scrollLeft } = field;
  const changes = selection ? [] : changesBetween(value, text);
  const { start, end } = selection ?? {
    start: movedBy(changes, selectionStart ?? 0),
    end: movedBy(changes, selectionEnd ?? 0),
  };
  if (value !== text) field.value = text;
  field.setSelectionRange(start, end);
  field.scrollTo(scrollLeft, scrollTop);
  return { text, start, end };
}
