/** The rules that only the built-in course has. strictness.ts decides which files belong to it. */
import type { Code, Heading, Nodes, Parents } from "mdast";
import { visit } from "unist-util-visit";
import type { Locale } from "@/lib/i18n/locales";
import { splitFrontMatter } from "../files/front-matter";
import { parseYaml } from "../files/yaml";
import { isElement, propertyOf } from "../mdx/elements";
import { embedded } from "../mdx/image";
import { headingId, headingText } from "../mdx/tree";
import { isMermaid } from "../mermaid/block";
import type { MdxDocument } from "../model/document";
import { isMarkdownFile } from "../files/text-file";
import { codeLanguages, isCodeLanguage, parseOwnCodeMeta } from "../schema/code";
import { builtInFrontMatterSchema } from "../schema/lesson";
import { idPattern } from "../schema/text";
import { checkImage } from "./image";
import { errorAt, type ContentIssue } from "../issues/issue";
import { checkPossibleMarkup } from "./literal";

const linkForms =
  /^(?:(?:#|lesson:|lab:|https?:\/\/)\S+|mailto:[^\s@]+@[^\s@]+|\/reconcile-student\.tgz)$/;

/** A built-in lesson is MDX, and has complete front matter. */
export function checkLessonFile(file: string, source: string): ContentIssue[] {
  if (isMarkdownFile(file))
    return [errorAt("file-unexpected", file, 1, `a built-in lesson is MDX. Rename it to ${file}x`)];
  const { yaml, yamlLine } = splitFrontMatter(source);
  if (yaml !== null)
    return [...parseYaml(builtInFrontMatterSchema, yaml, { file, firstLine: yamlLine }).issues];
  const message = "the file must start with front matter between two lines of ---";
  return [errorAt("front-matter-missing", file, 1, message)];
}

export function checkHouseStyle({ file, tree }: MdxDocument, locale: Locale): ContentIssue[] {
  const issues: ContentIssue[] = [];
  // Nothing links to the headings in a lab's texts, and their small tables need no caption.
  const isOfLab = file.startsWith("labs/");
  let hasSection = false;
  function check(node: Nodes, parent: Parents | undefined, line: number): ContentIssue[] {
    if (node.type === "code") return isMermaid(node) ? [] : checkCode(node, file, line);
    if (node.type === "image" && embedded.test(node.url))
      return [errorAt("image-file", file, line, "put the image in a file next to this text")];
    if (node.type === "image") return checkImage(node, locale, file, line);
    if (node.type === "text") return checkPossibleMarkup(node, file, line);
    if (node.type === "link" && !linkForms.test(node.url)) {
      const message = `invalid link target "${node.url}". Use lesson:<id>, lab:<id>, #<heading> or a full https:// URL`;
      return [errorAt("reference-unknown", file, line, message)];
    }
    if (isOfLab) return [];
    if (node.type === "table" && !(parent && hasCaption(parent))) {
      const message =
        'wrap the table in <Table caption="…"> … </Table>, with blank lines around it';
      return [errorAt("table-caption", file, line, message)];
    }
    if (node.type !== "heading") return [];
    hasSection ||= node.depth === 2;
    return checkHeading(node, hasSection, file, line);
  }
  visit(tree, (node, _index, parent) => {
    issues.push(...check(node, parent, (node.position ?? parent?.position)?.start.line ?? 1));
  });
  return issues;
}

const hasCaption = (node: Nodes): boolean =>
  isElement(node, "Table") && propertyOf(node, "caption") !== undefined;

function checkHeading(
  heading: Heading,
  hasSection: boolean,
  file: string,
  line: number,
): ContentIssue[] {
  const text = headingText(heading);
  const { written } = headingId(heading);
  const levelError = (message: string) => [errorAt("heading-level", file, line, message)];
  const idError = (message: string) => [errorAt("heading-id", file, line, message)];
  if (heading.depth !== 2 && heading.depth !== 3)
    return levelError(`"${text}" is a level ${heading.depth} heading. Use ## or ###`);
  if (!hasSection) return levelError(`"${text}" is a ### heading with no ## heading above it`);
  if (written === null)
    return idError(`heading "${text}" has no id. End the line with one, such as {#my-id}`);
  return idPattern.test(written)
    ? []
    : idError(`{#${written}} is not a valid id. Use lower-case words joined by hyphens`);
}

function checkCode({ lang, meta }: Code, file: string, line: number): ContentIssue[] {
  const issues: ContentIssue[] = [];
  if (!isCodeLanguage(lang ?? "")) {
    const problem = lang ? `unknown language "${lang}"` : "the code block has no language";
    const list = Object.keys(codeLanguages).join(", ");
    issues.push(errorAt("code-language", file, line, `${problem}. Use one of: ${list}`));
  }
  if (!parseOwnCodeMeta(meta ?? "")) {
    const message = `invalid code block options "${meta}". Use any of: title="…" {1,3-5} lines=10 replay="both"`;
    issues.push(errorAt("code-meta", file, line, message));
  }
  return issues;
}
