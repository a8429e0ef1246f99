/**
 * The lint rule for style sheets, which oxlint does not read.
 *
 * Chromium keeps one list of targets for all rules that have `:has()` before their last part. When
 * anything changes inside an element that such a rule has tested, such as `body`, it restyles all
 * the targets on that list. One target without a name therefore restyles the whole page.
 */
import { transform, type Selector, type SelectorComponent } from "lightningcss";

export const wholePageAdvice: string =
  "A target without a name after :has() restyles the whole page whenever anything changes. " +
  "End the selector with a class or an attribute, or set an attribute from React in place of :has().";

/** Finds the lines of the rules that depend on `:has()` of another element, and don't name their target. */
export function findWholePageRules(css: string): number[] {
  const lines: number[] = [];
  const parents: Selector[][] = [];

  transform({
    filename: "sheet.module.css",
    code: Buffer.from(css),
    cssModules: true,
    visitor: {
      Rule: {
        style({ value }) {
          const selectors = value.selectors.map((selector) => nestIn(parents.at(-1), selector));
          parents.push(selectors);
          if (selectors.some(restylesWholePage)) lines.push(value.loc.line + 1);
        },
      },
      RuleExit: { style: () => void parents.pop() },
    },
  });

  return lines;
}

const nestIn = (selectors: Selector[] = [], selector: Selector): Selector =>
  selector.map((part) =>
    part.type === "nesting" ? { type: "pseudo-class", kind: "is", selectors } : part,
  );

const restylesWholePage = (selector: Selector): boolean =>
  dependsOnOthers(selector) && !namesTarget(selector);

/** Whether `:has()` is tested on another element than the target. */
function dependsOnOthers(selector: Selector): boolean {
  const { context, target } = splitAtTarget(selector);

  return (
    context.some(usesHas) ||
    target.some((part) => listArguments(part, "is", "where", "not").some(dependsOnOthers))
  );
}

const usesHas = (part: SelectorComponent): boolean =>
  listArguments(part, "has").length > 0 ||
  listArguments(part, "is", "where", "not").flat().some(usesHas);

/** Whether the target has to have a certain tag, class, id or attribute. */
function namesTarget(selector: Selector): boolean {
  return splitAtTarget(selector).target.some((part) => {
    const choices = listArguments(part, "is", "where");

    return choices.length > 0
      ? choices.every(namesTarget)
      : ["type", "class", "id", "attribute"].includes(part.type);
  });
}

function splitAtTarget(selector: Selector): { context: Selector; target: Selector } {
  const start = selector.findLastIndex(({ type }) => type === "combinator") + 1;

  return { context: selector.slice(0, start), target: selector.slice(start) };
}

/** The selectors in the parentheses of a pseudo-class with one of the names. `:global()` counts as `:is()`. */
function listArguments(part: SelectorComponent, ...names: string[]): Selector[] {
  if (part.type !== "pseudo-class") return [];
  if (part.kind === "global") return names.includes("is") ? [part.selector] : [];

  return names.includes(part.kind) && "selectors" in part ? (part.selectors as Selector[]) : [];
}
