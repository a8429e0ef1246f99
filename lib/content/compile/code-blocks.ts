import type { RehypeShikiCoreOptions } from "@shikijs/rehype/core";
import type { Element, ElementContent } from "hast";
import type { Code, Root } from "mdast";
import { hastToHtml } from "shiki/core";
import { visit } from "unist-util-visit";
import { parseCodeMeta, splitCodeInfo, type CodeMeta } from "../schema/code";
import { languageLabel } from "./highlighter";
import { findTableRows, type Cell } from "./printed-tables";
import { parseTranscript, type TranscriptStep } from "../mdx/transcript";

function infoOf({ lang, meta }: Code): { language: string; meta: string } {
  const info = splitCodeInfo(`${lang ?? ""} ${meta ?? ""}`.trim());
  return { ...info, language: info.language.toLowerCase() || "text" };
}

export function codeLanguagesIn(tree: Root): string[] {
  const languages = new Set<string>();
  visit(tree, "code", (node) => void languages.add(infoOf(node).language));
  return [...languages];
}

/** Remark plugin: separates each code block's language from its options. */
export function normalizeCode() {
  return (tree: Root): void => {
    visit(tree, "code", (node) => {
      const { language, meta } = infoOf(node);
      Object.assign(node, { lang: language, meta: meta || null });
    });
  };
}

/**
 * The HTML of a code block has no inline styles (the page's policy allows none), one class a token kind, one element a
 * line, and the data attributes on <pre> that CodeBlock reads.
 */
export const codeBlocks: RehypeShikiCoreOptions = {
  theme: "reconcile",
  addLanguageClass: false,
  fallbackLanguage: "text",
  // Without it, a line that takes half a second on a busy machine stays without its colours.
  tokenizeTimeLimit: 0,
  transformers: [
    {
      name: "reconcile",
      span(node) {
        const kind = /var\(--code-(?:token-)?([a-z-]+)\)/.exec(
          String(node.properties.style ?? ""),
        )?.[1];
        delete node.properties.style;
        if (kind && kind !== "foreground") node.properties.class = `tok-${kind}`;
        node.children = node.children.flatMap(keepDashes);
      },
      line(node, line) {
        if (parseMeta(this.options.meta).marks.has(line)) node.properties["data-marked"] = "";

        const text = this.source.split("\n")[line - 1] ?? "";
        const indent = wrappedIndent(text);
        if (indent > 0) node.properties["data-indent"] = indent;
        if (/^[ -]+[\w./-]{24,}:/.test(text)) node.properties["data-long-key"] = "";
      },
      pre(node) {
        const { title, firstLine, replay } = parseMeta(this.options.meta);
        const steps = this.options.lang === "console" ? parseTranscript(this.source) : [];
        node.properties = {
          "data-language": languageLabel(this.options.lang),
          // A try-it makes Run buttons from it.
          ...(this.options.lang === "bash" && { "data-source": this.source }),
          ...(steps.length > 0 && { "data-copy": steps.map((step) => step.command).join("\n") }),
          ...(replay && { "data-replay": replay }),
          ...(keepsItsLines(this.source) && { "data-unwrapped": "" }),
          ...(title === null ? {} : { "data-title": title }),
          ...(firstLine === null ? {} : { "data-numbered": String(firstLine) }),
        };
        markCommands(node, steps);
        if (["console", "text"].includes(this.options.lang)) markCells(node, this.source);
        if (firstLine !== null) numberLines(node, firstLine);
        node.children = node.children.map((code) =>
          code.type === "element" ? asHtml(code) : code,
        );
      },
    },
  ],
};

/** The boxes of a picture that is drawn with characters. Wrapping its lines would destroy it. */
const drawnLines = /[\u2500-\u257f]{2}|\+--|--\+|^\s*\|.*\|$/m;

/** The style sheet has a rule for each even indentation up to this one. */
const maxWrappedIndent = 24;

/**
 * The indentation that a line keeps when it wraps on a phone, rounded up to an even number. It
 * includes a list's hyphens, because a YAML line that continues at its key looks like another key.
 */
function wrappedIndent(line: string): number {
  const { length } = /^ *(?:- +)*(?=\S)/.exec(line.replaceAll("\t", "    "))?.[0] ?? "";
  return length + (length % 2);
}

/** Whether a block scrolls on a phone, because wrapping would change its shape. */
function keepsItsLines(source: string): boolean {
  const isTooDeep = (line: string) => wrappedIndent(line) > maxWrappedIndent;
  return drawnLines.test(source) || source.split("\n").some(isTooDeep);
}

/** A browser would wrap `--force` after its dashes, and `-- force` is another command. */
function keepDashes(node: ElementContent): ElementContent[] {
  if (node.type !== "text") return [node];

  // The split puts each match at an odd index.
  return node.value.split(/(?<!\S)(--?[a-z]|--(?!\S))/i).map((value, index) => {
    const text = { type: "text", value } as const;
    if (index % 2 === 0) return text;
    return { type: "element", tagName: "span", properties: { class: "dashes" }, children: [text] };
  });
}

function parseMeta(given: { __raw?: string } | undefined): CodeMeta {
  return parseCodeMeta(given?.__raw ?? "");
}

/** `<code dangerouslySetInnerHTML={{ __html }} />`. Tokens are half of the course's elements, and a string is far cheaper to compile and to render. */
function asHtml(code: Element): ElementContent {
  const html = { type: "Literal", value: hastToHtml(code.children) } as const;
  const key = { type: "Identifier", name: "__html" } as const;
  const plain = { kind: "init", method: false, shorthand: false, computed: false } as const;
  return {
    type: "mdxJsxTextElement",
    name: "code",
    children: [],
    attributes: [
      {
        type: "mdxJsxAttribute",
        name: "dangerouslySetInnerHTML",
        value: {
          type: "mdxJsxAttributeValueExpression",
          value: "",
          data: {
            estree: {
              type: "Program",
              sourceType: "module",
              body: [
                {
                  type: "ExpressionStatement",
                  expression: {
                    type: "ObjectExpression",
                    properties: [{ type: "Property", key, value: html, ...plain }],
                  },
                },
              ],
            },
          },
        },
      },
    ],
  };
}

function linesOf(pre: Element): Element[] {
  return pre.children
    .flatMap((code) => (code.type === "element" ? code.children : []))
    .filter((child) => child.type === "element");
}

function markCommands(pre: Element, steps: readonly TranscriptStep[]): void {
  const lines = linesOf(pre);
  for (const { line, command } of steps) {
    for (const element of lines.slice(line - 1, line - 1 + command.split("\n").length))
      element.properties["data-command"] = "";
  }
}

/** On a phone, all rows of a table wrap at the same columns, so each value stays under its heading. */
function markCells(pre: Element, source: string): void {
  const lines = linesOf(pre);
  for (const [index, cells] of findTableRows(source.split("\n")))
    lines[index]!.children = cells.flatMap(cellNodes);
}

function cellNodes({ text, padding, gap }: Cell): ElementContent[] {
  const properties = { class: "cell", ...(padding && { "data-padding": padding }) };
  const children = keepDashes({ type: "text", value: text });
  return [
    { type: "element", tagName: "span", properties, children },
    { type: "text", value: gap },
  ];
}

/** Numbers are attributes, drawn by the style sheet: they are neither selected nor copied. */
function numberLines(pre: Element, first: number): void {
  linesOf(pre).forEach((line, index) => {
    line.properties["data-line"] = String(first + index);
  });
}
