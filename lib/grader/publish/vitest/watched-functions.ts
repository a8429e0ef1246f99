/** Makes the functions of a test file report their errors, which student code might catch. */
import ts from "typescript";
import { wrapExpression, lineBreaks, type Edit } from "../../compile/edits";
import { isAssertion } from "../assertion-syntax";
import { depthOf } from "../syntax";

/** These functions throw their first argument, or reject with it. */
const thrower = /\b(reject|abort|throw|mock(RejectedValue|Throw)(Once)?)$/;
const errorClass = /(Error|Exception)$/;

/** Marks the values that a test throws on purpose. */
export function markOnPurpose(node: ts.Node): Edit[] {
  const value = findThrown(node);
  if (!value || ts.isSpreadElement(value)) return [];
  return wrapExpression(
    [value.getStart(), value.end],
    // The depth orders wrappers at one offset. This one goes inside the `try` of `watchFunction`.
    depthOf(value) - 0.25,
    " __guards.markOnPurpose(",
  );
}

/** Returns the value that this node throws or rejects with, or the error that it creates. */
function findThrown(node: ts.Node): ts.Expression | undefined {
  if (ts.isThrowStatement(node)) return node.expression;
  if (ts.isNewExpression(node) && errorClass.test(node.expression.getText())) return node;
  const throws = ts.isCallExpression(node) && thrower.test(node.expression.getText());
  return throws ? node.arguments[0] : undefined;
}

/** Wraps a function's body in a `try`, if it asserts or has parameters for student code to fill. */
export function watchFunction(node: ts.Node): Edit[] {
  if (!ts.isFunctionLike(node) || ts.isConstructorDeclaration(node)) return [];
  const { body, parameters, asteriskToken } = node as ts.FunctionLikeDeclaration;
  if (!body || (parameters.length === 0 && !asserts(body))) return [];
  const patterns = asteriskToken ? [] : findMovablePatterns(parameters);
  const declarations = patterns.map(
    (pattern, index) => `var ${printInOneLine(pattern)}=__argument${index};`,
  );
  // `__asserts` is true as long as the function has an assertion ahead of it.
  const tryStart = `{let __asserts=${asserts(body)};try{${declarations.join("")}`;
  const tryEnd = "}catch(__error){throw __guards.noteEscape(__error,__asserts)}}";
  const renamed = patterns.map((pattern, index) => ({
    at: pattern.getStart(),
    end: pattern.end,
    text: `__argument${index}${lineBreaks(pattern.getText())}`,
  }));
  const start = body.getStart();
  if (!ts.isBlock(body)) {
    const [before, after] = wrapExpression(
      [start, body.end],
      depthOf(body) - 0.5,
      `${tryStart}return(`,
    );
    return [...renamed, before, { ...after, text: `)${tryEnd}` }];
  }
  const lastAssertionEnd = body.statements.findLast(asserts)?.end;
  const nests = { side: "close", depth: depthOf(body) } as const;
  return [
    ...renamed,
    { at: start, end: start + 1, text: tryStart },
    ...(lastAssertionEnd
      ? [{ at: lastAssertionEnd, end: lastAssertionEnd, text: ";__asserts=false;", nests }]
      : []),
    { at: body.end - 1, end: body.end, text: tryEnd },
  ];
}

/** Whether this code makes an assertion itself, and not only in a function that it declares. */
function asserts(node: ts.Node): boolean {
  if (ts.isFunctionLike(node)) return false;
  if (isAssertion(node)) return true;
  return node.forEachChild(asserts) ?? false;
}

/**
 * A parameter such as `{ key }` would throw before the body starts, so it moves into the `try`. It
 * must stay if a default value could use it, or could hold other edits.
 */
function findMovablePatterns(parameters: readonly ts.ParameterDeclaration[]): ts.BindingName[] {
  return parameters.flatMap(({ name }, index) => {
    const hasLaterDefault = parameters.slice(index + 1).some(({ initializer }) => initializer);
    return ts.isIdentifier(name) || hasLaterDefault || /[(.`]|=>/.test(withoutRest(name))
      ? []
      : [name];
  });
}

const withoutRest = (pattern: ts.Node): string => printInOneLine(pattern).replaceAll("...", "");

const printer = ts.createPrinter({ removeComments: true });

function printInOneLine(node: ts.Node): string {
  const text = printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());
  return text.replace(/[\r\n]+/g, " ");
}
