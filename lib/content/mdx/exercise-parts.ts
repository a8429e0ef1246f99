import type { Code, Nodes, Root, RootContent } from "mdast";
import { visit } from "unist-util-visit";
import type { MistakePattern } from "@/lib/contract/exercise";
import { parseCodeMeta } from "../schema/code";
import { isElement, createPart, propertyOf, separateChildren, type JsxElement } from "./elements";

/** The titles of an exercise's three code blocks. */
export const exerciseBlocks = ["starter", "checks", "answer"] as const;

/** The contents of an `<Exercise>`. A block that is missing is undefined. */
export interface ExerciseParts extends Record<(typeof exerciseBlocks)[number], Code | undefined> {
  readonly element: JsxElement;
  readonly id: string;
  readonly task: readonly RootContent[];
  readonly mistakes: readonly (MistakePattern & { readonly element: JsxElement })[];
}

export function exercisesIn(tree: Root): ExerciseParts[] {
  const found: ExerciseParts[] = [];
  visit(tree, (node) => {
    if (isElement(node, "Exercise")) found.push(exerciseParts(node));
  });
  return found;
}

export function exerciseParts(element: JsxElement): ExerciseParts {
  const children = separateChildren(element, "Mistake");
  const [starter, checks, answer] = exerciseBlocks.map((title) =>
    children.find(
      (node): node is Code =>
        node.type === "code" && parseCodeMeta(node.meta ?? "")?.title === title,
    ),
  );
  const mistakes = children.filter((node) => isElement(node, "Mistake"));
  const others = new Set<Nodes | undefined>([starter, checks, answer, ...mistakes]);
  return {
    element,
    id: propertyOf(element, "id") ?? "",
    task: children.filter((node) => !others.has(node)),
    starter,
    checks,
    answer,
    mistakes: mistakes.map((mistake) => ({
      element: mistake,
      got: propertyOf(mistake, "got"),
      code: propertyOf(mistake, "code"),
    })),
  };
}

/** Remark plugin: gives each `<Exercise>` its code as properties, and its texts in the parts that lib/ui/exercise expects. */
export function arrangeExercises() {
  return (tree: Root): void => {
    for (const parts of exercisesIn(tree)) {
      const { element, task, answer, mistakes } = parts;
      for (const name of exerciseBlocks)
        element.attributes.push({ type: "mdxJsxAttribute", name, value: parts[name]?.value ?? "" });
      (element.children as Nodes[]) = [
        createPart("task", task),
        createPart("answer", answer ? [{ ...answer, meta: null }] : []),
        ...mistakes.map((one) => ({ ...one.element, type: "mdxJsxFlowElement" }) as Nodes),
      ];
    }
  };
}
