import type { Position } from "./report";
import type { Text } from "./text";

/** The id of the lesson that teaches TypeScript to those who write Python or Go. */
export const primerLesson = "typescript";

/** The ids of that lesson's headings. */
export const primerSections = [
  "values",
  "lists",
  "objects",
  "missing-values",
  "functions",
  "classes",
  "async",
] as const;
export type PrimerSection = (typeof primerSections)[number];

/**
 * What a habit does to the code, most serious first:
 * - `syntax`: the file does not compile.
 * - `name`: the line throws when it runs.
 * - `meaning`: the code is valid, but means something else than in Python or Go.
 * - `suspected`: it depends on a type that the compiler does not know. Such a hint is shown only
 *   where the type checker or a run finds an error too.
 */
export const languageHintKinds = ["syntax", "name", "meaning", "suspected"] as const;
export type LanguageHintKind = (typeof languageHintKinds)[number];

/** Python or Go in a student's file, and its TypeScript form. A habit never decides a verdict. */
export interface LanguageHint {
  readonly kind: LanguageHintKind;
  readonly at: Position;
  /** The student's code, on one line and clipped. */
  readonly found: string;
  /** The code to write in its place, in the same form. */
  readonly write: string;
  /** The rule behind it, with code between backticks. */
  readonly why: Text;
  readonly section: PrimerSection;
  /** The line that throws because of it, if that is another one. */
  readonly thrownAtLine?: number;
  /** The names that do not exist because of it. Any line that uses one of them throws. */
  readonly missingNames?: readonly string[];
  /** Set in a report if this habit is the reason for a stop or an exception. Its message then repeats the habit. */
  readonly isCause?: true;
}

/** A replacement in a file. The offsets count UTF-16 code units. */
export interface TextEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** A hint with what an editor needs. Reports hold only the hint. */
export interface FoundLanguageHint {
  readonly habit: LanguageHint;
  /** The offsets of the code to underline. */
  readonly start: number;
  readonly end: number;
  /** For a suspected hint, the name that may not exist. */
  readonly doubted?: Position;
  /** The edits that correct it. Empty if the correction needs the student's judgment. */
  readonly fix: readonly TextEdit[];
}

/** The most language hints that are reported for one set of files, and the longest code that one quotes. */
export const languageHintLimits = { count: 30, quoted: 160 } as const;

/** The advice, with a place for each piece of code. */
export const languageHintAdvice: Text = {
  en: "Write {write} instead of {found}.",
  zh: "请把 {found} 改成 {write}。",
};

/** The advice and its reason as plain text. Code is in quotation marks, because it may contain backticks. */
export function formatLanguageHint({ found, write, why }: LanguageHint): Text {
  const quoteCode = (name: string): string => `“${name === "write" ? write : found}”`;
  const formatIn = (
    lang: keyof Text,
    placeholder: RegExp,
    codeSpan: RegExp,
    space: string,
  ): string =>
    languageHintAdvice[lang].replace(placeholder, (_, name: string) => quoteCode(name)) +
    space +
    why[lang].replace(codeSpan, "“$1”");
  return {
    en: formatIn("en", /\{(\w+)\}/g, /`([^`]+)`/g, " "),
    zh: formatIn("zh", / ?\{(\w+)\} ?/g, / ?`([^`]+)` ?/g, ""),
  };
}

/** The hint that a stop's or a failure's message repeats, if there is one. */
export function causeOf({
  habits,
}: {
  readonly habits?: readonly LanguageHint[] | undefined;
}): LanguageHint | undefined {
  return habits?.find(({ isCause }) => isCause);
}
