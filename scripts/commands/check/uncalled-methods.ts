import ts from "typescript";

/** Inline code that is only a chain of names, such as `counts.affinity.isEmpty`. */
const memberAccess = /`[a-z][\w.?]*\.(\w+)`/g;
const valueType = /^(Promise<)?(boolean|number)>?$/;

/** By a member's name, whether it is a method that returns a boolean or a number. */
export type Members = ReadonlyMap<string, boolean>;

/**
 * Finds the methods that a text writes as if they were properties. Only methods that return a
 * boolean or a number count, because a reader takes their names for values. In a student's
 * condition, such a name is always truthy, and often causes no type error.
 *
 * @param declarations the members of the lab's starter, and then those of the API
 */
export function findUncalledMethods(text: string, declarations: readonly Members[]): string[] {
  return [...text.matchAll(memberAccess)]
    .filter(([, name = ""]) => declarations.find((members) => members.has(name))?.get(name))
    .map(([code]) => code);
}

/** A name does not count if it also has another meaning, because the text may refer to that. */
export function readMembers(code: string): Members {
  const methods = new Map<string, boolean>();
  const properties = new Map<string, boolean>();
  const visit = (node: ts.Node): void => {
    if (ts.isMethodDeclaration(node) || ts.isMethodSignature(node)) {
      const name = node.name.getText();
      const returnsValue = valueType.test(node.type?.getText() ?? "");
      methods.set(name, returnsValue && methods.get(name) !== false);
    }
    if (ts.isPropertyDeclaration(node) || ts.isPropertySignature(node) || ts.isAccessor(node))
      properties.set(node.name.getText(), false);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile("members.ts", code, ts.ScriptTarget.ES2022, true));
  return new Map([...methods, ...properties]);
}
