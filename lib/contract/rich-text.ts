import type { Text } from "./text";

/**
 * Compiled Markdown as plain data, which a browser shows without a parser. Exams store it with each
 * paper, so a tag or property that has been released must keep working.
 */
export type RichText = readonly (string | RichElement)[];

export interface RichElement {
  /** An HTML element, or one of {@link richComponents}. */
  readonly tag: string;
  readonly props: Readonly<Record<string, unknown>>;
  readonly children: RichText;
}

export const richComponents: readonly string[] = ["Formula", "Table", "MissingImage"];

/** Images as `data:` URLs, by the `src` that a rich text has for them. */
export type EmbeddedImages = Readonly<Record<string, string>>;

/** A prompt, an option or an explanation. */
export interface QuestionText extends Text {
  /** In a language that has a rich text, the string is only a one-line summary for lists. */
  readonly rich?: Readonly<Partial<Record<keyof Text, RichText>>>;
  /** Identifies what was written for each rich text, so that a corrected key finds its question. */
  readonly digests?: Partial<Text>;
  /** An exam sends images with their text, so they have no URL that somebody else could open. */
  readonly images?: EmbeddedImages;
}

export function textInLocale(text: QuestionText, locale: keyof Text): string | RichText {
  return text.rich?.[locale] ?? text[locale];
}
