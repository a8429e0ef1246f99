import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import type { LabDefinition } from "@/lib/contract/lab";
import { readText } from "@/lib/files";
import { declaredNames } from "@/lib/grader/compile/declarations";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";
import { isSampleStarter } from "../../shared/templates/lab-files";

/**
 * A solution's exported functions and classes with blank bodies, its exported types, and the imports and declarations that these still name. Undefined if it
 * exports or needs anything else: only the author knows how much of a constant is the answer.
 */
export function starterOf(solution: string): string | undefined {
  // After a syntax error, nobody can tell where a body ends.
  if (ts.transpileModule(solution, { reportDiagnostics: true }).diagnostics?.length)
    return undefined;
  const source = ts.createSourceFile("solution.ts", solution, ts.ScriptTarget.ES2022, true);
  if (source.statements.some((node) => ts.isExportDeclaration(node) || ts.isExportAssignment(node)))
    return undefined;
  const starterStatements = new Map<ts.Statement, string>();
  for (const statement of source.statements) {
    if (!hasModifier(statement, ts.ModifierFlags.Export)) continue;
    const text = blankStatement(statement);
    if (text === undefined) return undefined;
    starterStatements.set(statement, text);
  }
  if (starterStatements.size === 0) return undefined;
  // This loop also visits the declarations that it adds.
  for (const text of starterStatements.values()) {
    for (const statement of findDeclarations(source, listReferences(text))) {
      const needed = isPlainValue(statement) ? textOf(statement) : blankStatement(statement);
      if (needed === undefined) return undefined;
      starterStatements.set(statement, needed);
    }
  }
  const parts = source.statements.flatMap((statement) => starterStatements.get(statement) ?? []);
  const words = new Set(parts.join(" ").match(/[\w$]+/g));
  const imports = source.statements.filter(ts.isImportDeclaration).flatMap((statement) => {
    const bound = statement.importClause?.getText().match(/[\w$]+/g) ?? [];
    const needed = bound.some((name) => name !== "type" && name !== "as" && words.has(name));
    return needed ? [statement.getText()] : [];
  });
  return `${[imports.join("\n"), ...parts].filter(Boolean).join("\n\n")}\n`;
}

/** An enum, or a constant such as a default limit, has no logic in it. */
function isPlainValue(statement: ts.Statement): boolean {
  if (!ts.isVariableStatement(statement)) return ts.isEnumDeclaration(statement);
  return statement.declarationList.declarations.every(
    ({ initializer }) => initializer !== undefined && ts.isLiteralExpression(initializer),
  );
}

/** @returns undefined unless it declares a function, a class or a type */
function blankStatement(statement: ts.Statement): string | undefined {
  const assigned = findAssignedFunction(statement);
  if (assigned) return `${blankBody(statement, assigned.body, assigned.name)};`;
  if (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement))
    return textOf(statement);
  if (ts.isFunctionDeclaration(statement) && statement.name && statement.body)
    return blankBody(statement, statement.body, statement.name.text);
  if (ts.isClassDeclaration(statement) && statement.name)
    return blankClass(statement, statement.name.text);
  return undefined;
}

/** Lists the names that some code uses, without those of its own members and parameters. */
function listReferences(text: string): string[] {
  const identifiers = listNodes(parseFile("part.ts", text)).filter(ts.isIdentifier);
  const isReference = (node: ts.Identifier): boolean =>
    Reflect.get(node.parent, "name") !== node || ts.isShorthandPropertyAssignment(node.parent);
  const parameters = identifiers.filter(
    (node) => ts.isParameter(node.parent) && !isReference(node),
  );
  const names = identifiers.filter(isReference).map((node) => node.text);
  return names.filter((name) => !parameters.some((parameter) => parameter.text === name));
}

function findDeclarations(source: ts.SourceFile, names: readonly string[]): ts.Statement[] {
  return source.statements.filter((statement) => {
    const { values, types } = declaredNames(statement);
    return [...values, ...types].some((name) => names.includes(name));
  });
}

/** Reads a statement of the form `const name = () => …`. */
function findAssignedFunction(
  statement: ts.Statement,
): { name: string; body: ts.ConciseBody } | undefined {
  if (!ts.isVariableStatement(statement)) return undefined;
  const [declaration, another] = statement.declarationList.declarations;
  const value = declaration?.initializer;
  if (!value || another) return undefined;
  if (!ts.isArrowFunction(value) && !ts.isFunctionExpression(value)) return undefined;
  return { name: declaration.name.getText(), body: value.body };
}

function hasModifier(node: ts.Node, flag: ts.ModifierFlags): boolean {
  return (ts.getCombinedModifierFlags(node as ts.Declaration) & flag) !== 0;
}

/** A declaration's text, starting with its doc comment. */
function textOf(node: ts.Node, end = node.end): string {
  const source = node.getSourceFile();
  return source.text.slice(node.getStart(source, true), end);
}

/** Replaces a body with a throw. It keeps an empty body, and a constructor's required call of `super`. */
function blankBody(node: ts.Node, body: ts.ConciseBody, name: string, indent = ""): string {
  const statements = ts.isBlock(body) ? body.statements : undefined;
  const head = textOf(node, body.getStart());
  if (statements?.length === 0) return `${head}{}`;
  const superCalls = statements
    ?.map((one) => one.getText())
    .filter((text) => text.startsWith("super("));
  const lines = [...(superCalls ?? [])];
  if (lines.length !== statements?.length)
    lines.push(`throw new Error(${JSON.stringify(`not written yet: ${name}`)});`);
  return `${head}{\n${lines.map((line) => `${indent}  ${line}\n`).join("")}${indent}}`;
}

/** Private members are part of the answer, so they are left out. */
function blankClass(node: ts.ClassDeclaration, name: string): string {
  const members = node.members.flatMap((member) => {
    const isConstructor = ts.isConstructorDeclaration(member);
    const key = isConstructor ? "constructor" : member.name?.getText();
    if (key === undefined || key.startsWith("#")) return [];
    if (hasModifier(member, ts.ModifierFlags.Private) && !isConstructor) return [];
    const value = ts.isPropertyDeclaration(member) ? member.initializer : member;
    const body = value && ts.isFunctionLike(value) && "body" in value ? value.body : undefined;
    const end = value === member ? "" : ";";
    return `  ${body ? blankBody(member, body, `${name}.${key}`, "  ") + end : textOf(member)}`;
  });
  return `${textOf(node, node.members.pos)}\n${members.join("\n\n")}\n}`;
}

/**
 * Generates the starter files that are missing, or are still the sample of `npm run new`. What an author wrote is never touched.
 * @returns the files that it wrote, and those that the author has to write, below the lab's folder
 */
export function beginStarters(
  folder: string,
  { files }: Pick<LabDefinition, "files">,
): { written: string[]; left: string[] } {
  const written: string[] = [];
  const left: string[] = [];
  for (const { path: name, readonly } of files) {
    const file = `starter/${name}`;
    const before = readText(path.join(folder, file));
    if (readonly || (before !== undefined && !isSampleStarter(before))) continue;
    const text = starterOf(readText(path.join(folder, "solution", name)) ?? "");
    if (text === undefined) left.push(file);
    else if (text !== before) {
      mkdirSync(path.join(folder, "starter"), { recursive: true });
      writeFileSync(path.join(folder, file), text);
      written.push(file);
    }
  }
  return { written, left };
}
