/** Takes one text of a question through the lessons' reader, checks and compiler. */
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { richComponents, type RichText } from "@/lib/contract/rich-text";
import { hasErrors, warningAt, type ContentIssue } from "../issues/issue";
import { leadsToLeftOut, type KnownIds } from "../model/known-ids";
import { resolveLinks } from "../check/link";
import { shortenText } from "../issues/shorten";
import { applyStrictRules } from "../check/strictness";
import { checkText } from "../check/text";
import type { ContentFiles } from "../files/files";
import { checkFormulas } from "../check/formulas";
import { plainFormula } from "../formulas/plain-text";
import { isFormula } from "../formulas/syntax";
import { isBlock } from "../markdown/layout";
import { parseMarkdown } from "../markdown/parse";
import { compileMdx } from "../compile/compile";
import { lineOf } from "../mdx/elements";
import { footnoteLabels } from "../compile/footnotes";
import { readImages, type ReadImages } from "../mdx/image";
import { isMermaid } from "../mermaid/block";
import type { TextFile } from "../course/languages";
import { outlineOf } from "../document/outline";
import { toRichText } from "./to-rich-text";

export interface CompiledText extends ReadImages {
  /** It is absent if the issues say why the text could not be compiled. */
  readonly value?: { readonly rich: RichText; readonly summary: string };
}

/** The lines of the issues count from the start of the text. */
export async function compileQuestionText(
  files: ContentFiles,
  { file, locale, source }: TextFile,
  known: KnownIds,
): Promise<CompiledText> {
  const body = escapeLeadingMarker(source);
  // In this dialect, other tools' syntax such as {{ name }} and %% stays text.
  const { tree, issues: syntaxIssues } = parseMarkdown(file, body, "github");
  const { images, named, issues: imageIssues } = await readImages(files, file, tree);
  const unsupported = findUnsupported(file, tree);
  if (unsupported.length > 0) return { images: {}, named, issues: unsupported };

  const document = { file, body, tree, outline: outlineOf(tree, body, file) };
  const textIssues = checkText(document, { ...known, isStrict: undefined }, locale);
  const formulaIssues = await checkFormulas(file, body, tree);
  const issues = applyStrictRules(
    [...syntaxIssues, ...imageIssues, ...textIssues, ...formulaIssues],
    undefined,
  );
  if (hasErrors(issues)) return { images: {}, named, issues };

  const links = { ...resolveLinks(document, known) };
  visit(tree, "link", ({ url }) => {
    if (leadsToLeftOut(url, known)) links[url] = null;
  });
  // Unlike a .md file, the text gets curly quotes, as the quiz's other texts do.
  tree.data = { ...tree.data, isMarkdown: undefined };
  const context = { links, lesson: { file, title: "" } };
  const compiled = await compileMdx(body, footnoteLabels[locale], images, tree, context, files);
  const summary = summarize(tree).replace(/\s+/g, " ").trim();
  return { images, named, issues, value: { rich: toRichText(compiled), summary } };
}

/** "# of pods" is no heading, and a single line such as "> $n$" or "1. Why?" is no quote or list. */
function escapeLeadingMarker(source: string): string {
  if (source.startsWith("#")) return `\\${source}`;
  if (source.includes("\n")) return source;
  return source.replace(/^(?:\d+(?=[.)] )|(?=>|[-+*] ))/, "$&\\");
}

function findUnsupported(file: string, tree: Root): ContentIssue[] {
  const issues: ContentIssue[] = [];
  visit(tree, (node) => {
    const name = nameIfUnsupported(node);
    if (!name) return;
    const message = `a question cannot have ${name}, so this text is shown as source. It may have code, formulas, images, links, lists and tables`;
    issues.push(warningAt("markup-literal", file, lineOf(node), message));
  });
  return issues;
}

function nameIfUnsupported(node: Nodes): string | undefined {
  if (node.type === "heading") return "a heading";
  if (node.type === "footnoteReference") return "a footnote";
  if (node.type === "code" && isMermaid(node)) return "a Mermaid diagram";
  const name = "attributes" in node ? (node.name ?? "") : "";
  return /^[A-Z]/.test(name) && !richComponents.includes(name) ? `<${name}>` : undefined;
}

/** Students receive the summary too, so it has neither comments nor the names of image files. */
function summarize(node: Nodes): string {
  if (isFormula(node)) return plainFormula(node.value);
  if (node.type === "text") return node.value;
  if (node.type === "image") return `[${node.alt || "…"}]`;
  if (node.type === "inlineCode") return `\`${node.value}\``;
  if (node.type === "code") return `\`${shortenText(node.value.replace(/[\s`]+/g, " "))}\``;
  if (!("children" in node)) return " ";
  const separator = node.children.some(isBlock) ? " " : "";
  return node.children.map(summarize).join(separator);
}
