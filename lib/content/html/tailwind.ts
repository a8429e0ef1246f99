/** The build does not run Tailwind, so its rules and classes get a warning. */
import type { Root } from "mdast";
import { EXIT, visit } from "unist-util-visit";
import { warningAt, type ContentIssue } from "../issues/issue";
import { isJsx, placeOf, readProps } from "../mdx/elements";
import { readStyleElements } from "./hidden-elements";

export const tailwindAdvice =
  "Tailwind is not run here. Compile the style sheet with Tailwind's command line, and import the result";

/** Matches Tailwind's most common utility classes, such as `mt-4` and `text-red-500`. */
const tailwindClass =
  /^(?:(?:[mp][trblxy]?|gap|space-[xy]|grid-cols)-\d+|(?:text|bg|border)-[a-z]+-\d00|text-(?:xs|sm|lg|\d?xl)|rounded-(?:sm|md|lg|\d?xl|full)|items-center|justify-between|font-(?:semi)?bold|w-full)$/;

/** The line of the first rule in a style sheet that only Tailwind understands. */
export function findTailwindRule(css: string): number | undefined {
  const rule = /@(?:tailwind|apply)\s|@import\s+["']tailwindcss/;
  return css.split("\n").findIndex((line) => rule.test(line)) + 1 || undefined;
}

/** Reports the first of Tailwind's classes in a text that its style sheets lack. */
export function checkUtilityClasses(
  tree: Root,
  textFile: string,
  imported: string,
): ContentIssue[] {
  const css = imported + readStyleElements(tree);
  const issues: ContentIssue[] = [];
  visit(tree, (node) => {
    if (!isJsx(node)) return undefined;
    const classes = node.data?.markup?.classes ?? String(readProps(node).className).split(/\s+/);
    const name = classes.find((each) => tailwindClass.test(each) && !css.includes(`.${each}`));
    if (!name) return undefined;
    const { file, line } = placeOf(node, textFile);
    const message = `no imported style sheet has the class "${name}". ${tailwindAdvice}`;
    issues.push(warningAt("markup-unsupported", file, line, message));
    return EXIT;
  });
  return issues;
}
