/**
 * Lets Vitest itself run the tests of a course's labs against their solutions. A course's
 * vitest.config.js imports this file. Vite loads it before any alias exists, so its imports are
 * relative, and have their endings.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin, ViteUserConfig } from "vitest/config";
import { findStudentModule, localSpecifier, toFileName } from "../../contract/module-ids.ts";
import { compileFactory, factoryQuery, writeSimulateModule } from "./module-factories.ts";
import {
  createAliasResolver,
  findAliasedHelper,
  findLab,
  findSolvedFile,
  listSolvedModules,
  listStarterCopies,
  toPosix,
} from "./solved-files.ts";

const adapterFolder = path.dirname(fileURLToPath(import.meta.url));
const platformRoot = path.resolve(adapterFolder, "../../..");

const adapterModules: Readonly<Record<string, string>> = {
  "@reconcile/api": path.join(platformRoot, "labs/api/index.ts"),
  "@reconcile/vitest": path.join(adapterFolder, "simulate.ts"),
  "@jest/globals": path.join(adapterFolder, "jest.ts"),
};

/** Starts the id of a virtual module, through which tests import a student's file. */
const studentModulePrefix = "\0student:";
/** Starts the id of a lab's own `@reconcile/vitest`. */
const simulateModulePrefix = "\0simulate:";

/**
 * Resolves an import in a lab's folder. Where the grader would give the student's file, Vitest gets
 * the solution's. Returns undefined to leave the import to Vite.
 */
function resolveInLab(specifier: string, importer: string): string | undefined {
  const lab = findLab(importer);
  if (!lab) return undefined;
  const target = toPosix(path.relative(lab, path.join(path.dirname(importer), specifier)));
  const solvedIds = listSolvedModules(lab);
  const isLocal = localSpecifier.test(specifier);
  const studentModuleId =
    createAliasResolver(lab)(specifier) ??
    (isLocal ? findStudentModule(solvedIds, target) : undefined);
  const findFile = (id: string): string => toPosix(findSolvedFile(lab, toFileName(id)) ?? "");
  // The import names no student's module. Vite resolves a relative path; an alias may name a test
  // helper.
  if (!studentModuleId)
    return specifier.startsWith(".") ? undefined : findAliasedHelper(lab, specifier);
  // One solved file imports another directly.
  if (solvedIds.map(findFile).includes(toPosix(importer))) return findFile(studentModuleId);
  // A test or a helper gets a virtual module. Its id is in hex, because Vite would compile a module
  // whose id ends like a file's name as that file.
  return (
    studentModulePrefix +
    Buffer.from(JSON.stringify([studentModuleId, findFile(studentModuleId)])).toString("hex")
  );
}

/** Writes the virtual module for an id that `resolveInLab` encoded. */
function writeModuleForTests(encoded: string): string {
  const [id, file] = JSON.parse(Buffer.from(encoded, "hex").toString()) as [string, string];
  return [
    `import * as shared from ${JSON.stringify(file)};`,
    `import { forwardExports } from ${JSON.stringify(toPosix(path.join(adapterFolder, "student-exports.ts")))};`,
    // Vite's module runner gives each module its exports under this name.
    `forwardExports(__vite_ssr_exports__, ${JSON.stringify(id)}, shared);`,
  ].join("\n");
}

const escapeGlob = (file: string): string => file.replace(/[()[\]{}*?!+@|]/g, "\\$&");

const labsPlugin: Plugin = {
  name: "reconcile-labs",
  enforce: "pre",
  config({ root = "." }) {
    const copies = listStarterCopies(path.resolve(root, "labs"));
    return { test: { exclude: copies.map(escapeGlob) } };
  },
  resolveId(specifier, importer = "") {
    const isPlatformFile = toPosix(importer).startsWith(`${toPosix(platformRoot)}/`);
    const lab = specifier === "@reconcile/vitest" && findLab(importer);
    if (lab) return simulateModulePrefix + Buffer.from(lab).toString("hex");
    if (specifier.endsWith(factoryQuery)) return undefined;
    const found =
      adapterModules[specifier] ?? (isPlatformFile ? undefined : resolveInLab(specifier, importer));
    if (found) return toPosix(found);
    if (!specifier.startsWith("@/")) return undefined;
    const file = path.join(platformRoot, specifier.slice(2));
    return [`${file}.ts`, path.join(file, "index.ts"), file].map(toPosix).find(existsSync);
  },
  load(id) {
    if (id.startsWith(studentModulePrefix))
      return writeModuleForTests(id.slice(studentModulePrefix.length));
    if (id.endsWith(factoryQuery)) return compileFactory(id.slice(0, -factoryQuery.length));
    if (!id.startsWith(simulateModulePrefix)) return undefined;
    const lab = Buffer.from(id.slice(simulateModulePrefix.length), "hex").toString();
    return writeSimulateModule(lab, adapterFolder);
  },
};

export default {
  plugins: [labsPlugin],
  test: {
    dir: "labs",
    exclude: ["**/node_modules/**", "*/alternative/**"],
    globals: true,
    setupFiles: [adapterModules["@jest/globals"] as string],
    // A lab keeps a spy's calls between tests.
    clearMocks: false,
    // A lab runs concurrent tests one at a time.
    maxConcurrency: 1,
  },
} satisfies ViteUserConfig;
