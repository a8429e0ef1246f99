import ts from "typescript";

/**
 * Returns the distinct messages of the exceptions that a source creates, with `$1`, `$2`, … for
 * interpolated values. It follows constants and the arguments of helper functions.
 */
export function messageTexts(source: string): string[] {
  if (!/throw|Error/.test(source)) return [];
  const nodes: ts.Node[] = [];
  const collect = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(collect);
  };
  collect(ts.createSourceFile("file.ts", source, ts.ScriptTarget.Latest, true));

  const texts = new Set<string>();
  const seen = new Set<ts.Node>();
  const follow = (node: ts.Node | undefined): void => {
    if (node === undefined || seen.has(node)) return;
    seen.add(node);
    if (ts.isStringLiteralLike(node)) {
      texts.add(node.text);
    } else if (ts.isTemplateExpression(node)) {
      texts.add(
        node.head.text +
          node.templateSpans.map(({ literal }, index) => `$${index + 1}${literal.text}`).join(""),
      );
    }
    (ts.isIdentifier(node) ? valuesOf(node, nodes) : partsOf(node)).forEach(follow);
  };
  for (const node of nodes) if (makesException(node)) node.arguments?.forEach(follow);
  return [...texts].filter(isMessage);
}

/**
 * Skips codes such as `NOT_FOUND`, fragments such as ` for $1`, and the marker of unwritten code,
 * which `inChinese` translates.
 */
const isMessage = (text: string) =>
  /[a-z]{2}/.test(text) && text.indexOf(" ") > 0 && !text.startsWith("not written yet: ");

function makesException(node: ts.Node): node is ts.NewExpression | ts.CallExpression {
  const isError = (name: ts.Node) => /(?:Error|Exception)$/.test(name.getText());
  if (ts.isNewExpression(node)) return isError(node.expression);
  if (!ts.isCallExpression(node)) return false;
  if (node.expression.kind !== ts.SyntaxKind.SuperKeyword) return ts.isThrowStatement(node.parent);
  return ts.findAncestor(node, ts.isClassLike)?.heritageClauses?.some(isError) ?? false;
}

/** The expressions whose text can become part of this expression's text. */
function partsOf(node: ts.Node): readonly ts.Node[] {
  if (ts.isTemplateExpression(node)) return node.templateSpans.map((span) => span.expression);
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse];
  if (ts.isBinaryExpression(node)) return [node.left, node.right];
  if (ts.isParenthesizedExpression(node) || ts.isElementAccessExpression(node))
    return [node.expression];
  if (ts.isObjectLiteralExpression(node))
    return node.properties.filter(ts.isPropertyAssignment).map((each) => each.initializer);
  return [];
}

/**
 * The possible values of a name in its file: a variable's initializer, or a parameter's arguments.
 */
function valuesOf(name: ts.Identifier, nodes: readonly ts.Node[]): (ts.Node | undefined)[] {
  const scopeOf = (node: ts.Node) =>
    ts.isParameter(node) ? node.parent : node.parent.parent.parent;
  const declaration = nodes
    .filter((node) => ts.isVariableDeclaration(node) || ts.isParameter(node))
    .findLast(
      (node) =>
        node.name.getText() === name.text &&
        scopeOf(node).pos <= name.pos &&
        name.end <= scopeOf(node).end,
    );
  if (declaration === undefined || !ts.isParameter(declaration)) return [declaration?.initializer];
  const helper = ts.getNameOfDeclaration(declaration.parent)?.getText();
  const index = declaration.parent.parameters.indexOf(declaration);
  return nodes
    .filter(ts.isCallExpression)
    .filter((call) => call.expression.getText().replace(/^this\./, "") === helper)
    .map((call) => call.arguments[index]);
}
