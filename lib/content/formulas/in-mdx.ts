/**
 * Formulas in `.mdx`. Releases without formulas refused some forms, and showed the others as text.
 * Only the refused ones are typeset, so that a released course renders as it did.
 */
import { createProcessor } from "@mdx-js/mdx";
import type { Nodes, Root } from "mdast";
import remarkGfm from "remark-gfm";
import type { Processor } from "unified";
import { remarkFormulas } from "./syntax";

declare module "mdast" {
  interface RootData {
    /** The spans that are formulas in `.md`, but stay text in `.mdx`. */
    formulasAsText?: readonly { readonly written: string; readonly line: number }[];
  }
}

const withoutFormulas = createProcessor({ remarkPlugins: [[remarkGfm, { singleTilde: false }]] });

// These three describe those releases, so they never change.
const refusedText = /\$\$|\$[^\s$\d](?:[^$]*[^\s$])?\$(?![\p{L}\p{N}_{(])/u;
const acceptedExpression = /^\s*(?:\/\*[^]*\*\/\s*|"[^"\\]*"\s*|'[^'\\]*'\s*)?$/;
const acceptedTag = /^(?:[A-Z]\w+|br|hr|wbr|kbd|sup|sub|abbr|ruby|rt)$/;

/** Remark plugin: `remarkFormulas` for MDX. */
export function remarkMdxFormulas(this: Processor): void {
  const asText = new Map<number, { written: string; line: number }>();
  remarkFormulas.call(this, {
    accepts(source, start, end) {
      if (wasRefused(source, start, end)) return true;
      const line = source.slice(0, start).split("\n").length;
      asText.set(start, { written: source.slice(start, end), line });
      return false;
    },
  });
  const parse = this.parser!;
  this.parser = (text, file) => {
    asText.clear();
    const tree = parse(text, file) as Root;
    if (asText.size > 0) tree.data = { ...tree.data, formulasAsText: [...asText.values()] };
    return tree;
  };
}

function wasRefused(source: string, start: number, end: number): boolean {
  const next = /^[\p{L}\p{N}_(]/u.exec(source.slice(end, end + 2))?.[0] ?? "";
  const written = source.slice(start, end);
  // A formula cannot have swallowed the end of a component, or a comment.
  if (/<\/[A-Za-z]|\{\/\*/.test(written)) return false;
  try {
    return isRefused(withoutFormulas.parse(written + next) as Root);
  } catch {
    return !/<[A-Z]\w+[\s>]/.test(written);
  }
}

function isRefused(node: Nodes): boolean {
  switch (node.type) {
    case "text":
      return refusedText.test(node.value);
    case "mdxFlowExpression":
    case "mdxTextExpression":
      return !acceptedExpression.test(node.value);
    case "mdxJsxFlowElement":
    case "mdxJsxTextElement":
      return !acceptedTag.test(node.name ?? "");
    default:
      return "children" in node && node.children.some(isRefused);
  }
}
