import ts from "typescript";
import { lineOf, nodesOf } from "./nodes";

/** The position of the text among the arguments of the test API's methods. */
const textArgument: Record<string, number> = { expect: 1, fail: 0, group: 1, test: 1 };
const textField = /^(title|summary|built|caption|text|task|hint|done)$/;

/** The node's text, if it is a call to the test API or a field of lab.ts that has one. */
function textIn(node: ts.Node, file: string): ts.Node | undefined {
  if (ts.isPropertyAssignment(node) && file === "lab.ts" && ts.isIdentifier(node.name))
    return textField.test(node.name.text) ? node.initializer : undefined;
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
  const { expression: object, name } = node.expression;
  const isApi = ts.isIdentifier(object) && ["t", "lab"].includes(object.text);
  return isApi ? node.arguments[textArgument[name.text] ?? -1] : undefined;
}

const isOneLanguage = (text: ts.Node) =>
  ts.isStringLiteralLike(text) ||
  ts.isTemplateExpression(text) ||
  (ts.isObjectLiteralExpression(text) && text.properties.length < 2);

/** A failure message may be only code, but a title needs Chinese words. */
const isEnglishTitle = (owner: string, text: string) =>
  !/^t\b/.test(owner) && /zh: "[^"\\\p{Script=Han}]*"/u.test(text);

/** Lists the lines with a title or a failure message in only one language. */
export function findUntranslatedLines(file: string, code: string): number[] {
  if (!/defineLab|\b(t|lab)\s*\.(expect|fail|group|test)\b/.test(code)) return [];

  return nodesOf(code).flatMap((node) => {
    const text = textIn(node, file);
    if (!text) return [];

    return isOneLanguage(text) || isEnglishTitle(node.getText(), text.getText())
      ? [lineOf(text)]
      : [];
  });
}
