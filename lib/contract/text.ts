/** A text in both languages of the course. */
export interface Text {
  readonly en: string;
  readonly zh: string;
}

/** A text as an author writes it: a plain string, or the text in one or both languages. */
export type WrittenText =
  | string
  | { readonly en: string; readonly zh?: string }
  | { readonly en?: string; readonly zh: string };

/** `T` with each of its texts as an author may write it. */
export type Written<T> = T extends Text
  ? WrittenText
  : T extends object
    ? { [K in keyof T]: Written<T[K]> }
    : T;

/** Fills in a missing language with the text in the other one. */
export function toText(written: string | Partial<Text>): Text {
  if (typeof written === "string") return { en: written, zh: written };
  return { en: written.en ?? written.zh ?? "", zh: written.zh ?? written.en ?? "" };
}
