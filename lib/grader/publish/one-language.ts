import ts from "typescript";
import type { OmittedRange } from "../../contract/test-sources";
import type { Text } from "../../contract/text";

type Language = keyof Text;

/**
 * Finds what to cut from a test file so that its texts are in one language. For English:
 *
 * | Written | Left |
 * |---|---|
 * | `{ en: "a", zh: "甲" }` | `"a"` |
 * | `text.en` | `text` |
 * | `["a", "甲", 1]`, `check("a", "甲")` | `["a", 1]`, `check("a")` |
 * | `[en, zh, count]`, `(en: string, zh: string)` | `[en, count]`, `(en: string)` |
 *
 * The result only removes characters, so each remaining one keeps its line number.
 */
export function cutsFor(source: ts.SourceFile, language: Language): OmittedRange[] {
  const cuts: OmittedRange[] = [];
  const other = language === "en" ? "zh" : "en";
  // In a course with one language, a Chinese string after an English one is a title after its id, or data.
  const isBilingual = /\ben\b/.test(source.text) && /\bzh\b/.test(source.text);
  const startOf = (node: ts.Node): number => node.getStart(source);

  /** Cuts one of two neighbors in a list, and the separator between them. */
  function keepOne(first: ts.Node, second: ts.Node, kept: ts.Node): void {
    cuts.push(kept === first ? [first.end, second.end] : [startOf(first), startOf(second)]);
  }

  function cutFromObject(object: ts.ObjectLiteralExpression): void {
    const { properties } = object;
    const [kept, dropped] = [language, other].map((name) =>
      properties.find((property) => nameOf(property) === name),
    );
    if (!kept || !dropped) return;
    const value = ts.isPropertyAssignment(kept) ? kept.initializer : kept;
    if (properties.length === 2 && canReplace(object, value)) {
      const { parent } = object;
      const isArrowBody = ts.isParenthesizedExpression(parent) && ts.isArrowFunction(parent.parent);
      const whole = isArrowBody ? parent : object;
      cuts.push([startOf(whole), startOf(value)], [value.end, whole.end]);
      return;
    }
    const index = properties.indexOf(dropped);
    const before = properties[index - 1];
    const after = properties[index + 1];
    if (before) keepOne(before, dropped, before);
    else if (after) keepOne(dropped, after, after);
  }

  function visit(node: ts.Node): void {
    if (ts.isObjectLiteralExpression(node)) cutFromObject(node);
    if (ts.isPropertyAccessExpression(node) && ["en", "zh"].includes(node.name.text))
      cuts.push([node.expression.end, node.end]);
    if (languageOfVariable(node) === other) cuts.push([node.pos, node.end]);
    const items = listItems(node);
    const mayHaveTexts = isBilingual && !isMethodCall(node);
    for (const [index, second] of items.entries()) {
      const first = items[index - 1];
      if (first && (nameOf(second) === "zh" || (mayHaveTexts && isText(first, second, source))))
        keepOne(first, second, language === "en" ? first : second);
    }
    node.forEachChild(visit);
  }
  visit(source);
  return cuts.sort(([a], [b]) => a - b);
}

/** Whether a value can take an object's place without parentheses. */
function canReplace({ parent }: ts.ObjectLiteralExpression, value: ts.Node): boolean {
  if (ts.isSpreadAssignment(parent)) return false;
  const hasOperator = ts.isConditionalExpression(value) || ts.isBinaryExpression(value);
  return !(hasOperator && ts.isBinaryExpression(parent));
}

function nameOf(node: ts.Node): string | undefined {
  const name = ts.isIdentifier(node) ? node : (node as ts.NamedDeclaration).name;
  return name && (ts.isIdentifier(name) || ts.isStringLiteral(name)) ? name.text : undefined;
}

/** The language of a statement that declares `en` or `zh`, or one of a pair such as `note` and `noteZh`. */
function languageOfVariable(node: ts.Node): Language | undefined {
  const name = findDeclaredName(node);
  if (name === undefined) return undefined;
  if (name === "zh" || name.endsWith("Zh")) return "zh";
  const hasTwin = node.parent.forEachChild((sibling) => findDeclaredName(sibling) === `${name}Zh`);
  return name === "en" || hasTwin ? "en" : undefined;
}

/** The name in a statement that declares one variable. */
function findDeclaredName(node: ts.Node): string | undefined {
  const [only, ...more] = ts.isVariableStatement(node) ? node.declarationList.declarations : [];
  return only && more.length === 0 ? nameOf(only) : undefined;
}

/** The items of a node that can have a text's two languages next to each other. */
function listItems(node: ts.Node): readonly ts.Node[] {
  if (isData(node)) return [];
  if (ts.isCallExpression(node) || ts.isNewExpression(node)) return node.arguments ?? [];
  if (ts.isFunctionLike(node)) return node.parameters;
  if (ts.isTypeLiteralNode(node) || ts.isInterfaceDeclaration(node)) return node.members;
  const hasElements =
    ts.isArrayLiteralExpression(node) ||
    ts.isArrayBindingPattern(node) ||
    ts.isObjectBindingPattern(node) ||
    ts.isTupleTypeNode(node);
  return hasElements ? node.elements : [];
}

/** Whether a list is a test's input, such as sample reports in several languages, or a computation inside a text. */
function isData(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) return ts.isTemplateSpan(node.parent);
  if (!ts.isArrayLiteralExpression(node)) return false;
  return ts.isVariableDeclaration(node.parent) && ts.isIdentifier(node.parent.name);
}

/** Only a lab's own helper functions take a text as two strings. Methods belong to the test API or to the student's code. */
function isMethodCall(node: ts.Node): boolean {
  return ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression);
}

/** Whether two neighbors are a text in English and in Chinese. */
function isText(first: ts.Node, second: ts.Node, source: ts.SourceFile): boolean {
  const isString = (node: ts.Node): boolean =>
    ts.isStringLiteralLike(node) || ts.isTemplateExpression(node);
  const isChinese = (node: ts.Node): boolean => /\p{Script=Han}/u.test(node.getText(source));
  return isString(first) && isString(second) && !isChinese(first) && isChinese(second);
}
