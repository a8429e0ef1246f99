/** Formulas in short texts that are not Markdown: YAML fields, and components' properties. */
import { distinctIssues, warningAt, type ContentIssue } from "../issues/issue";
import { shortenText } from "../issues/shorten";
import { formulaAt, type FormulaSpan } from "../formulas/delimiters";
import { plainFormula } from "../formulas/plain-text";

/** Finds the first formula in a short text. */
export function findFormula(text: string): (FormulaSpan & { start: number }) | undefined {
  // These matches skip inline code and escaped dollars.
  for (const { index } of text.matchAll(/`[^`]+`|\\[^]|\$/g)) {
    const span = formulaAt(text, index);
    if (span) return { ...span, start: index };
  }
  return undefined;
}

/** Warns about the first formula in a short text. */
export function checkNotTypeset(text: string, file: string, line: () => number): ContentIssue[] {
  const formula = findFormula(text);
  if (!formula) return [];
  const { start, end, delimiter } = formula;
  const plain = plainFormula(text.slice(start + delimiter, end - delimiter));
  const message = `"${shortenText(text.slice(start, end))}" is shown as source, because formulas are not typeset here. Write it as plain text, such as "${shortenText(plain)}"`;
  return [warningAt("formula-invalid", file, line(), message)];
}

/** Warns about formulas in all the texts of a parsed YAML file. */
export function checkYamlFormulas(
  data: unknown,
  file: string,
  lineOf: (path: readonly PropertyKey[]) => number,
): ContentIssue[] {
  const check = (value: unknown, path: readonly PropertyKey[]): ContentIssue[] => {
    if (typeof value === "string") return checkNotTypeset(value, file, () => lineOf(path));
    if (Array.isArray(value)) return value.flatMap((item, index) => check(item, [...path, index]));
    return Object.entries(value ?? {}).flatMap(([key, item]) => check(item, [...path, key]));
  };
  return distinctIssues(check(data, []));
}
