/** Decides which imports from solution/ get the reference, and which get the student's file. */
import ts from "typescript";
import type { ImportTarget, TestSource } from "./modules";
import { isInTypeImport, isSpecifier, listNodes, parseFile } from "./syntax";

/** An import of a student's module that is used as a value, and not only as a type. */
export interface ValueImport {
  readonly specifier: ts.StringLiteralLike;
  readonly student: string;
  readonly namesSolution: boolean;
  /** The exports that it takes. "*" stands for all of them. */
  readonly names: readonly string[];
  /** Whether it leads into solution/, and its file also imports that module as the student's. */
  readonly isCompared: boolean;
}

export function listValueImports(text: string, imports: TestSource["imports"]): ValueImport[] {
  if (![...imports.values()].some(isStudents)) return [];
  // The compiler drops whatever is not used as a value.
  const { outputText } = ts.transpileModule(text, {
    compilerOptions: { module: ts.ModuleKind.Preserve, target: ts.ScriptTarget.Latest },
  });
  const kept = listNodes(parseFile("output.js", outputText)).filter(isSpecifier);
  const used = [...imports].flatMap(([specifier, target]) => {
    if (!isStudents(target) || isInTypeImport(specifier)) return [];
    const names = kept.filter((each) => each.text === specifier.text).flatMap(listNames);
    return names.length > 0 ? [{ ...target, specifier, names }] : [];
  });
  const direct = used.filter(({ namesSolution }) => !namesSolution);
  return used.map((each) => ({
    ...each,
    isCompared: each.namesSolution && direct.some(({ student }) => student === each.student),
  }));
}

function isStudents(target: ImportTarget): target is Extract<ImportTarget, { student: string }> {
  return "student" in target;
}

function listNames({ parent }: ts.StringLiteralLike): string[] {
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
  for (const name of names)
    for (const [specifier, target] of modules.get(name)?.imports ?? [])
      if ("helper" in target && !isInTypeImport(specifier)) names.add(target.helper);
  return [...names].flatMap((name) => modules.get(name)?.valueImports ?? []);
}
