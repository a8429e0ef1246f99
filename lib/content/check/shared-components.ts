import type { Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { runCode } from "../bundle/run-code";
import { createSharedDefinitions, findSharedFile, sharedName } from "../bundle/shared-components";
import type { ContentFiles } from "../files/files";
import { globalRoles } from "../markdown/site-components";
import { isHtmlName } from "../mdx/elements";
import { parseMdx } from "../mdx/tree";
import { componentDocs } from "../schema/components";
import { warningAt, type ContentIssue } from "../issues/issue";

/** Loads `mdx-components.tsx` as a text would, even if no text uses it yet. */
export async function checkSharedComponents(files: ContentFiles): Promise<ContentIssue[]> {
  const file = await findSharedFile(files);
  if (!file) return [];
  const text = "content/mdx-components.mdx";
  const listing = parseMdx(`{Object.keys(${sharedName}).join()}`).children;
  const written: Root = { type: "root", children: [...createSharedDefinitions(file), ...listing] };
  const { tree, issues } = await runCode(files, text, written);
  const ignored = toString(tree).split(",").filter(isReserved);
  const message = `this file cannot replace HTML elements or built-in components, so these are ignored: ${ignored.join(", ")}. Style them with CSS, or give yours another name`;
  return [
    ...issues.map((issue) => (issue.file === text ? { ...issue, file } : issue)),
    ...(ignored.length > 0 ? [warningAt("markup-unsupported", file, 1, message)] : []),
  ];
}

function isReserved(name: string): boolean {
  return isHtmlName(name) || Object.hasOwn(componentDocs, name) || Object.hasOwn(globalRoles, name);
}
