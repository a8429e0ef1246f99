import type { Program } from "acorn";
import ts from "typescript";
import type { LabFile } from "../../contract/lab";
import { listModuleIds, toModuleId } from "../../contract/module-ids";
import { findAliased } from "../../contract/path-aliases";
import type { Position } from "../../contract/report";
import type { Text } from "../../contract/text";
import { findSimilarName } from "../missing-members/similar-names";
import { declaredNames, hasModifier } from "./declarations";
import { CompileError } from "./error";
import { apiModule } from "./options";
import { positionOf } from "./parse";
import { namesInUse } from "./uses";

/** One imported binding: its exported name ("*" for the whole module) and its local name. */
interface ImportedBinding {
  readonly name: string;
  /** Absent if the binding is only re-exported. */
  readonly local?: string;
  readonly node: ts.Node;
}

/** A file's imports and exports. */
export interface ModuleShape {
  /** Every `from "…"` that remains at run time, with the names that it imports. */
  readonly imports: readonly {
    readonly from: string;
    readonly names: readonly ImportedBinding[];
    readonly node: ts.Node;
    readonly byRequire?: true;
  }[];
  readonly exports: ReadonlySet<string>;
  readonly types: ReadonlySet<string>;
  /** Specifiers of `export * from "…"`. */
  readonly reexports: readonly string[];
}

/** The information about a file that the import check needs. */
export interface LinkedFile {
  readonly shape: ModuleShape;
  /** Returns the file's syntax trees. They are rarely needed, and may have to be parsed again. */
  readonly trees: () => { readonly source: ts.SourceFile; readonly program: Program };
}

/** Reads a file's import and export statements. `requires` lists its `require` calls. */
export function shapeOf(
  source: ts.SourceFile,
  requires: readonly ts.StringLiteral[] = [],
): ModuleShape {
  const imports: ModuleShape["imports"][number][] = requires.map((node) => ({
    from: node.text,
    names: [],
    node,
    byRequire: true,
  }));
  const exports = new Set<string>();
  const types = new Set<string>();
  const reexports: string[] = [];
  for (const statement of source.statements) {
    if (ts.isImportDeclaration(statement)) {
      if (!statement.importClause?.isTypeOnly) {
        imports.push({
          from: textOf(statement.moduleSpecifier),
          names: importedNames(statement),
          node: statement.moduleSpecifier,
        });
      }
    } else if (ts.isExportDeclaration(statement)) {
      const named = exportedNames(statement);
      for (const { exported, isType } of named) (isType ? types : exports).add(exported);
      if (!statement.moduleSpecifier || statement.isTypeOnly) continue;
      const from = textOf(statement.moduleSpecifier);
      imports.push({
        from,
        names: named.filter(({ name, isType }) => name !== "*" && !isType),
        node: statement.moduleSpecifier,
      });
      if (!statement.exportClause) reexports.push(from);
    } else if (ts.isExportAssignment(statement)) {
      exports.add("default");
    } else if (hasModifier(statement, ts.SyntaxKind.ExportKeyword)) {
      const declared = declaredNames(statement);
      const isDefault = hasModifier(statement, ts.SyntaxKind.DefaultKeyword);
      for (const name of isDefault ? ["default"] : declared.values) exports.add(name);
      for (const name of declared.types) types.add(name);
    }
  }
  return { imports, exports, types, reexports };
}

function textOf(specifier: ts.Expression): string {
  return ts.isStringLiteral(specifier) ? specifier.text : "";
}

function importedNames({ importClause }: ts.ImportDeclaration): ImportedBinding[] {
  const names: ImportedBinding[] = importClause?.name
    ? [{ name: "default", local: importClause.name.text, node: importClause.name }]
    : [];
  const bindings = importClause?.namedBindings;
  if (bindings && ts.isNamespaceImport(bindings))
    names.push({ name: "*", local: bindings.name.text, node: bindings });
  if (bindings && ts.isNamedImports(bindings)) {
    for (const item of bindings.elements) {
      if (!item.isTypeOnly) {
        names.push({
          name: (item.propertyName ?? item.name).text,
          local: item.name.text,
          node: item,
        });
      }
    }
  }
  return names;
}

function exportedNames(
  statement: ts.ExportDeclaration,
): (ImportedBinding & { exported: string; isType: boolean })[] {
  const clause = statement.exportClause;
  if (!clause) return [];
  if (ts.isNamespaceExport(clause))
    return [{ name: "*", exported: clause.name.text, node: clause, isType: statement.isTypeOnly }];
  return clause.elements.map((item) => ({
    name: (item.propertyName ?? item.name).text,
    exported: item.name.text,
    node: item,
    isType: statement.isTypeOnly || item.isTypeOnly,
  }));
}

/**
 * Resolves "./queue" in `a/b.ts` to the module id "a/queue". Undefined if the path is neither
 * relative nor an alias.
 */
function resolve(
  { files, aliased }: Importable,
  from: string,
  specifier: string,
): string | undefined {
  if (!/^\.\.?\//.test(specifier)) {
    const file = findAliased(aliased, specifier);
    return file && toModuleId(file.path);
  }
  const parts = from.split("/").slice(0, -1);
  for (const part of specifier.split("/")) {
    if (part === "." || part === "") continue;
    if (part !== "..") parts.push(part);
    else if (parts.pop() === undefined) return undefined;
  }
  const ids = listModuleIds(parts.join("/"));
  return ids.find((id) => files.has(id)) ?? ids[0];
}

/** Everything that a lab's files can import. */
export interface Importable {
  /**
   * The lab's files by module id. A file that does not compile is undefined: its exports are
   * unknown.
   */
  readonly files: ReadonlyMap<
    string,
    { readonly path: string; readonly file: LinkedFile | undefined }
  >;
  readonly aliased: readonly LabFile[];
  /** The values that `@reconcile/api` exports in this lab, and the modules of Node that it has. */
  readonly api: readonly string[];
}

/**
 * Checks that each import of a file names an export of another file or a value of the API. A type
 * may be imported like a value, as long as it is not used as one.
 * @returns the module id of each specifier, or "" for the API
 * @throws CompileError
 */
export function link(
  path: string,
  { shape, trees }: LinkedFile,
  importable: Importable,
): Record<string, string> {
  const targets: Record<string, string> = {};
  let inUse: ReadonlySet<string> | undefined;
  const isUsed = ({ local }: ImportedBinding): boolean =>
    local !== undefined && (inUse ??= namesInUse(trees().program)).has(local);
  const isApiValue = ({ name }: ImportedBinding): boolean =>
    name === "*" || importable.api.includes(name);

  for (const { from, names, node, byRequire } of shape.imports) {
    const refuse = (text: Text, at = node) => {
      const { source } = trees();
      throw new CompileError(text, positionOf(source, at.getStart(source)));
    };

    if (from === apiModule) {
      const unknown = names.find(
        (binding) => !isApiValue(binding) && (binding.local === undefined || isUsed(binding)),
      );
      if (unknown) refuse(noValue(unknown.name), unknown.node);
      targets[from] = "";
      continue;
    }

    const nodeModule = from.startsWith("node:") ? from : `node:${from}`;
    if (importable.api.includes(nodeModule)) {
      targets[from] = nodeModule;
      continue;
    }

    const id = resolve(importable, path, from);
    const target = id === undefined ? undefined : importable.files.get(id);
    // A `require` call may never run. If it does, it reports its own error.
    if (!target && byRequire) continue;
    if (!target || id === undefined) {
      return refuse(
        unknownModule(
          from,
          [...importable.files.values()].map((file) => file.path),
          id !== undefined,
        ),
      );
    }

    const missing = names.filter(
      ({ name }) => name !== "*" && !exportsName(importable, id, name, "exports"),
    );
    for (const binding of missing) {
      const used = isUsed(binding);
      if (!exportsName(importable, id, binding.name, used ? "types" : "maybe types")) {
        const declared = target.file && findDeclaration(target.file, binding.name);
        const text = notExported(target.path, binding, target.file?.shape, declared !== undefined);
        if (declared) throw new CompileError(text, declared);
        refuse(text, binding.node);
      }
      if (used) refuse(onlyType(target.path, binding.name), binding.node);
    }

    // Do not load a file only for its types, or two files that share types would form a cycle.
    const isNeeded = names.length === 0 || missing.length < names.length;
    if (isNeeded || targets[from] === undefined) targets[from] = isNeeded ? id : "";
  }

  return targets;
}

/**
 * The API's types are unknown here, so any name that a file re-exports from it is "maybe types".
 */
function exportsName(
  importable: Importable,
  id: string,
  name: string,
  kind: "exports" | "types" | "maybe types",
  seen = new Set<string>(),
): boolean {
  const entry = importable.files.get(id);
  if (!entry || seen.has(id)) return false;
  if (!entry.file) return true;
  seen.add(id);
  const { shape } = entry.file;
  if ((kind === "exports" ? shape.exports : shape.types).has(name)) return true;
  return (
    name !== "default" &&
    shape.reexports.some((from) => {
      if (from === apiModule)
        return kind === "exports" ? importable.api.includes(name) : kind === "maybe types";
      return exportsName(importable, resolve(importable, entry.path, from) ?? "", name, kind, seen);
    })
  );
}

/** The place at which a file declares a name at its top level. */
function findDeclaration({ trees }: LinkedFile, name: string): Position | undefined {
  const { source } = trees();
  const statement = source.statements.find((one) => {
    const { values, types } = declaredNames(one);
    return values.includes(name) || types.includes(name);
  });
  return statement && positionOf(source, statement.getStart(source));
}

const unknownModule = (from: string, paths: string[], relative: boolean): Text =>
  relative
    ? {
        en: `"${from}" is not one of this lab's files: ${paths.join(", ")}. Only those are tested and submitted, so correct the name, or move its code into one that you edit.`,
        zh: `“${from}”不是本实验的文件。只有这些文件参与测试和提交：${paths.join("、")}。请改正文件名，或者把它的代码移到你编写的文件里。`,
      }
    : {
        en: `"${from}" cannot be imported: a lab's code imports only its own files ("./…") and "${apiModule}".`,
        zh: `不能导入“${from}”：实验代码只能导入自己的文件（“./…”）和“${apiModule}”。`,
      };

function notExported(
  path: string,
  { name, local = name }: ImportedBinding,
  shape: ModuleShape | undefined,
  isDeclared: boolean,
): Text {
  if (name === "default") {
    return shape?.exports.has(local)
      ? {
          en: `${path} has no default export. Put the name into braces: \`import { ${local} } from …\`.`,
          zh: `${path} 没有默认导出。请给名字加上花括号：\`import { ${local} } from …\`。`,
        }
      : {
          en: `${path} has no default export. Import what it exports by name: \`import { … } from …\`.`,
          zh: `${path} 没有默认导出。请按名字导入它导出的内容：\`import { … } from …\`。`,
        };
  }
  if (!isDeclared && !shape?.exports.has("default")) return notDeclared(path, name, shape);
  return shape?.exports.has("default")
    ? {
        en: `${path} does not export "${name}" by name, only as its default. Write \`export\` without \`default\` there.`,
        zh: `${path} 没有按名字导出“${name}”，只有默认导出。请在那里去掉 \`default\`，只写 \`export\`。`,
      }
    : {
        en: `${path} does not export "${name}". Write \`export\` before it there.`,
        zh: `${path} 没有导出“${name}”。请在那里给它加上 \`export\`。`,
      };
}

function notDeclared(path: string, name: string, shape: ModuleShape | undefined): Text {
  const exported = shape ? [...shape.exports, ...shape.types] : [];
  const similar = findSimilarName(name, exported, true);
  return similar
    ? {
        en: `${path} does not export "${name}", but it exports "${similar}". Correct the name that is misspelled.`,
        zh: `${path} 没有导出“${name}”，但导出了“${similar}”。请改正拼错的那个名字。`,
      }
    : {
        en: `${path} does not export "${name}", and does not declare it. Add it there with \`export\`, or correct this import.`,
        zh: `${path} 没有导出“${name}”，也没有声明它。请在那里声明并加上 \`export\`，或者改正这条导入语句。`,
      };
}

const onlyType = (path: string, name: string): Text => ({
  en: `"${name}" in ${path} is a type. Types are gone when the code runs, so it cannot be used as a value.`,
  zh: `${path} 中的“${name}”是类型。代码运行时类型已经不存在，不能当作值使用。`,
});

const noValue = (name: string): Text => ({
  en: `"${apiModule}" has no value "${name}". If it is a type, it can be used as a type only.`,
  zh: `“${apiModule}”里没有名为“${name}”的值。如果它是类型，就只能当作类型使用。`,
});
