import type { Code, Nodes, Parents } from "mdast";
import { visit } from "unist-util-visit";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import type { KnownIds } from "../model/known-ids";
import type { MdxDocument } from "../model/document";
import { isMarkdownFile } from "../files/text-file";
import { parseCodeMeta } from "../schema/code";
import { checkHouseStyle } from "./house-style";
import { didYouMean } from "../issues/suggest";
import { checkComponent } from "./component";
import { checkExercises } from "./exercises";
import { checkBareAddress, checkIslandUrls, checkLink, checkUnparsedLinks } from "./link";
import { checkLiteral } from "./literal";
import { checkPredictions } from "./predictions";
import { findSceneWarnings } from "../scenes/in-text";

/**
 * Runs all checks that do not need the text to be compiled. `applyStrictRules` gives the issues their final levels.
 * @param attached the URLs that name attachments, which have been checked already
 */
export function checkText(
  document: MdxDocument,
  known: KnownIds,
  locale: Locale,
  attached?: ReadonlyMap<string, string>,
): ContentIssue[] {
  const issues: ContentIssue[] = [];
  visit(document.tree, (node, _index, parent) => {
    if (node.type === "link" && attached?.has(node.url)) return;
    // An autolinked URL has no position of its own.
    const line = (node.position ?? parent?.position)?.start.line ?? 1;
    const found = checkNode(node, parent, document, known, line);
    issues.push(...found.map((issue) => ({ ...issue, ...node.data?.origin })));
  });
  if (known.isStrict?.(document.file)) issues.push(...checkHouseStyle(document, locale));
  issues.push(...findSceneWarnings(document.tree, document.file));
  return [...issues, ...checkPredictions(document), ...checkExercises(document)];
}

function checkNode(
  node: Nodes,
  parent: Parents | undefined,
  document: MdxDocument,
  known: KnownIds,
  line: number,
): ContentIssue[] {
  const { file } = document;
  const isMarkdown = isMarkdownFile(node.data?.origin?.file ?? file);
  if (!isMarkdown && !node.data?.origin && isIndentedCode(node, parent, document)) {
    return [
      warningAt(
        "code-indented",
        file,
        line,
        "MDX shows an indented code block as a paragraph. Put ``` and the language above the code and ``` below it, or remove the indentation",
      ),
    ];
  }
  switch (node.type) {
    case "mdxJsxFlowElement":
    case "mdxJsxTextElement":
      return [
        ...checkComponent(node, known, file, line),
        ...checkIslandUrls(node, document, known, line),
      ];
    case "code":
      return checkCode(node, file, line);
    case "text":
      return isMarkdown || node.data?.isVerbatim ? [] : checkLiteral(node, parent, file, line);
    case "link":
      return [
        ...checkLink(node, document, known, line),
        ...checkBareAddress(node, parent, file, line),
      ];
    default:
      return checkUnparsedLinks(node, file);
  }
}

/** MDX parses an indented code block as a paragraph, and its # comments as headings. */
function isIndentedCode(node: Nodes, parent: Parents | undefined, document: MdxDocument): boolean {
  if (node.type !== "paragraph" && node.type !== "heading") return false;
  const column = node.position?.start.column ?? 1;
  if (parent?.type === "root")
    return /^(?: {4}| {0,3}\t)/.test(lineAt(document, node.position?.start.line ?? 1));
  if (parent?.type !== "listItem" || parent.children[0] === node) return false;
  return column >= (parent.children[0]?.position?.start.column ?? column) + 4;
}

function lineAt({ body }: MdxDocument, line: number): string {
  return body.split("\n")[line - 1] ?? "";
}

function checkCode({ lang, meta, value }: Code, file: string, line: number): ContentIssue[] {
  const error = (message: string) => [errorAt("code-meta", file, line, message)];
  const { replay } = parseCodeMeta(meta ?? "");
  if (replay && (lang !== "console" || !value.startsWith("$ "))) {
    return error(
      'a block with `replay` must have the language console, and start with "$ " and a command',
    );
  }
  const names: string[] = (meta ?? "").replace(/"[^"]*"/g, "").match(/\b[a-z]+(?==)/g) ?? [];
  if (!replay && names.includes("replay"))
    return error('write replay="real", replay="simulated" or replay="both"');
  return names.flatMap((name) => {
    const hint = didYouMean(name, ["title", "replay"]);
    return hint ? warningAt("code-meta", file, line, `the option "${name}" is ignored${hint}`) : [];
  });
}
