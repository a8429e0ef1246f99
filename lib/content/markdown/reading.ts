import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { shortenText } from "../issues/shorten";
import {
  defaultDialect,
  dialects,
  hasExtension,
  type Dialect,
  type Extension,
} from "../schema/dialects";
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
  /** Is true once a callout has been read from its opening `:::` to its closing one. */
  hasCallout = false;
  /** The issues about syntax that the dialect lacks, by their lines. */
  readonly otherSyntax = new Map<number, ContentIssue>();
  /** The matches in the latest parse of rules that the dialect lacks. Their lines count from the parsed part. */
  declined: { extension: Extension; line: number; written: string; hides: boolean }[] = [];
  readonly #lineStarts = [0];
  readonly #labels = new Set<string>();
  readonly #closedNames: ReadonlySet<string | undefined>;
  readonly #parse: Parser;
  readonly #declaresDialect: boolean;
  readonly file: string;
  readonly source: string;
  readonly dialect: Dialect;
  readonly isMdx: boolean;
  readonly isChinese: boolean;

  constructor(
    file: string,
    source: string,
    format: "md" | "mdx",
    dialect: Dialect | undefined,
    parserFor: (reading: Reading) => Parser,
  ) {
    this.file = file;
    this.source = source;
    this.dialect = dialect ?? defaultDialect;
    this.#declaresDialect = dialect !== undefined;
    this.isMdx = format === "mdx";
    this.isChinese =
      !/(?:^|\/)en\.mdx?$/.test(file) && /zh\.mdx?$|\p{Script=Han}/u.test(source + file);
    for (const { index } of source.matchAll(/\n/g)) this.#lineStarts.push(index + 1);
    // This finds the names in `</name`, `{{< /name` and `{% endname`.
    const closers = source.matchAll(/(?:<\/|\{\{[<%] *\/ *|\{%-? *end)([\w.-]+)/g);
    this.#closedNames = new Set([...closers].map(([, name]) => name));
    this.#parse = parserFor(this);
  }

  has(extension: Extension): boolean {
    return hasExtension(this.dialect, extension);
  }

  /** Like {@link has}, and reports the syntax if the dialect lacks the extension. */
  applies(extension: Extension, at: Placed | number, written: string, hides = false): boolean {
    if (!this.has(extension)) this.decline(extension, at, written, hides);
    return this.has(extension);
  }

  /**
   * Reports syntax that the dialect lacks, and that is therefore shown as typed.
   * @param hides whether the syntax is known to hide text. That is an error, because the text would be shown
   */
  decline(extension: Extension, at: Placed | number, written: string, hides = false): void {
    const owners = dialects.filter((dialect) => hasExtension(dialect, extension));
    const advice = owners.length > 0 ? ` For this syntax, declare ${owners.join(" or ")}.` : "";
    const effect = hides ? "the text that it should hide would be shown" : "it is shown as typed";
    const message = `${quoted(written)} has no effect with markdown: ${this.dialect}, so ${effect}.${advice} Put private text between <!-- and -->, an answer between <details> and </details>, and code in backticks`;
    const line = lineOf(at);
    const issue = hides
      ? errorAt("hidden-text", this.file, line, message)
      : warningAt("markup-unsupported", this.file, line, message);
    const earlier = this.otherSyntax.get(line);
    if (!earlier || (hides && earlier.level === "warning")) this.otherSyntax.set(line, issue);
  }

  warn(at: Placed | number, message: string): void {
    this.issues.push(warningAt("markup-unsupported", this.file, lineOf(at), message));
  }

  /** Reports markup that should hide text, but cannot, so that the text would be shown. */
  refuse(at: Placed | number, message: string): void {
    this.issues.push(errorAt("hidden-text", this.file, lineOf(at), message));
  }

  /**
   * Reports text that is hidden, but perhaps further than its author meant. It is only a warning in MDX
   * and with a declared dialect, so that one odd note does not stop an imported course.
   */
  reportUnclearEnd(at: Placed | number, message: string): void {
    const report = this.isMdx || this.#declaresDialect ? warningAt : errorAt;
    this.issues.push(report("hidden-text", this.file, lineOf(at), message));
  }

  /** Forgets the references in a block that has just been read, and that is left out. */
  forgetFrom({ position }: Placed): void {
    const start = position?.start.offset ?? Infinity;
    while ((this.references.at(-1)?.start ?? -1) >= start) this.references.pop();
  }

  /** Whether the file has a closing tag or shortcode of this name anywhere. */
  closes(name: string): boolean {
    return this.#closedNames.has(name);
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
    const stubLines = stubs.length > 0 ? [...stubs.map((label) => `[${label}]: #`), "***"] : [];
    const whole = [...stubLines, part].join("\n");
    const shift = firstLine - 1 - stubLines.length;
    const tree = this.#parse(whole, shift + 1, hasIndentedCode);
    tree.children = tree.children.filter((node) => lineOf(node) > stubLines.length);

    const lengths = whole.split("\n").map(({ length }) => length);
    const toFilePosition = (point: { line: number; column: number }) => {
      const line = point.line + shift;
      const toEnd = (lengths[point.line - 1] ?? 0) - (point.column - 1) + after;
      const offset = this.#lineEnd(line) - toEnd;
      return { line, column: offset - (this.#lineStarts[line - 1] ?? 0) + 1, offset };
    };
    visit(tree, (node) => {
      this.#noteLabel(node);
      node.position &&= {
        start: toFilePosition(node.position.start),
        end: toFilePosition(node.position.end),
      };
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
  return `"${shortenText(written.trim())}"`;
}
