/**
 * The syntax of formulas, as an extension of the Markdown parser. remark-math takes any two dollars
 * for a formula, and lets an unclosed `$$` run to the end of the file, so it is not used here.
 */
import type { Nodes, Root } from "mdast";
import type { Extension as TreeExtension, Handle } from "mdast-util-from-markdown";
import type { InlineMath, Math as DisplayMath } from "mdast-util-math";
import type { Code, Construct, Effects, State, TokenizeContext } from "micromark-util-types";
import type {} from "remark-parse";
import type { Processor } from "unified";
import { visit } from "unist-util-visit";
import { formulaAt, type FormulaSpan } from "./delimiters";

declare module "micromark-util-types" {
  interface TokenTypeMap {
    formulaBlock: "formulaBlock";
    formulaText: "formulaText";
    formulaLine: "formulaLine";
  }
  interface Token {
    formula?: FormulaSpan;
  }
}

declare module "mdast-util-math" {
  interface InlineMathData {
    /** The formula is inside a paragraph, but is shown on its own line. */
    display?: boolean;
  }
}

export type Formula = InlineMath | DisplayMath;

export function isFormula(node: Nodes): node is Formula {
  return node.type === "math" || node.type === "inlineMath";
}

export interface FormulaOptions {
  /** Returns false to leave the formula between two offsets as text. */
  readonly accepts?: (source: string, start: number, end: number) => boolean;
}

type Finder = (context: TokenizeContext) => FormulaSpan | undefined;

/** Remark plugin, used after remark-parse: reads formulas as `math` and `inlineMath` nodes. */
export function remarkFormulas(this: Processor, { accepts }: FormulaOptions = {}): void {
  // The tokenizer sees one character at a time, but only the text ahead shows what a `$` means.
  let source = "";
  const declinedSpans = new Map<number, number>();
  const parse = this.parser;
  if (!parse) throw new Error("remarkFormulas must be used after remark-parse");
  this.parser = (text, file) => {
    source = text.replace(/^\uFEFF/, "");
    declinedSpans.clear();
    return parse(text, file);
  };

  const findInline: Finder = (context) => {
    const start = context.now().offset;
    for (const [from, to] of declinedSpans) if (start >= from && start < to) return undefined;
    const span = formulaAt(source, start);
    if (!span || !accepts || accepts(source, start, span.end)) return span;
    declinedSpans.set(start, span.end);
    return undefined;
  };
  const findBlock: Finder = (context) => {
    const start = context.now().offset;
    if (context.interrupt && closesFormula(source, start)) return undefined;
    const span = findInline(context);
    if (!span?.canDisplay) return undefined;
    const startsSentence = /^[^\n]*$/.test(source.slice(start, span.end));
    return startsSentence && /^[ \t]*\S/.test(source.slice(span.end)) ? undefined : span;
  };

  const text = construct("formulaText", findInline);
  const block = { ...construct("formulaBlock", findBlock), concrete: true };
  const data = this.data();
  (data.micromarkExtensions ??= []).push({
    text: { [dollar]: text, [backslash]: text },
    flow: { [dollar]: block, [backslash]: block },
  });
  (data.fromMarkdownExtensions ??= []).push(toNodes);
}

/** The character codes of `$` and `\`. */
const dollar = 36;
const backslash = 92;
/** micromark gives line endings the codes -5 to -3, a tab -2, and a tab's virtual spaces -1. */
const isLineEnding = (code: Code): boolean => code !== null && code < -2;

/** Whether a `$$` at the start of a line closes a formula that began inside a line above. */
function closesFormula(source: string, start: number): boolean {
  if (source[start] !== "$") return false;
  const paragraph =
    source
      .slice(0, start)
      .split(/\n[ \t>]*\r?\n/)
      .at(-1) ?? "";
  return paragraph.replace(/`[^`]*`|\\\$/g, "").split("$$").length % 2 === 0;
}

function construct(type: "formulaBlock" | "formulaText", find: Finder): Construct {
  return {
    name: type,
    tokenize(effects, ok, nok) {
      const end = type === "formulaBlock" ? restOfLine(effects, ok) : ok;
      let span: FormulaSpan | undefined;
      const isComplete = (): boolean => this.now().offset >= (span?.end ?? 0);
      const lineStart: State = (code) => {
        if (isComplete()) {
          effects.exit(type);
          return end(code);
        }
        if (code === null) return nok(code);
        if (!isLineEnding(code)) {
          effects.enter("formulaLine");
          return inLine(code);
        }
        effects.enter("lineEnding");
        effects.consume(code);
        effects.exit("lineEnding");
        return lineStart;
      };
      const inLine: State = (code) => {
        if (isComplete() || code === null || isLineEnding(code)) {
          effects.exit("formulaLine");
          return lineStart(code);
        }
        effects.consume(code);
        return inLine;
      };
      return (code) => {
        span = find(this);
        if (!span) return nok(code);
        if (type === "formulaBlock" && this.interrupt) return ok(code);
        effects.enter(type).formula = span;
        return lineStart(code);
      };
    },
  };
}

/** Text after a block's closing delimiter becomes a paragraph. */
function restOfLine(effects: Effects, ok: State): State {
  const isEnd = (code: Code): boolean => code === null || isLineEnding(code);
  const isSpace = (code: Code): boolean => code === 32 || code === -1 || code === -2;
  const space: State = (code) => {
    if (isSpace(code)) {
      effects.consume(code);
      return space;
    }
    effects.exit("whitespace");
    return start(code);
  };
  const text: State = (code) => {
    if (!isEnd(code)) {
      effects.consume(code);
      return text;
    }
    effects.exit("chunkText");
    effects.exit("paragraph");
    return ok(code);
  };
  const start: State = (code) => {
    if (isEnd(code)) return ok(code);
    if (isSpace(code)) {
      effects.enter("whitespace");
      return space(code);
    }
    effects.enter("paragraph");
    effects.enter("chunkText", { contentType: "text" });
    return text(code);
  };
  return start;
}

function enter(type: Formula["type"]): Handle {
  return function (token) {
    this.enter({ type, value: "" }, token);
    this.buffer();
  };
}

const exit: Handle = function (token) {
  const written = this.resume();
  const node = this.stack.at(-1) as Formula;
  const { delimiter = 0, canDisplay = false } = token.formula ?? {};
  const tex = written.slice(delimiter, written.length - delimiter);
  const inCell = this.stack.some(({ type }) => type === "tableCell");
  // In a table, a bar has to be escaped so that it does not end the cell.
  node.value = (inCell ? tex.replaceAll("\\|", "|") : tex).replace(/^\s+|(?<!\\)\s+$/g, "");
  // Kramdown's authors write $$x$$ for a formula inside a sentence.
  const isLarge = written.startsWith("\\") || /\n|\\(?:begin|tag|\\)/.test(tex);
  if (node.type === "inlineMath" && canDisplay && isLarge) node.data = { display: true };
  this.exit(token);
};

const toNodes: TreeExtension = {
  enter: { formulaBlock: enter("math"), formulaText: enter("inlineMath") },
  exit: {
    formulaBlock: exit,
    formulaText: exit,
    formulaLine(token) {
      this.config.enter.data?.call(this, token);
      this.config.exit.data?.call(this, token);
    },
  },
  transforms: [fencedFormulas],
};

function fencedFormulas(tree: Root): void {
  visit(tree, "code", ({ lang, value, position }, index, parent) => {
    if (lang?.toLowerCase() !== "math" || !parent || index === undefined) return;
    const tex = value.trim().replace(/^\$\$([^]*)\$\$$/, "$1");
    parent.children[index] = { type: "math", value: tex, position };
  });
}
