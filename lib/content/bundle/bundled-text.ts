/** The values that the build gets from a text's bundle. */
import type { Props } from "@/lib/contract/text-bundle";
import type { TextCode } from "./pieces";

/** Evaluates one expression or element of a text. An element gets the given children. */
export type Piece = (children: unknown) => unknown;

/** The default export of a bundled `.mdx` or `.md` file. */
export interface BundledText {
  readonly textFile: string;
  getPieces(props: Props): readonly Piece[];
  /** The text's variables and the components that it uses, each with a function that reads it. */
  readonly names: readonly (readonly [name: string, read: () => unknown])[];
}

export interface TextElement {
  readonly type: BundledText;
  readonly props: Props;
}

export function isTextElement(value: unknown): value is TextElement {
  return (value as Partial<TextElement> | undefined)?.type?.textFile !== undefined;
}

/** One use of a text, with its own props. */
export interface TextUse {
  readonly text: TextCode;
  /** The element that includes it. The main text has none. */
  readonly element?: ComputedValue;
}

/** A value, and the code that computes it. */
export interface ComputedValue {
  /** Is absent if the bundle runs only in a browser. */
  readonly value?: unknown;
  readonly use: TextUse;
  /** The index of the piece. */
  readonly piece: number;
  /** The way from the piece's result to the value, such as `[2].props.children`. */
  readonly access: string;
}

/** The values of a text's names. A member tag may name something that does not exist. */
export function readNames({ names }: BundledText): Map<string, unknown> {
  const values = new Map<string, unknown>();
  for (const [name, read] of names) {
    try {
      values.set(name, read());
    } catch {
      // The piece that uses the name reports the error.
    }
  }
  return values;
}
