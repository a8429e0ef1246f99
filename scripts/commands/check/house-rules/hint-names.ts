/** A student copies a hint's listing into the starter, where the reference's private helpers do not exist. */
import ts from "typescript";
import * as api from "@reconcile/api";
import type { SourceFiles } from "@/lib/contract/report";
import { nodesOf } from "./nodes";

const listing = /^```ts.*\n([^]*?)^```/gm;

/** The members that the code declares, as `this.name`, and its functions and variables. */
function declaredBy(nodes: readonly ts.Node[]): string[] {
  return nodes.flatMap((node) => {
    if (ts.isPropertyDeclaration(node) || ts.isAccessor(node) || ts.isMethodDeclaration(node))
      return `this.${node.name.getText()}`;
    const isVariable =
      ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isBindingElement(node);
    return isVariable || ts.isFunctionDeclaration(node) ? (node.name?.getText() ?? []) : [];
  });
}

/** The members of `this` that the code uses, and the functions that it calls. */
function usedBy(nodes: readonly ts.Node[]): string[] {
  return nodes.flatMap((node) => {
    if (ts.isPropertyAccessExpression(node) && node.expression.kind === ts.SyntaxKind.ThisKeyword)
      return node.getText();
    if (ts.isVariableDeclaration(node) && node.initializer?.kind === ts.SyntaxKind.ThisKeyword) {
      return node.name
        .getText()
        .match(/\w+/g)!
        .map((name) => `this.${name}`);
    }
    return ts.isCallExpression(node) && ts.isIdentifier(node.expression)
      ? node.expression.text
      : [];
  });
}

/** Lists the names that the hints' listings use, and that neither they nor the starter introduce. */
export function findUnknownNames(hints: string, starter: SourceFiles): string[] {
  const given = declaredBy(Object.values(starter).flatMap(nodesOf));
  const listings = [...hints.matchAll(listing)].map(([, code]) => code);
  // A listing holds statements or the members of a class, so it is parsed as both.
  const nodes = listings.flatMap((code) => nodesOf(`export {};\n${code}`));
  const members = declaredBy(listings.flatMap((code) => nodesOf(`class Hint { ${code} }`)));
  // Among statements, the head of a method looks like a call.
  const heads = members.map((name) => name.replace("this.", ""));
  const known = new Set([
    ...given,
    ...declaredBy(nodes),
    ...members,
    ...heads,
    ...Object.keys(api),
  ]);

  const inlineCode = hints.replace(listing, "").match(/`[^`\n]+`/g) ?? [];
  const mentioned = new Set(inlineCode.join().match(/\w+/g));
  const unknown = usedBy(nodes).filter(
    (name) =>
      !known.has(name) && !(name in globalThis) && !mentioned.has(name.replace(/^this\.#?/, "")),
  );

  return [...new Set(unknown)];
}
