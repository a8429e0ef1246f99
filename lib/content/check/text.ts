import type { Code, Nodes, Parents } from "mdast";
import { visit } from "unist-util-visit";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, type ContentIssue } from "./issue";
import type { KnownIds } from "./known-names";
import type { MdxDocument } from "../read/lesson-document";
import { isCodeLanguage, codeLanguages, parseCodeMeta } from "../schema/code";
import { braceMessage, importMessage } from "../mdx/syntax";
import { isMermaid } from "../mermaid/block";
import { checkImage } from "./image";
import { checkComponent } from "./component";
import { checkExercises } from "./exercises";
import { checkBareAddress, checkLink, checkUnparsedLinks } from "./link";
import { checkLiteral } from "./literal";
import { checkPredictions } from "./predictions";

/** Runs all checks that do not need the text to be compiled. */
export function checkText(document: MdxDocument, known: KnownIds, locale: Locale): ContentIssue[] {
  const issues: ContentIssue[] = [];
  visit(document.tree, (node, _index, parent) => {
    // An autolinked URL has no position of its own.
    issues.push(
      ...checkNode(
        node,
        parent,
        document,
        known,
        locale,
        (node.position ?? parent?.position)?.start.line ?? 1,
      ),
    );
  });
  return [...issues, ...checkPredictions(document), ...checkExercises(document)];
}

function checkNode(
  node: Nodes,
  parent: Parents | undefined,
  document: MdxDocument,
  known: KnownIds,
  locale: Locale,
  line: number,
): ContentIssue[] {
  const { file } = document;
  if (isIndentedCode(node, parent, document))
    return [
      errorAt(
        "code-indented",
        file,
        line,
        "indented code blocks are not supported. Put ``` and the language above the code and ``` below it, or remove the indentation",
      ),
    ];
  switch (node.type) {
    case "mdxjsEsm":
      return [errorAt("mdx-import", file, line, importMessage)];
    case "mdxFlowExpression":
    case "mdxTextExpression":
      return harmless.test(node.value)
        ? []
        : [errorAt("mdx-expression", file, line, braceMessage(`{${node.value}}`))];
    case "mdxJsxFlowElement":
    case "mdxJsxTextElement":
      return checkComponent(node, known, file, line);
    case "code":
      return isMermaid(node) ? [] : checkCode(node, file, line);
    case "table":
      return parent?.type === "mdxJsxFlowElement" && parent.name === "Table"
        ? []
        : [
            errorAt(
              "table-caption",
              file,
              line,
              'wrap the table in <Table caption="…"> … </Table>, with blank lines around it',
            ),
          ];
    case "image":
      return checkImage(node, locale, file, line);
    case "text":
      return checkLiteral(node, parent, file, line);
    case "link":
      return [
        ...checkLink(node.url, document, known, line),
        ...checkBareAddress(node, parent, file, line),
      ];
    default:
      return checkUnparsedLinks(node, file);
  }
}

/** Comments, and text between quotes. */
const harmless = /^\s*(?:\/\*[^]*\*\/\s*|"[^"\\]*"\s*|'[^'\\]*'\s*)?$/;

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

function checkCode(block: Code, file: string, line: number): ContentIssue[] {
  const [language, meta] = [block.lang ?? "", block.meta ?? ""];
  const issues: ContentIssue[] = [];
  const list = Object.keys(codeLanguages).join(", ");
  if (!isCodeLanguage(language))
    issues.push(
      errorAt(
        "code-language",
        file,
        line,
        language
          ? `unknown language "${language}". Use one of: ${list}`
          : `the code block has no language. Use one of: ${list}`,
      ),
    );
  const options = parseCodeMeta(meta);
  if (options?.replay && (language !== "console" || !block.value.startsWith("$ ")))
    issues.push(
      errorAt(
        "code-meta",
        file,
        line,
        'a block with `replay` must have the language console, and start with "$ " and a command',
      ),
    );
  if (!options)
    issues.push(
      errorAt(
        "code-meta",
        file,
        line,
        `invalid code block options "${meta}". Use any of: title="…" {1,3-5} lines=10 replay="both"`,
      ),
    );
  return issues;
}
