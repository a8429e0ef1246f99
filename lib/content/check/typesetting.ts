import type { Code } from "mdast";
import { visit } from "unist-util-visit";
import { checkFormulas } from "./formulas";
import { lineOf } from "../mdx/elements";
import { isMermaid } from "../mermaid/block";
import { drawDiagram } from "../mermaid/draw";
import type { MdxDocument } from "../model/document";
import { warningAt, type ContentIssue } from "../issues/issue";

/** Checks a text's formulas and Mermaid diagrams. A faulty one shows its source, so all issues are warnings. */
export async function checkTypesetting({
  file,
  body,
  tree,
}: Pick<MdxDocument, "file" | "body" | "tree">): Promise<ContentIssue[]> {
  const issues = await checkFormulas(file, body, tree);
  const blocks: Code[] = [];
  visit(tree, "code", (node) => void (isMermaid(node) && blocks.push(node)));
  for (const block of blocks) {
    for (const { line, message } of (await drawDiagram(block.value)).problems)
      issues.push(warningAt("diagram-invalid", file, lineOf(block) + line, message));
  }
  return issues;
}
