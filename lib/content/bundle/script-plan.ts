/** Decides which code goes into the script that readers download. */
import { warningAt, type ContentIssue } from "../issues/issue";
import { parseMdx } from "../mdx/tree";
import type { ComputedValue } from "./bundled-text";
import { listEffects } from "./effects";
import type { Import } from "./imports";
import type { ModuleChanges } from "./module-tree";
import { isData } from "./nodes";
import type { TextCode } from "./pieces";
import type { ReaderCode } from "./reader-code";
import { ScriptWriter, type TextNames } from "./script-writer";
import {
  listDeclarators,
  listDeclaredNames,
  listStatements,
  listVariables,
} from "../mdx/javascript";

export interface ScriptPlan {
  readonly entry: string;
  /** By the files of the texts. */
  readonly changes: Readonly<Record<string, ModuleChanges>>;
  /** The files that only the prose needs. They are left out even if loading them runs code. */
  readonly unusedFiles: readonly string[];
}

/** @param islands by their paths */
export function planScript(
  islands: ReadonlyMap<string, ComputedValue>,
  names: TextNames,
  imports: readonly Import[],
  readerCode: ReaderCode,
): { readonly plan: ScriptPlan; readonly issues: readonly ContentIssue[] } {
  const writer = new ScriptWriter(names, readerCode);
  for (const [path, island] of islands) writer.addIsland(path, island);

  const texts = [...names].map(([text, values]) => {
    const exports = writer.writeExports(text);
    const used = findUsedNames(text, listVariables(parseMdx(exports)));
    return { text, exports, ...addEffects(text, values, used, imports) };
  });
  const proseImports = texts.flatMap(({ text, used }) =>
    imports.filter(({ importer, name }) => importer === text.file && !isUsed(name, text, used)),
  );
  const neededFiles = findImportedFiles(
    imports,
    proseImports,
    texts.map(({ text }) => text.file),
  );
  const changes = texts.map(({ text, exports, used }) => {
    // Code that imports the text may use any of its exports.
    const names = neededFiles.has(text.file) ? [] : [...text.declared];
    return [text.file, { exports, unused: names.filter((name) => !used.has(name)) }] as const;
  });
  const isShown = (file: string): boolean => texts.some(({ text }) => text.file === file);
  const unusedFiles = proseImports
    .map(({ file }) => file)
    .filter((file) => !neededFiles.has(file) && !isShown(file));
  const plan = { entry: writer.writeEntry(), changes: Object.fromEntries(changes), unusedFiles };
  return { plan, issues: texts.flatMap(({ issues }) => issues) };
}

/**
 * Adds the definitions that the script must run, although it does not read their values.
 * @param needed the variables that the islands need
 */
function addEffects(
  text: TextCode,
  values: ReadonlyMap<string, unknown>,
  needed: ReadonlySet<string>,
  imports: readonly Import[],
): { readonly used: ReadonlySet<string>; readonly issues: readonly ContentIssue[] } {
  const statements = listStatements(text.definitions);
  const assignable = listVariables(
    statements.flatMap((one) => listDeclarators(one, /let|var/)).map(({ id }) => id),
  );
  const textImports = imports.filter(({ importer }) => importer === text.file);
  const importOf = (name: string): Import | undefined =>
    textImports.find((one) => listImportedNames(one.name, text).flat().includes(name));
  /** Whether the script has a variable's value, perhaps through another file. */
  function isInScript(name: string, used: ReadonlySet<string>): boolean {
    const unused = textImports.filter((one) => !isUsed(one.name, text, used));
    const files = findImportedFiles(imports, unused, [text.file]);
    return used.has(name) || files.has(importOf(name)?.file ?? "");
  }

  const used = new Set(needed);
  /** Whether the script has this variable, and an effect could change its value. */
  const isShared = (name: string): boolean =>
    (typeof values.get(name) === "object" || assignable.includes(name)) && isInScript(name, used);
  /** Whether this is imported data that only an effect would put into the script. */
  const isExposed = (name: string): boolean =>
    importOf(name) !== undefined &&
    values.has(name) &&
    isData(values.get(name)) &&
    !isInScript(name, needed);
  const pendingEffects = listEffects(text, values).map((effect) => ({
    ...effect,
    variables: [...findUsedNames(text, effect.names)],
  }));
  const issues: ContentIssue[] = [];
  // One effect may make another necessary.
  const findNext = () =>
    pendingEffects.findIndex((one) => one.isCertain || one.variables.some(isShared));
  for (let index = findNext(); index >= 0; index = findNext()) {
    const { names, line, variables } = pendingEffects.splice(index, 1)[0]!;
    for (const name of variables) used.add(name);
    const exposedNames = variables.filter(isExposed).join(", ");
    const message = `nothing reads ${names.join(", ")}, so its code also runs in the browser, and readers can download ${exposedNames}. Remove the definition if you don't need its effect`;
    if (exposedNames) issues.push(warningAt("mdx-import", text.file, line, message));
  }
  return { used, issues };
}

/** Adds the variables that the definitions of some variables use. */
function findUsedNames({ definitions }: TextCode, roots: readonly string[]): Set<string> {
  const statements = listStatements(definitions).filter(({ type }) => !type.startsWith("Import"));
  // The set grows during the loop.
  const used = new Set(roots);
  for (const statement of statements) {
    if ("specifiers" in statement && statement.specifiers.length > 0)
      for (const name of listVariables(statement)) used.add(name);
  }
  for (const name of used) {
    for (const statement of statements) {
      if (listDeclaredNames(statement).includes(name))
        for (const other of listVariables(statement)) used.add(other);
    }
  }
  return used;
}

/** The variables of each statement that imports a module. */
function listImportedNames(module: string, { definitions }: TextCode): string[][] {
  return listStatements(definitions)
    .filter(
      (statement) => statement.type === "ImportDeclaration" && statement.source.value === module,
    )
    .map(listDeclaredNames);
}

/** Whether a text needs one of the modules that it names. `import "a"` always counts. */
function isUsed(module: string, text: TextCode, used: ReadonlySet<string>): boolean {
  const statements = listImportedNames(module, text);
  const isNeeded = (names: string[]) => names.length === 0 || names.some((name) => used.has(name));
  return statements.length === 0 || statements.some(isNeeded);
}

/** The files that the script's code imports, directly or through others. */
function findImportedFiles(
  imports: readonly Import[],
  proseImports: readonly Import[],
  texts: readonly string[],
): Set<string> {
  const first = imports.filter(
    (one) => texts.includes(one.importer) && !proseImports.includes(one),
  );
  // The set grows during the loop.
  const files = new Set(first.map(({ file }) => file));
  for (const file of files)
    for (const other of imports) if (other.importer === file) files.add(other.file);
  return files;
}
