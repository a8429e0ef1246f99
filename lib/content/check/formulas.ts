import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { warningAt, type ContentIssue } from "../issues/issue";
import { shortenText } from "../issues/shorten";
import { lineOf, propertyOf } from "../mdx/elements";
import { checkNotTypeset } from "./not-typeset";
import { typesetFormulas } from "../formulas/typeset";

/** Warns about formulas that readers would see as source text. */
export async function checkFormulas(
  file: string,
  body: string,
  tree: Root,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  const warn = (line: number, message: string): void =>
    void issues.push(warningAt("formula-invalid", file, line, message));

  for (const [formula, { problem }] of await typesetFormulas(tree)) {
    if (problem !== undefined) {
      warn(
        lineOf(formula),
        `the formula "${oneLine(formula.value)}" is shown as source: ${problem}. See https://katex.org/docs/supported`,
      );
    }
  }

  visit(tree, (node) => {
    if (node.type !== "mdxJsxFlowElement" && node.type !== "mdxJsxTextElement") return;
    for (const name of shownProperties)
      issues.push(...checkNotTypeset(propertyOf(node, name) ?? "", file, () => lineOf(node)));
  });

  visit(tree, "image", (image) => {
    issues.push(...checkNotTypeset(image.title ?? "", file, () => lineOf(image)));
  });

  const lines = body.split("\n");
  visit(tree, "text", ({ value, position }) => {
    if (!position || !/\$\$|\\begin\{/.test(value)) return;
    for (let line = position.start.line; line <= position.end.line; line++) {
      const [opening] = unclosed.exec(lines[line - 1]?.replace(/`[^`]*`/g, "") ?? "") ?? [];
      if (opening === undefined || !value.includes(opening)) continue;
      warn(
        line,
        opening === "$$"
          ? "this $$ is not closed, so it is shown as plain text. End the formula with $$, or write \\$\\$ for two dollar signs"
          : `${opening} is shown as plain text, because it is not closed or is not a formula. Put a formula between $$ and $$`,
      );
      return;
    }
  });
  return issues;
}

/** The properties that hold prose. Others hold ids and shell commands. */
const shownProperties = ["title", "caption", "label"];

/** An unescaped `$$` or `\begin{…}`. In a text node, it is the start of a formula that was not parsed. */
const unclosed = /(?<!\\)(?:\$\$|\\begin\{[^{}]*\})/;

function oneLine(text: string): string {
  return shortenText(text.replace(/\s+/g, " "));
}
