/** Reads a lab's test files with the helpers that they import, and refuses what cannot run. */
import { existsSync, statSync } from "node:fs";
import path from "node:path";
import type ts from "typescript";
import type { LabFile } from "../../../contract/lab";
import {
  findStudentModule,
  listModuleIds,
  localSpecifier,
  studentFileName,
  toFileName,
  toModuleId,
} from "../../../contract/module-ids";
import { addAliases, expandAlias, findAliased } from "../../../contract/path-aliases";
import {
  assertModule,
  frameworkModules,
  frameworkNames,
  platformModule,
} from "../../harness/vitest/names";
import { readText } from "../../../files";
import { listValueImports, type ValueImport } from "./comparisons";
import {
  listScripts,
  listStudentScripts,
  listTestFiles,
  readLabAliases,
  refuseLab,
} from "./folder";
import { declaresThen, insertGuards } from "./guards";
import { isInTypeImport, isSpecifier, listNodes, locate, parseFile } from "../syntax";
import { type CopyableTests, findCopyableTests } from "../test-bodies";
import {
  describeImport,
  findUnsupportedInStudentFile,
  findUnsupportedInTestFile,
} from "./unsupported";

interface StudentImport {
  /** The id of the student's module. */
  readonly student: string;
  /** Whether the import's path leads into solution/. */
  readonly namesSolution: boolean;
}

/** A student's module, a helper by its path in the lab's folder, or a module of Reconcile. */
export type ImportTarget =
  StudentImport | { readonly helper: string } | { readonly platform: string };

export interface TestSource extends Pick<CopyableTests, "bodies"> {
  readonly text: string;
  /** The text with the calls that guard against cheating. */
  readonly guarded: string;
  readonly imports: ReadonlyMap<ts.StringLiteralLike, ImportTarget>;
  readonly valueImports: readonly ValueImport[];
}

/**
 * @returns the test files and helpers, by their paths in the lab's folder
 * @throws LabError with a line for each problem
 */
export function readTestModules(
  folder: string,
  files: readonly LabFile[],
): Map<string, TestSource> {
  const read = (name: string): string => readText(path.join(folder, name)) ?? "";
  const problems: string[] = [];
  let adoptsThenables = true;
  for (const part of ["starter", "solution"]) {
    for (const name of listStudentScripts(path.join(folder, part))) {
      const file = `${part}/${name}`;
      const nodes = listNodes(parseFile(file, read(file)));
      if (nodes.some(declaresThen)) adoptsThenables = false;
      problems.push(...findUnsupportedInStudentFile(nodes, files));
      if (!studentFileName.test(name)) {
        problems.push(
          `${file}:1: end a student's file with .ts, .js, .mts or .mjs, and leave signs such as # and % out of its name.`,
        );
      }
    }
  }

  const modules = new Map<string, TestSource>();
  const names = new Set(listTestFiles(folder).map(({ name }) => name));
  for (const name of names) {
    const { text, nodes, imports, valueImports, unknown } = readImports(folder, files, name);
    for (const target of imports.values()) if ("helper" in target) names.add(target.helper);
    problems.push(...unknown.map(describeImport), ...findUnsupportedInTestFile(nodes));
    const { edits, bodies } = findCopyableTests(nodes, name, "__guards.copyable", frameworkNames);
    const guarded = insertGuards(text, nodes, adoptsThenables, edits);
    modules.set(name, { text, imports, guarded, bodies, valueImports });
  }
  for (const name of listScripts(folder)) {
    if (/^[^/]*hidden[^/]*$/i.test(name) && !modules.has(name))
      problems.push(`${name}:1: this file would not run. End its name with .hidden.test.ts.`);
  }
  if (problems.length > 0) refuseLab(folder, [...new Set(problems)]);
  return modules;
}

interface ParsedFile extends Omit<TestSource, "guarded" | "bodies"> {
  readonly nodes: readonly ts.Node[];
  /** The imports that lead nowhere. */
  readonly unknown: readonly ts.StringLiteralLike[];
}

/** @param name the file's path in the lab's folder */
export function readImports(folder: string, files: readonly LabFile[], name: string): ParsedFile {
  const text = readText(path.join(folder, name)) ?? "";
  const nodes = name.endsWith(".json") ? [] : listNodes(parseFile(name, text));
  const imports = new Map<ts.StringLiteralLike, ImportTarget>();
  const unknown: ts.StringLiteralLike[] = [];
  for (const specifier of nodes.filter(isSpecifier)) {
    if (frameworkModules.includes(specifier.text) || assertModule.test(specifier.text)) continue;
    const target =
      resolveImport(folder, files, name, specifier) ??
      findStarterHelper(folder, name, specifier) ??
      findPlatformModule(specifier);
    if (target) imports.set(specifier, target);
    else if (!isInTypeImport(specifier)) unknown.push(specifier);
  }
  return { text, nodes, imports, unknown, valueImports: listValueImports(text, nodes, imports) };
}

/** A script in starter/ that students don't get is imported in the same ways as those that they do. */
function findStarterHelper(
  folder: string,
  importer: string,
  specifier: ts.StringLiteralLike,
): ImportTarget | undefined {
  const scripts = listStudentScripts(path.join(folder, "starter")).map((name) => ({ path: name }));
  const files = addAliases(scripts, readLabAliases(folder));
  const found = resolveImport(folder, files, importer, specifier);
  return found && "student" in found
    ? { helper: `starter/${toFileName(found.student)}` }
    : undefined;
}

function findPlatformModule(specifier: ts.StringLiteralLike): ImportTarget | undefined {
  const isLoaded = platformModule.test(specifier.text) && !isInTypeImport(specifier);
  return isLoaded ? { platform: specifier.text } : undefined;
}

function resolveImport(
  folder: string,
  files: readonly LabFile[],
  importer: string,
  specifier: ts.StringLiteralLike,
): ImportTarget | undefined {
  const { text } = specifier;
  const targets = text.startsWith(".") ? [] : expandAlias(readLabAliases(folder), text);
  const helper = targets
    .map((target) => findFile(folder, target))
    .find((file) => file && isHelper(folder, importer, file));
  const aliased = findAliased(files, text);
  // A leftover copy of a student's file must not be tested in its place.
  const isCopy = aliased && helper && `/${helper}`.endsWith(`/${aliased.path}`);
  if (helper && !isCopy) return { helper };
  if (aliased) return { student: toModuleId(aliased.path), namesSolution: false };
  return localSpecifier.test(text)
    ? resolveRelative(folder, files, importer, specifier)
    : undefined;
}

function findFile(folder: string, target: string): string | undefined {
  return listModuleIds(target)
    .map(toFileName)
    .find((name) => isFile(path.join(folder, name)));
}

function resolveRelative(
  folder: string,
  files: readonly LabFile[],
  importer: string,
  specifier: ts.StringLiteralLike,
): ImportTarget | undefined {
  const target = path.posix.join(path.posix.dirname(importer), specifier.text);
  const ids = files.map((file) => toModuleId(file.path));
  const student = findStudentModule(ids, target);
  const namesSolution = target.split("/").includes("solution");
  const studentImport = student === undefined ? undefined : { student, namesSolution };
  if (studentImport && listModuleIds(target).includes(studentImport.student)) return studentImport;

  const helper = findFile(folder, target);
  if (!helper || !isHelper(folder, importer, helper)) return studentImport;
  // A leftover copy of the solution would be tested in the student's place, and sent to browsers.
  if (studentImport) {
    refuseLab(folder, [
      `${locate(specifier)}: \`${specifier.text}\` could mean the student's ${toFileName(studentImport.student)} or ${helper}. Delete or rename ${helper}.`,
    ]);
  }
  return { helper };
}

/** Tests that lie in starter/ or solution/ may have their helpers and data there too. */
function isHelper(folder: string, importer: string, file: string): boolean {
  const [part = "", ...rest] = file.split("/");
  if (part !== "starter" && part !== "solution") return part !== ".." && part !== "alternative";
  // Some file systems ignore case.
  const code = listStudentScripts(path.join(folder, part)).map((name) => name.toLowerCase());
  return importer.startsWith(`${part}/`) && !code.includes(rest.join("/").toLowerCase());
}

/** `statSync` throws for a path below a file, such as cases.json/index.ts. */
const isFile = (file: string): boolean => existsSync(file) && statSync(file).isFile();
