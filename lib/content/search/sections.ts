import type { Code, Nodes, Root } from "mdast";
import { removeChineseWraps } from "@/lib/i18n/line-wraps";
import { memoizePerObject } from "../files/reuse";
import { plainFormula } from "../formulas/plain-text";
import { isFormula } from "../formulas/syntax";
import { isMermaid } from "../mermaid/block";
import { isElement, propertyOf } from "../mdx/elements";
import { exerciseParts } from "../mdx/exercise-parts";
import { parseTranscript } from "../mdx/transcript";
import { idOfHeading } from "../mdx/heading-ids";
import { headingText } from "../mdx/tree";

/** A heading and the plain text below it, up to the next heading. The first one has no heading. */
export interface PlainSection {
  readonly id: string | null;
  readonly title: string;
  readonly text: string;
  /** Its inline code, command output and quotations. */
  readonly literals: readonly string[];
  /** Ids of the glossary terms that it marks with `<Term>`. */
  readonly terms: readonly string[];
}

/** @param depth deeper headings stay part of the text */
export function plainSections(tree: Root, depth = 6): PlainSection[] {
  let current = {
    id: null as string | null,
    title: "",
    text: "",
    terms: [] as string[],
    literals: [] as string[],
  };
  const sections = [current];

  const begin = (id: string | null, title: string): void => {
    current = { id, title, text: "", terms: [], literals: [] };
    sections.push(current);
  };

  const add = (node: Nodes): void => {
    if (node.data?.isUnshown) return;
    if (node.type === "heading" && node.depth <= depth)
      return begin(idOfHeading(node), headingText(node));

    // An excerpt must not show what its author has folded away as a possible answer.
    if (node.data?.isAnswer) return;
    // A fold is a section like a ### heading's. The text after it belongs to the section around it.
    if (isElement(node, "Fold") && depth >= 3) {
      const around = current;
      begin(propertyOf(node, "id") ?? null, propertyOf(node, "title")?.replaceAll("`", "") ?? "");
      node.children.forEach(add);
      current = around;
      return;
    }
    // A reader sees only the reply to their own answer.
    if (isElement(node, "Choice", "Reply")) return;
    // An excerpt must not give an exercise's answer away.
    if (isElement(node, "Exercise")) return exerciseParts(node).task.forEach(add);
    // A diagram's labels make no sense as running text.
    if (node.type === "mdxJsxFlowElement" && ["Diagram", "Scene"].includes(node.name ?? "")) return;
    if (isMermaid(node)) return;

    if (isFormula(node)) current.text += plainFormula(node.value);
    if (node.type === "mdxJsxTextElement" && node.name === "Term") {
      current.terms.push(
        ...node.attributes.flatMap(({ value }) => (typeof value === "string" ? value : [])),
      );
    }
    if (isTranscript(node)) current.text += messagesIn(node.value).join(" ");
    else if (node.type === "text" || node.type === "inlineCode" || node.type === "code")
      current.text += node.value;
    current.literals.push(...literalsIn(node));

    if ("children" in node) node.children.forEach(add);
    if (["paragraph", "code", "math", "tableCell", "heading"].includes(node.type))
      current.text += " ";
  };

  add(tree);
  return sections.map((each) => ({
    ...each,
    text: removeChineseWraps(each.text).replace(/\s+/g, " ").trim(),
  }));
}

/** The glossary and the index both need a lesson's sections. */
export const sectionsOfLesson = memoizePerObject((tree: Root) => plainSections(tree));

function isTranscript(node: Nodes): node is Code & { lang: "console" } {
  return node.type === "code" && node.lang === "console";
}

/** Readers search for the messages in an output, not for its names, ages and numbers. */
function messagesIn(transcript: string): string[] {
  return parseTranscript(transcript)
    .flatMap(({ output }) => output.split(/\n|\s{2,}/))
    .filter((cell) => /[a-z]+ [a-z]+ [a-z]+/.test(cell));
}

function literalsIn(node: Nodes): string[] {
  if (node.type === "text") return node.value.match(/["“][^"“”]+["”]/g) ?? [];
  if (isTranscript(node)) return messagesIn(node.value);
  const isOutput = node.type === "code" && node.lang === "text";
  return isOutput || node.type === "inlineCode" ? [node.value] : [];
}
