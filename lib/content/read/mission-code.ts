import type { Root, RootContent } from "mdast";
import type { TextBundle } from "@/lib/contract/text-bundle";
import { findDefinitions } from "../mdx/javascript";
import { hasCodeOrHtml, runCode, type ImportedFiles } from "../bundle/run-code";
import { distinctIssues, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { lineOf } from "../mdx/elements";
import { headingText } from "../mdx/tree";
import type { MdxDocument } from "../model/document";

export interface MissionCode extends ImportedFiles {
  readonly document: MdxDocument;
  /** Each section's bundle, by the line of its heading. The story's is at 0. */
  readonly bundles: ReadonlyMap<number, TextBundle | undefined>;
  readonly issues: readonly ContentIssue[];
}

/** Bundles each section by itself, so that the story's script has nothing of the debrief. */
export async function runMissionCode(
  files: ContentFiles,
  document: MdxDocument,
  examOnly: boolean | undefined,
): Promise<MissionCode> {
  const { file, tree, outline } = document;
  if (!hasCodeOrHtml(file, tree))
    return { document, bundles: new Map(), issues: [], inputs: [], published: [] };
  const starts = [0, ...outline.headings.map(({ line }) => line)];
  const results = await Promise.all(
    starts.map((start, index) => {
      const end = starts[index + 1] ?? Infinity;
      const own = tree.children.filter(
        (node) => node.type !== "mdxjsEsm" && lineOf(node) >= start && lineOf(node) < end,
      );
      const section: Root = { ...tree, children: [...findDefinitions(tree), ...own] };
      return runCode(files, file, section, { examOnly });
    }),
  );
  const children = results.flatMap((result) => result.tree?.children ?? []).map(demoteIfIncluded);
  const headings = outline.headings.map((heading) => {
    const node = children.find((child) => lineOf(child) === heading.line);
    const isComputed = node?.type === "heading" && node.children.some(({ data }) => data?.origin);
    return isComputed ? { ...heading, text: headingText(node) } : heading;
  });
  return {
    document: { ...document, tree: { ...tree, children }, outline: { ...outline, headings } },
    bundles: new Map(starts.map((start, index) => [start, results[index]?.tree?.data?.bundle])),
    issues: distinctIssues(results.flatMap(({ issues }) => issues)),
    inputs: results.flatMap(({ inputs }) => inputs),
    published: results.flatMap(({ published }) => published),
  };
}

/** Only the mission's own headings start sections. An included one becomes a bold line. */
function demoteIfIncluded(node: RootContent): RootContent {
  if (node.type !== "heading" || !node.data?.origin) return node;
  return { ...node, type: "paragraph", children: [{ type: "strong", children: node.children }] };
}
