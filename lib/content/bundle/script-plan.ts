/** Decides which code goes into the script that readers download. */
import { parseMdx } from "../mdx/tree";
import type { ComputedValue } from "./bundled-text";
import type { Import } from "./imports";
import type { ModuleChanges } from "./module-tree";
import { isData } from "./nodes";
import { listComponents, type TextCode } from "./pieces";
import { ScriptWriter, type TextNames } from "./script-writer";
import { sharedName } from "./shared-components";
import {
  listDeclaredNames,
  listStatements,
  listVariables,
  variableOfTag,
  type Statement,
} from "./syntax-tree";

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
): ScriptPlan {
  const writer = new ScriptWriter(names);
  for (const [path, island] of islands) writer.addIsland(path, island);

  const texts = [...names].map(([text, values]) => {
    const exports = writer.writeExports(text);
    const roots = [...listVariables(parseMdx(exports)), ...listEffects(text, values)];
    return { text, exports, used: findUsedNames(text, roots) };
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
  return { entry: writer.writeEntry(), changes: Object.fromEntries(changes), unusedFiles };
}

/** MDX has no plain statements, so authors run code with `export const _ = register(…)`. */
function listEffects(text: TextCode, values: ReadonlyMap<string, unknown>): string[] {
  const tags = listComponents(text.pieces).map(variableOfTag);
  const mentions = [...listVariables(text.tree), ...tags, sharedName];
  const isRead = (name: string): boolean => mentions.indexOf(name) < mentions.lastIndexOf(name);
  const holdsData = (value: unknown): boolean => Boolean(value) && value !== true && isData(value);
  return listStatements(text.definitions)
    .filter(runsCode)
    .flatMap(listDeclaredNames)
    .filter((name) => !isRead(name) && !holdsData(values.get(name)));
}

function runsCode(statement: Statement): boolean {
  const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
  if (declaration?.type !== "VariableDeclaration") return false;
  return declaration.declarations.some(({ init }) => !/Function|JSX/.test(init?.type ?? ""));
}

/** Adds the variables that the definitions of some variables use. */
function findUsedNames({ definitions }: TextCode, roots: readonly string[]): Set<string> {
  const statements = listStatements(definitions).filter(({ type }) => !type.startsWith("Import"));
  // The set grows during the loop.
  const used = new Set(roots);
  for (const statement of statements)
    if ("specifiers" in statement && statement.specifiers.length > 0)
      for (const name of listVariables(statement)) used.add(name);
  for (const name of used)
    for (const statement of statements)
      if (listDeclaredNames(statement).includes(name))
        for (const other of listVariables(statement)) used.add(other);
  return used;
}

/** Whether a text needs one of the modules that it names. `import "a"` always counts. */
function isUsed(module: string, { definitions }: TextCode, used: ReadonlySet<string>): boolean {
  const statements = listStatements(definitions).filter(
    (statement) => statement.type === "ImportDeclaration" && statement.source.value === module,
  );
  const isNeeded = (names: string[]) => names.length === 0 || names.some((name) => used.has(name));
  return statements.length === 0 || statements.map(listDeclaredNames).some(isNeeded);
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
