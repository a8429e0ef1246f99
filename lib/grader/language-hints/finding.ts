import type { LanguageHintKind, TextEdit } from "../../contract/language-hint";
import type { LanguageHintId } from "./table";

/** A piece of the student's file. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** TypeScript made of our text and the student's. Habits inside a span are corrected too. */
export type Code = string | Span | readonly Code[];

/** A hint as a rule reports it. The span is the code to replace. */
export interface Finding extends Span {
  readonly id: LanguageHintId;
  readonly write: Code;
  /** Overrides the kind that the rule's findings usually have. */
  readonly kind?: LanguageHintKind | undefined;
  /** Whether `write` is only a pattern, which an editor must not apply. */
  readonly isSketch?: boolean | undefined;
  /** A second edit of the fix, such as a closing brace. */
  readonly also?: TextEdit | undefined;
  /** For a suspected hint, the offset of the name that may not exist. Default: its start. */
  readonly doubted?: number;
  /** The offset of the code that throws because of it, if that is somewhere else. */
  readonly thrownAt?: number;
  readonly missingNames?: readonly string[];
}

/** A tag for templates whose values are {@link Code}. */
export function code(texts: TemplateStringsArray, ...values: readonly Code[]): Code {
  return texts.flatMap((text, index) => [text, values[index] ?? ""]);
}

export function commaSeparated(items: readonly Code[]): Code {
  return items.map((item, index) => (index === 0 ? item : [", ", item]));
}

/** A lookup in a table by a name that the student chose, which may be `constructor`. */
export function entryOf<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
