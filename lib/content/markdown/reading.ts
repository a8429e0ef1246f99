import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { errorAt, warningAt, type ContentIssue } from "../check/issue";
import { shortened } from "../check/shortened";
import type { Item, Placed } from "./nodes";
import type { Reference } from "./references";

/** Parses a text, or a part of one that starts at `firstLine`. */
export type Parser = (text: string, firstLine: number, hasIndentedCode: boolean) => Root;

const labelKey = (label: string): string => label.trim().replace(/\s+/g, " ").toLowerCase();

/** The state of reading one file: its text, and what has been found in it so far. */
export class Reading {
  issues: ContentIssue[] = [];
  readonly references: Reference[] = [];
  /** Is true once a comment has been removed, or a text folded. */
  hidesText = false;
  readonly #lineStarts = [0];
  readonly #labels = new Set<string>();
  readonly #closed: ReadonlySet<string | undefined>;
  readonly #parse: Parser;
  readonly file: string;
  readonly source: string;
  readonly isMdx: boolean;
  readonly isChinese: boolean;

  constructor(
    file: string,
    source: string,
    format: "md" | "mdx",
    parserFor: (reading: Reading) => Parser,
  ) {
    this.file = file;
    this.source = source;
    this.isMdx = format === "mdx";
    this.isChinese =
      !/(?:^|\/)en\.mdx?$/.test(file) && /zh\.mdx?$|\p{Script=Han}/u.test(source + file);
    for (const { index } of source.matchAll(/\n/g)) this.#lineStarts.push(index + 1);
    const closers = source.matchAll(/(?:<\/|\{\{[<%] *\/ *|\{%-? *end)([\w.-]+)/g);
    this.#closed = new Set([...closers].map(([, name]) => name));
    this.#parse = parserFor(this);
  }

  warn(at: Placed | number, message: string): void {
    this.issues.push(warningAt("markup-unsupported", this.file, lineOf(at), message));
  }

  /** Reports hidden text whose end is unknown. Released MDX must keep building, so it only warns. */
  refuse(at: Placed | number, message: string): void {
    const report = this.isMdx ? warningAt : errorAt;
    this.issues.push(report("hidden-text", this.file, lineOf(at), message));
  }

  /** Forgets the references in a block that has just been read, and that is left out. */
  forgetFrom({ position }: Placed): void {
    const start = position?.start.offset ?? Infinity;
    while ((this.references.at(-1)?.start ?? -1) >= start) this.references.pop();
  }

  /** Whether the file has a closing tag or shortcode of this name anywhere. */
  closes(name: string): boolean {
    return this.#closed.has(name);
  }

  lineText(line: number): string {
    return this.source.slice(this.#lineStarts[line - 1], this.#lineEnd(line));
  }

  root(): Root {
    const tree = this.#parse(this.source, 1, true);
    visit(tree, (node) => this.#noteLabel(node));
    return tree;
  }

  /**
   * Parses text that Markdown took for code, or a title. The nodes get their positions in the file.
   * @param part each of its lines is the end of a line of the file, apart from `after` characters
   */
  fragment(part: string, firstLine: number, { hasIndentedCode = true, after = 0 } = {}): Item[] {
    // A reference is parsed as one only if the same text defines it.
    const used = [...part.matchAll(/\[([^[\]]+)\]/g)].map(([, label = ""]) => labelKey(label));
    const stubs = [...new Set(used)].filter((label) => this.#labels.has(label));
    const above = stubs.length > 0 ? [...stubs.map((label) => `[${label}]: #`), "***"] : [];
    const whole = [...above, part].join("\n");
    const shift = firstLine - 1 - above.length;
    const tree = this.#parse(whole, shift + 1, hasIndentedCode);
    tree.children = tree.children.filter((node) => lineOf(node) > above.length);

    const lengths = whole.split("\n").map(({ length }) => length);
    const move = (point: { line: number; column: number }) => {
      const line = point.line + shift;
      const toEnd = (lengths[point.line - 1] ?? 0) - (point.column - 1) + after;
      const offset = this.#lineEnd(line) - toEnd;
      return { line, column: offset - (this.#lineStarts[line - 1] ?? 0) + 1, offset };
    };
    visit(tree, (node) => {
      this.#noteLabel(node);
      node.position &&= { start: move(node.position.start), end: move(node.position.end) };
    });
    return tree.children;
  }

  #noteLabel(node: Item): void {
    if (node.type === "definition") this.#labels.add(labelKey(node.identifier));
    if (node.type === "footnoteDefinition") this.#labels.add(`^${labelKey(node.identifier)}`);
  }

  #lineEnd(line: number): number {
    return (this.#lineStarts[line] ?? this.source.length + 1) - 1;
  }
}

export function lineOf(at: Placed | number): number {
  return typeof at === "number" ? at : (at.position?.start.line ?? 1);
}

/** The start of a construct in quotation marks, for a message. */
export function quoted(written: string): string {
  return `"${shortened(written.trim())}"`;
}
