/**
 * The lint rule for style sheets, which oxlint does not read.
 *
 * Chromium keeps one list of targets for all rules that have `:has()` before their last part. When
 * anything changes inside an element that such a rule has tested, such as `body`, it restyles all
 * the targets on that list. One target without a name therefore restyles the whole page.
 */

export interface Finding {
  readonly line: number;
  readonly selector: string;
}

export const wholePageAdvice: string =
  "A target without a name after :has() restyles the whole page whenever anything changes. " +
  "End the selector with a class or an attribute, or set an attribute from React in place of :has().";

/** Finds the selectors that depend on `:has()` of another element, and don't name their target. */
export function findWholePageSelectors(css: string): Finding[] {
  const code = css.replace(/\/\*[^]*?\*\/|"[^"\n]*"/g, (text) =>
    text.startsWith('"') ? text.replace(/[^"\w-]/g, "_") : text.replace(/[^\n]/g, " "),
  );
  const findings: Finding[] = [];
  /** The selector lists of the open blocks. An at-rule repeats the list of the block around it. */
  const parents: string[] = [];

  for (const { 1: space = "", 2: text = "", 3: end, index } of code.matchAll(
    /(\s*)([^{};]*)([{};]|$)/g,
  )) {
    const parent = parents.at(-1) ?? "";
    if (end === "}") parents.pop();
    if (end !== "{") continue;
    if (text.startsWith("@")) {
      parents.push(parent);
      continue;
    }

    const selectors = splitList(text).map((selector) => nestIn(parent, selector));
    parents.push(selectors.join(", "));
    for (const selector of selectors.filter(restylesWholePage))
      findings.push({ line: code.slice(0, index + space.length).split("\n").length, selector });
  }

  return findings;
}

function nestIn(parent: string, selector: string): string {
  if (!parent) return selector;
  const explicit = selector.includes("&") ? selector : `& ${selector}`;

  return explicit.replaceAll("&", () => `:is(${parent})`);
}

const restylesWholePage = (selector: string): boolean =>
  dependsOnOthers(selector) && !namesTarget(selector);

/** Whether `:has()` is tested on another element than the target. */
function dependsOnOthers(selector: string): boolean {
  const parts = splitParts(selector);
  const target = parts.pop() ?? "";

  return (
    parts.some((part) => part.includes(":has(")) ||
    listArguments(target, /:(is|where|global|not)$/).some((list) => list.some(dependsOnOthers))
  );
}

/** Whether the target has to have a certain tag, class, id or attribute. */
function namesTarget(selector: string): boolean {
  const target = splitParts(selector).at(-1) ?? "";

  return (
    /^[a-z]|[.#[]/i.test(maskBrackets(target)) ||
    listArguments(target, /:(is|where|global)$/).some((list) => list.every(namesTarget))
  );
}

/** The selector lists in the parentheses of those pseudo-classes of a part whose names match. */
function listArguments(part: string, names: RegExp): string[][] {
  return [...maskBrackets(part).matchAll(/\(_*\)/g)]
    .filter(({ index }) => names.test(part.slice(0, index)))
    .map(({ 0: masked, index }) => splitList(part.slice(index + 1, index + masked.length - 1)));
}

const splitList = (list: string): string[] => listPieces(list, /[^,]+/g);
const splitParts = (selector: string): string[] => listPieces(selector, /[^\s>+~]+/g);

/** The matches of a pattern that cannot see into brackets. */
function listPieces(text: string, piece: RegExp): string[] {
  return [...maskBrackets(text).matchAll(piece)].map(({ 0: masked, index }) =>
    text
      .slice(index, index + masked.length)
      .trim()
      .replace(/\s+/g, " "),
  );
}

/** Replaces each character inside parentheses or square brackets with an underscore. */
function maskBrackets(text: string): string {
  let depth = 0;

  return text.replace(/[^]/g, (character) => {
    if (")]".includes(character)) depth--;
    const masked = depth > 0 ? "_" : character;
    if ("([".includes(character)) depth++;

    return masked;
  });
}
