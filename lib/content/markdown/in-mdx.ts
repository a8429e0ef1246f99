/** Other tools' syntax in `.mdx`: tabs and callouts work, comments and answers are hidden, and the rest gets a warning. */
import type { Root } from "mdast";
import { EXIT, visit } from "unist-util-visit";
import { isAnswerTitle } from "@/lib/contract/answer-title";
import { findDefinitions } from "../mdx/javascript";
import { distinctIssues, errorAt, type ContentIssue } from "../issues/issue";
import { mdxParser } from "../mdx/tree";
import { readBlocks } from "./blocks";
import { parseWithoutComments } from "./comments";
import type { Dialect } from "../schema/dialects";
import { hiddenFlag } from "./fences";
import { finishTree } from "./finish";
import { reportLeftovers } from "./leftovers";
import { remarkMarks } from "./marks";
import { childrenOf, withChildren, type Item } from "./nodes";
import { Reading, type Parser } from "./reading";
import { rules, rulesFor, type Rule } from "./rules";
import { replaceSiteElements } from "./site-elements";
import { reportUnshownText } from "./unshown-text";

const indented: Rule = {
  ...rules.indented,
  accepts: ({ fence = "", rest = "" }) =>
    fence === "???" || (fence.startsWith("=") && isAnswerTitle(rest)),
};
/** Most tools that read MDX have `:::`, so it needs no dialect. */
const colons: Rule = { ...rules.colons, needs: undefined };
const { slashes, spoiler } = rules;

/**
 * Returns the same tree unless the text has something to hide, a whole `:::` callout, another
 * tool's element or a nested import or export, so that plain MDX renders as MDX defines it.
 * @param tree the body as MDX reads it
 */
export function readOtherToolsInMdx(
  file: string,
  body: string,
  tree: Root,
  dialect?: Dialect,
): { tree: Root; issues: ContentIssue[] } {
  const reading = new Reading(file, body, "mdx", dialect, parserFor);
  const line = firstCandidate(tree);
  let result = tree;
  try {
    const read = line === undefined ? tree : readBlocks(reading.root(), reading);
    if (reading.hidesText || reading.hasCallout) result = finishTree(read, reading);
    else reading.issues = reading.issues.filter(({ code }) => code === "hidden-text");
  } catch {
    const message =
      "a comment or fold of another tool cannot be hidden here. Write {/* … */} or <Fold>";
    reading.issues.push(errorAt("hidden-text", file, line ?? 1, message));
  }
  reportUnshownText(tree, reading);
  reportLeftovers(result, reading);
  return {
    tree: replaceSiteElements(file, body, liftDefinitions(result)),
    issues: distinctIssues(reading.issues),
  };
}

/** Moves imports and exports out of callouts and elements, because the whole text may use them. */
function liftDefinitions(tree: Root): Root {
  const definitions: Item[] = [];
  visit(tree, "mdxjsEsm", (node) => void definitions.push(node));
  if (definitions.length === findDefinitions(tree).length) return tree;
  return withChildren(tree, [...definitions, ...listProse(tree)]) as Root;
}

/** Copies a node's children, without the imports and exports at any depth. */
function listProse(parent: Item): Item[] {
  return childrenOf(parent)
    .filter(({ type }) => type !== "mdxjsEsm")
    .map((node) => ("children" in node ? withChildren(node, listProse(node)) : node));
}

/** The line of the first text that may hide something. */
function firstCandidate(tree: Root): number | undefined {
  let line: number | undefined;
  visit(tree, (node) => {
    const mayHide =
      (node.type === "text" &&
        /%%|\|\|\S|>!|^(?:\?\?\?|:::|\/\/\/|===|!|\[!.{1,50}\]-)/m.test(node.value)) ||
      (node.type === "code" && hiddenFlag.test(`${node.lang} ${node.meta}`)) ||
      (node.type === "code" && /^(?:\{|ad-|spoiler$|comment$)/.test(node.lang ?? ""));
    if (!mayHide) return undefined;
    line = node.position?.start.line ?? 1;
    return EXIT;
  });
  return line;
}

function parserFor(reading: Reading): Parser {
  return (original, firstLine) => {
    const known = rulesFor(reading, { colons, slashes, indented, spoiler });
    const parser = mdxParser().use(remarkMarks, known);
    const parse = (text: string): Root => {
      try {
        return parser.parse(text) as Root;
      } catch {
        // A comment has taken only one tag of a pair, so the tags are put back.
        let restored = text;
        for (const { 0: tag, index } of original.matchAll(/<\/?[A-Za-z]\w*(?:"[^"]*"|[^<>"])*>/g))
          restored = restored.slice(0, index) + tag + restored.slice(index + tag.length);
        return parser.parse(restored) as Root;
      }
    };
    return parseWithoutComments(original, firstLine, parse, reading);
  };
}
