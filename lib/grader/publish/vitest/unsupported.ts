/** Finds what a Vitest lab cannot run. Each problem starts with its file and line. */
import { isBuiltin } from "node:module";
import ts from "typescript";
import type { LabFile } from "../../../contract/lab";
import { findAliased } from "../../../contract/path-aliases";
import {
  assertModule,
  frameworkModules,
  frameworkNames,
  viMethods,
} from "../../harness/vitest/names";
import { isInTypeImport, isSpecifier, locate } from "../syntax";

const reasons = {
  only: "would leave out the other tests. Remove it.",
  mock: "mocks a module, which a lab cannot do. Pass the dependency as an argument.",
  snapshot: "needs snapshots, which a lab does not have. Use toEqual.",
  dom: "needs the DOM, which a lab does not have.",
  node: "is part of Node, which a lab does not have.",
  package: "is not a file of this lab, and a lab cannot import packages.",
  commonJs: "is CommonJS, and students' files must be ES modules.",
  done: "is a callback in Jest, but Vitest would not wait for it. Return a promise.",
  topLevel: "cannot be outside a function in a lab. Move it into beforeAll.",
  other: 'is not supported in a lab. See "Vitest labs" in docs/lab-reference.md.',
};

type Reason = keyof typeof reasons;
/** A pattern for a dotted name, such as `vi.mock`, and the reason why a lab refuses it. */
type Rule = readonly [RegExp, Reason];

const anyFileRules: readonly Rule[] = [
  [/^(document|window|navigator|(local|session)Storage|DOMParser|HTML\w*Element)\b/, "dom"],
  [/^(Buffer|__dirname|__filename)\b/, "node"],
];

const studentRules: readonly Rule[] = [
  ...anyFileRules,
  [/^(require|module|exports)\b/, "commonJs"],
  [/^(process|global)\b/, "node"],
];

const testRules: readonly Rule[] = [
  ...anyFileRules,
  [/^process\b(?!\.env\b)/, "node"],
  [/^(fit|fdescribe)\b|^x?(it|test|describe|suite)\..*\bonly\b/, "only"],
  [/^x?(it|test|describe|suite)\..*\b(fails|failing|extend|shuffle)\b/, "other"],
  [/^(vi|jest)\.((do|un|doUn)?[mM]ock|hoisted|(import|require)\w+|\w+Modules?)$/, "mock"],
  [new RegExp(`^(vi|jest)\\.(?!(${viMethods.join("|")})\\b)`), "other"],
  [/^expect\.(poll|[gs]etState|add\w+)|^(expectTypeOf|assertType|onTestF\w+)\b/, "other"],
];

const describeProblem = (node: ts.Node, name: string, reason: Reason): string =>
  `${locate(node)}: \`${name}\` ${reasons[reason]}${reason === "commonJs" ? showEsModule(node) : ""}`;

/** Statements of CommonJS, and how an ES module writes them. */
const conversions: readonly (readonly [RegExp, string])[] = [
  [/^module\.exports = (\{[\w$, ]*\})$/, "export $1"],
  [/^(?:module\.)?exports\.([\w$]+) = \1$/, "export { $1 }"],
  [/^(?:module\.)?exports\.([\w$]+) = .*/, "export const $1 = …"],
  [/^module\.exports = ([\w$]+)$/, "export default $1"],
  [/^(?:const|let|var) (\{[\w$, ]*\}|[\w$]+) = require\((.*?)\)$/, "import $1 from $2"],
];

function showEsModule(node: ts.Node): string {
  const statement = ts.findAncestor(node, ts.isStatement)?.getText() ?? "";
  const text = statement.replace(/\s+/g, " ").replace(/;$/, "");
  const [pattern, replacement] = conversions.find(([each]) => each.test(text)) ?? [];
  if (!pattern || !replacement)
    return " Write `export` before each declaration that other files need, and `import` in place of `require`.";
  const change = text.replace(pattern, replacement);
  const inTests = change.startsWith("export default") ? " Tests must then `import` it too." : "";
  return ` Replace this statement with \`${change};\`.${inTests}`;
}

/** Describes an import that leads to no file of the lab. */
export function describeImport(specifier: ts.StringLiteralLike): string {
  const { text } = specifier;
  const isDom = /^(@testing-library\/|(jsdom|happy-dom|react-dom)\b)/.test(text);
  return describeProblem(specifier, text, isBuiltin(text) ? "node" : isDom ? "dom" : "package");
}

export function findUnsupportedInStudentFile(
  nodes: readonly ts.Node[],
  files: readonly LabFile[],
): string[] {
  const imports = nodes.filter(isSpecifier).filter((node) => !isInTypeImport(node));
  const foreign = imports.filter(
    ({ text }) =>
      !/^\.|^@reconcile\/api$/.test(text) && !assertModule.test(text) && !findAliased(files, text),
  );
  return [...foreign.map(describeImport), ...checkNames(nodes, studentRules)];
}

export function findUnsupportedInTestFile(nodes: readonly ts.Node[]): string[] {
  const problems = checkNames(nodes, testRules);
  const namespaces = nodes.filter(ts.isNamespaceImport).map(({ name }) => name.text);
  const vitestImports = nodes
    .filter(ts.isImportSpecifier)
    .filter((node) => readModuleName(node) === "vitest");
  const fromVitest = vitestImports.map(({ name }) => name.text);
  for (const node of nodes) {
    if (
      ts.isPropertyAssignment(node) &&
      /^(shouldAdvanceTime|advanceTimers): *true$/.test(node.getText())
    )
      problems.push(describeProblem(node, node.name.getText(), "other"));
    if (ts.isPropertyAccessExpression(node) && /^to(Match|Throw)\w*Snapshot$/.test(node.name.text))
      problems.push(describeProblem(node.name, node.name.text, "snapshot"));
    if (ts.isAwaitExpression(node) && !ts.findAncestor(node, ts.isFunctionLike))
      problems.push(describeProblem(node, "await", "topLevel"));
    if (!ts.isCallExpression(node)) continue;
    const callee = node.expression.getText();
    const first = node.arguments[0];
    if (/^(vi|jest)\.spyOn$/.test(callee) && namespaces.includes(first?.getText() ?? ""))
      problems.push(describeProblem(node, callee, "mock"));
    if (/^(require|import)$/.test(callee) && !(first && ts.isStringLiteralLike(first)))
      problems.push(describeProblem(node, `${callee}(<a computed name>)`, "other"));
    const body = node.arguments.find(
      (each) => ts.isArrowFunction(each) || ts.isFunctionExpression(each),
    );
    if (fromVitest.includes(callee) && body?.parameters[0]?.name.getText() === "done")
      problems.push(describeProblem(node, "done", "done"));
  }
  return problems;
}

function readModuleName({ parent }: ts.ImportSpecifier): string {
  return (parent.parent.parent.moduleSpecifier as ts.StringLiteral).text;
}

/** Checks each use of a global, or of a name from the framework, with the properties after it. */
function checkNames(nodes: readonly ts.Node[], rules: readonly Rule[]): string[] {
  const imported = new Map<string, string>();
  for (const node of nodes.filter(ts.isImportSpecifier)) {
    if (frameworkModules.includes(readModuleName(node)))
      imported.set(node.name.text, (node.propertyName ?? node.name).text);
  }
  const identifiers = nodes.filter(ts.isIdentifier);
  const declared = new Set(identifiers.filter(declaresVariable).map(({ text }) => text));
  return identifiers.filter(readsVariable).flatMap((node) => {
    const original = imported.get(node.text);
    if (!original && declared.has(node.text)) return [];
    if (original && !frameworkNames.includes(original))
      return [describeProblem(node, original, "other")];
    let name = original ?? node.text;
    for (let link = node.parent; ts.isPropertyAccessExpression(link); link = link.parent)
      name += `.${link.name.text}`;
    const rule = rules.find(([pattern]) => pattern.test(name));
    return rule ? [describeProblem(node, name, rule[1])] : [];
  });
}

const isName = (node: ts.Identifier): boolean => Reflect.get(node.parent, "name") === node;

function declaresVariable(node: ts.Identifier): boolean {
  const { parent } = node;
  const isMember =
    ts.isObjectLiteralElement(parent) || ts.isClassElement(parent) || ts.isTypeElement(parent);
  return isName(node) && !isMember && !ts.isPropertyAccessExpression(parent);
}

function readsVariable(node: ts.Identifier): boolean {
  if (isName(node) || Reflect.get(node.parent, "propertyName") === node) return false;
  return !ts.isTypeOfExpression(node.parent) && !ts.findAncestor(node, ts.isTypeNode);
}
