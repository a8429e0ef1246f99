/** Decides which imports from solution/ get the reference, and which get the student's file. */
import ts from "typescript";
import type { VitestFile } from "./folder";
import type { ImportTarget, TestSource } from "./modules";
import { isInTypeImport, isSpecifier, listNodes, locate, parseFile } from "../syntax";

/** An import of a student's module that is used as a value, and not only as a type. */
export interface ValueImport {
  readonly specifier: ts.StringLiteralLike;
  readonly student: string;
  readonly namesSolution: boolean;
  /** The exports that it takes. "*" stands for all of them. */
  readonly names: readonly string[];
}

export function listValueImports(
  text: string,
  nodes: readonly ts.Node[],
  imports: TestSource["imports"],
): ValueImport[] {
  if (![...imports.values()].some(isStudentImport)) return [];
  // The compiler drops whatever is not used as a value.
  const { outputText } = ts.transpileModule(dropChoices(text, nodes), {
    compilerOptions: { module: ts.ModuleKind.Preserve, target: ts.ScriptTarget.Latest },
  });
  const keptSpecifiers = listNodes(parseFile("output.js", outputText)).filter(isSpecifier);
  return [...imports].flatMap(([specifier, target]) => {
    if (!isStudentImport(target) || isInTypeImport(specifier)) return [];
    const names = keptSpecifiers
      .filter((each) => each.text === specifier.text)
      .flatMap(listImportedNames);
    return names.length > 0 ? [{ ...target, specifier, names }] : [];
  });
}

/** `process.env.SOLVED ? solved : own` chooses one of two imports, and so compares nothing. */
function dropChoices(text: string, nodes: readonly ts.Node[]): string {
  const choices = nodes
    .filter(ts.isConditionalExpression)
    .filter(({ condition }) => /^!?process\.env\b/.test(condition.getText()));
  let result = text;
  for (const { whenTrue } of choices.reverse()) {
    const blank = "0".padEnd(whenTrue.getFullWidth());
    result = result.slice(0, whenTrue.pos) + blank + result.slice(whenTrue.end);
  }
  return result;
}

function isStudentImport(
  target: ImportTarget,
): target is Extract<ImportTarget, { student: string }> {
  return "student" in target;
}

/** The exports that an import takes. "*" stands for all of them. */
function listImportedNames({ parent }: ts.StringLiteralLike): string[] {
  if (ts.isExportDeclaration(parent)) return listBoundNames(parent.exportClause);
  if (!ts.isImportDeclaration(parent)) return ["*"];
  const { name, namedBindings } = parent.importClause ?? {};
  return [...(name ? ["default"] : []), ...(namedBindings ? listBoundNames(namedBindings) : [])];
}

function listBoundNames(bindings?: ts.NamedImportBindings | ts.NamedExportBindings): string[] {
  if (!bindings || !("elements" in bindings)) return ["*"];
  const elements: readonly (ts.ImportSpecifier | ts.ExportSpecifier)[] = bindings.elements;
  return elements.map(({ propertyName, name }) => (propertyName ?? name).text);
}

/** Lists the value imports of a test file and of its helpers. */
export function collectValueImports(
  modules: ReadonlyMap<string, TestSource>,
  file: string,
): ValueImport[] {
  const names = new Set([file]);
  for (const name of names) {
    for (const [specifier, target] of modules.get(name)?.imports ?? [])
      if ("helper" in target && !isInTypeImport(specifier)) names.add(target.helper);
  }
  return [...names].flatMap((name) => modules.get(name)?.valueImports ?? []);
}

/** Whether one file imports a module both from solution/ and as the student's. */
export function arePaired(solved: ValueImport, direct: ValueImport): boolean {
  const isOneFile = solved.specifier.getSourceFile() === direct.specifier.getSourceFile();
  return isOneFile && areCounterparts(solved, direct);
}

function areCounterparts(solved: ValueImport, direct: ValueImport): boolean {
  return solved.namesSolution && !direct.namesSolution && solved.student === direct.student;
}

/**
 * Lists the modules for which a hidden test gets the reference. If a helper has one of the two
 * imports, they must name the same export. Otherwise the helper may well mean the student's code.
 */
export function listComparedModules(imports: readonly ValueImport[]): string[] {
  const areCompared = (solved: ValueImport, direct: ValueImport): boolean => {
    const sharesName = solved.names.some((name) => name !== "*" && direct.names.includes(name));
    return arePaired(solved, direct) || (areCounterparts(solved, direct) && sharesName);
  };
  const compared = imports.filter((solved) => imports.some((each) => areCompared(solved, each)));
  return [...new Set(compared.map(({ student }) => student))];
}

/** Whether two imports may take the same export. */
export function sharesExport(a: ValueImport, b: ValueImport): boolean {
  return b.names.includes("*") || a.names.some((name) => name === "*" || b.names.includes(name));
}

/** Matches a path that names a finished version of the student's code. */
const solvedPath = /(?:^|[/@#~])(?:solution|alternative)(?:\/|$)/;

/**
 * Finds the imports with which a test file means finished code, but would get the student's file
 * for a second time.
 * @returns a line for each one, which starts with its file and line
 */
export function findSelfComparisons(
  modules: ReadonlyMap<string, TestSource>,
  { name, hidden }: VitestFile,
): string[] {
  const imports = collectValueImports(modules, name);
  const compared = hidden ? listComparedModules(imports) : [];
  const getsStudents = imports.filter(
    ({ namesSolution, student }) => !namesSolution || !compared.includes(student),
  );
  const namesSolved = ({ specifier }: ValueImport): boolean => solvedPath.test(specifier.text);
  const isComparedWith = (solved: ValueImport, own: ValueImport): boolean =>
    arePaired(solved, own) ||
    (namesSolved(solved) && !namesSolved(own) && sharesExport(solved, own));

  const remedy = hidden
    ? "To get the reference, import the same module both as ./solution/<name> and as ./<name> in one file."
    : "The solution must not reach a browser, so move a comparison to a .hidden.test.ts file.";
  return getsStudents
    .filter((solved) => getsStudents.some((own) => isComparedWith(solved, own)))
    .map(
      ({ specifier }) =>
        `${locate(specifier)}: \`${specifier.text}\` would get the student's file, so the test would compare that file with itself. ${remedy} To test the student's file, import it in one way only.`,
    );
}
