/** Keeps the cases of hidden tests from browsers, also if they share a helper file with visible tests. */
import ts from "typescript";
import { applyEdits } from "../../compile/edits";
import { isSpecifier, listNodes, parseFile } from "../syntax";
import { listImportedNames } from "./comparisons";
import { findExposedCases } from "./exposed-cases";
import { refuseLab, type VitestFile } from "./folder";
import type { TestSource } from "./modules";
import { splitLists } from "./split-lists";

export type Modules = ReadonlyMap<string, TestSource>;

/** A statement at the top of a file. */
interface Statement {
  readonly file: string;
  readonly node: ts.Statement;
  readonly declares: readonly string[];
  readonly exports: readonly string[];
  readonly uses: readonly string[];
  readonly imports: readonly { readonly helper: string; readonly names: readonly string[] }[];
}

/**
 * The modules without the helpers' declarations that only hidden tests use. Lines keep their numbers.
 * @throws LabError if hidden cases are part of a value that visible tests need
 */
export function withoutHiddenParts(
  folder: string,
  modules: Modules,
  files: readonly VitestFile[],
): Modules {
  const namesOf = (hidden: boolean) =>
    files.filter((file) => file.hidden === hidden).map(({ name }) => name);
  if (namesOf(true).length === 0) return modules;

  const isHelper = (name: string) =>
    !name.endsWith(".json") && !files.some((it) => it.name === name);
  const split = new Map(
    [...modules].map(([name, source]) => [
      name,
      isHelper(name) ? { ...source, guarded: splitLists(name, source.guarded) } : source,
    ]),
  );
  const statements = new Map([...split].map(([name, source]) => [name, parse(name, source)]));
  const ofTests = (hidden: boolean) => namesOf(hidden).flatMap((name) => statements.get(name)!);
  const ofHidden = findUsed(statements, ofTests(true), isDeclaration);
  const named = findUsed(statements, ofTests(false), isDeclaration);
  const isHiddenData = (each: Statement) => ofHidden.has(each) && !named.has(each) && isData(each);
  const usesHiddenData = (each: Statement) =>
    [...findUsed(statements, [each], isDeclaration)].some(isHiddenData);
  // Any other declaration that no test names may still have an effect that visible tests need.
  const optional = new Set(
    [...statements.values()]
      .flat()
      .filter((each) => isDeclaration(each) && (ofHidden.has(each) || usesHiddenData(each))),
  );
  const isOptional = (each: Statement) => optional.has(each);
  const ofVisible = findUsed(statements, ofTests(false), isOptional);

  const nodesOf = (used: readonly Statement[]) => used.map(({ node }) => node);
  const shared = listShared(modules, ofHidden, ofVisible);
  const exposed = findExposedCases(shared, nodesOf(ofTests(false)), nodesOf([...ofHidden]));
  if (exposed.length > 0) refuseLab(folder, exposed);

  return new Map(
    [...modules].map(([name, source]) => {
      const cut = statements.get(name)!.filter((each) => isOptional(each) && !ofVisible.has(each));
      if (cut.length === 0) return [name, source];
      return [name, withoutStatements(split.get(name)!, statements.get(name)!, cut)];
    }),
  );
}

/** The statements and the JSON files that both kinds of test need. */
function listShared(
  modules: Modules,
  ofHidden: ReadonlySet<Statement>,
  ofVisible: ReadonlySet<Statement>,
): ts.Node[] {
  const isImportedBy = (used: ReadonlySet<Statement>, name: string) =>
    [...used].some(({ imports }) => imports.some(({ helper }) => helper === name));
  const data = [...modules]
    .filter(([name]) => name.endsWith(".json"))
    .filter(([name]) => isImportedBy(ofHidden, name) && isImportedBy(ofVisible, name))
    .map(([name, { text }]) => parseFile(name, text));
  return [...data, ...[...ofHidden].filter((each) => ofVisible.has(each)).map(({ node }) => node)];
}

const isDeclaration = ({ declares, exports }: Statement): boolean =>
  declares.length + exports.length > 0;

const isData = ({ node }: Statement): boolean =>
  ts.isVariableStatement(node) &&
  !node.declarationList.declarations.every(({ initializer }) => ts.isFunctionLike(initializer));

/**
 * These statements, and all that they need.
 * @param isOptional whether a helper's statement is needed only if some code names it
 */
function findUsed(
  statements: ReadonlyMap<string, readonly Statement[]>,
  first: readonly Statement[],
  isOptional: (statement: Statement) => boolean,
): Set<Statement> {
  const used = new Set(first);
  const add = (file: string, isWanted: (statement: Statement) => boolean) =>
    statements.get(file)?.forEach((each) => isWanted(each) && used.add(each));

  // Iterating over a set also visits what is added meanwhile.
  for (const { file, uses, imports } of used) {
    add(file, ({ declares }) => declares.some((name) => uses.includes(name)));
    for (const { helper, names } of imports) {
      const isImported = (name: string) => names.includes(name) || names.includes("*");
      for (const source of listSources(statements, helper))
        add(source, (each) => !isOptional(each) || each.exports.some(isImported));
    }
  }
  return used;
}

/** A helper, and those whose exports it passes on with `export *`. */
function listSources(
  statements: ReadonlyMap<string, readonly Statement[]>,
  helper: string,
): Set<string> {
  const sources = new Set([helper]);
  for (const source of sources) {
    const passing = statements.get(source)?.filter(({ node }) => isExportAll(node)) ?? [];
    for (const each of passing.flatMap(({ imports }) => imports)) sources.add(each.helper);
  }
  return sources;
}

const isExportAll = (node: ts.Node): boolean => ts.isExportDeclaration(node) && !node.exportClause;

function withoutStatements(
  source: TestSource,
  all: readonly Statement[],
  cut: readonly Statement[],
): TestSource {
  const edits = cut.map(({ node }) => {
    // A statement that stays may lack its semicolon. On any other line, one would count as code.
    const previous = all.find((each) => each.node.end === node.pos);
    const end = previous && !cut.includes(previous) ? ";" : "";
    const text = end + node.getFullText().replace(/[^\n]+/g, "");
    return { at: node.pos, end: node.end, text };
  });
  const listSpecifiers = (statements: readonly Statement[]) =>
    statements.flatMap(({ node }) => listNodes(node).filter(isSpecifier)).map(({ text }) => text);
  const kept = listSpecifiers(all.filter((each) => !cut.includes(each)));
  return {
    ...source,
    guarded: applyEdits(source.guarded, edits).text,
    imports: new Map([...source.imports].filter(([{ text }]) => kept.includes(text))),
  };
}

function parse(name: string, { guarded, imports }: TestSource): Statement[] {
  if (name.endsWith(".json")) return [];
  const targets = new Map([...imports].map(([{ text }, target]) => [text, target]));
  const isType = (node: ts.Node) =>
    ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);

  return parseFile(name, guarded).statements.map((node) => {
    const nodes = isType(node) ? [] : listNodes(node);
    const declares = listDeclared(node);
    return {
      file: name,
      node,
      declares,
      exports: listExported(node, declares),
      uses: nodes.filter(isVariable).map(({ text }) => text),
      imports: nodes.filter(isSpecifier).flatMap((specifier) => {
        const target = targets.get(specifier.text);
        const helper = target && "helper" in target ? target.helper : undefined;
        return helper ? { helper, names: listNeededNames(specifier) } : [];
      }),
    };
  });
}

/** The exports that an import needs. For `* as name`, they are the members that the file reads. */
function listNeededNames(specifier: ts.StringLiteralLike): string[] {
  const { parent } = specifier;
  if (isExportAll(parent)) return [];
  const bindings = ts.isImportDeclaration(parent) ? parent.importClause?.namedBindings : undefined;
  const names = listImportedNames(specifier);
  if (!bindings || !ts.isNamespaceImport(bindings)) return names;

  const members = listNodes(specifier.getSourceFile())
    .filter((node) => isVariable(node) && node.text === bindings.name.text)
    .filter((node) => node !== bindings.name && !ts.isQualifiedName(node.parent))
    .map((use) => (ts.isPropertyAccessExpression(use.parent) ? use.parent.name.text : "*"));
  return [...names.filter((name) => name !== "*"), ...members];
}

function isVariable(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false;
  const { parent } = node;
  const isMember = ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent);
  return !(isMember && parent.name === node);
}

function listDeclared(node: ts.Statement): string[] {
  const names: (ts.Node | undefined)[] = [];
  if (ts.isVariableStatement(node))
    names.push(...node.declarationList.declarations.map(({ name }) => name));
  else if (ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node)) names.push(node.name);
  else if (ts.isImportDeclaration(node)) names.push(node.importClause);
  return names
    .flatMap((each) => (each ? listNodes(each).filter(ts.isIdentifier) : []))
    .map(({ text }) => text);
}

function listExported(node: ts.Statement, declares: readonly string[]): readonly string[] {
  if (ts.isExportAssignment(node)) return node.isExportEquals ? [] : ["default"];
  if (ts.isExportDeclaration(node)) {
    const { exportClause: clause } = node;
    return clause && ts.isNamedExports(clause) ? clause.elements.map(({ name }) => name.text) : [];
  }
  const modifiers = ts.canHaveModifiers(node) ? (ts.getModifiers(node) ?? []) : [];
  const has = (kind: ts.SyntaxKind) => modifiers.some((modifier) => modifier.kind === kind);
  if (!has(ts.SyntaxKind.ExportKeyword)) return [];
  return has(ts.SyntaxKind.DefaultKeyword) ? ["default"] : declares;
}
