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

const here = path.dirname(fileURLToPath(import.meta.url));
const platform = path.resolve(here, "../../..");

const modules: Readonly<Record<string, string>> = {
  "@reconcile/api": path.join(platform, "labs/api/index.ts"),
  "@reconcile/vitest": path.join(here, "simulate.ts"),
  "@jest/globals": path.join(here, "jest.ts"),
};

/** Starts the id of a virtual module, through which tests import a student's file. */
const forTests = "\0student:";
/** Starts the id of a lab's own `@reconcile/vitest`. */
const forSimulate = "\0simulate:";

/** An import that would get the student's file in the lab gets the solution's. */
function resolveInLab(specifier: string, importer: string): string | undefined {
  const lab = findLab(importer);
  if (!lab) return undefined;
  const target = toPosix(path.relative(lab, path.join(path.dirname(importer), specifier)));
  const ids = listSolvedModules(lab);
  const isLocal = localSpecifier.test(specifier);
  const student =
    createAliasResolver(lab)(specifier) ?? (isLocal ? findStudentModule(ids, target) : undefined);
  const findFile = (id: string): string => toPosix(findSolvedFile(lab, toFileName(id)) ?? "");
  if (!student) return specifier.startsWith(".") ? undefined : findAliasedHelper(lab, specifier);
  if (ids.map(findFile).includes(toPosix(importer))) return findFile(student);
  // The id must not end like a file's name, or Vite would compile the module as that file.
  return forTests + Buffer.from(JSON.stringify([student, findFile(student)])).toString("hex");
}

function writeModuleForTests(encoded: string): string {
  const [id, file] = JSON.parse(Buffer.from(encoded, "hex").toString()) as [string, string];
  return [
    `import * as shared from ${JSON.stringify(file)};`,
    `import { forwardExports } from ${JSON.stringify(toPosix(path.join(here, "student-exports.ts")))};`,
    // Vite's module runner gives each module its exports under this name.
    `forwardExports(__vite_ssr_exports__, ${JSON.stringify(id)}, shared);`,
  ].join("\n");
}

const escapeGlob = (file: string): string => file.replace(/[()[\]{}*?!+@|]/g, "\\$&");

const labs: Plugin = {
  name: "reconcile-labs",
  enforce: "pre",
  config({ root = "." }) {
    const copies = listStarterCopies(path.resolve(root, "labs"));
    return { test: { exclude: copies.map(escapeGlob) } };
  },
  resolveId(specifier, importer = "") {
    const isOurs = toPosix(importer).startsWith(`${toPosix(platform)}/`);
    const lab = specifier === "@reconcile/vitest" && findLab(importer);
    if (lab) return forSimulate + Buffer.from(lab).toString("hex");
    if (specifier.endsWith(factoryQuery)) return undefined;
    const found = modules[specifier] ?? (isOurs ? undefined : resolveInLab(specifier, importer));
    if (found) return toPosix(found);
    if (!specifier.startsWith("@/")) return undefined;
    const file = path.join(platform, specifier.slice(2));
    return [`${file}.ts`, path.join(file, "index.ts"), file].map(toPosix).find(existsSync);
  },
  load(id) {
    if (id.startsWith(forTests)) return writeModuleForTests(id.slice(forTests.length));
    if (id.endsWith(factoryQuery)) return compileFactory(id.slice(0, -factoryQuery.length));
    if (!id.startsWith(forSimulate)) return undefined;
    const lab = Buffer.from(id.slice(forSimulate.length), "hex").toString();
    return writeSimulateModule(lab, here);
  },
};

export default {
  plugins: [labs],
  test: {
    dir: "labs",
    exclude: ["**/node_modules/**", "*/alternative/**"],
    globals: true,
    setupFiles: [modules["@jest/globals"] as string],
    // Labs follow Vitest 4, which keeps a spy's calls between tests.
    clearMocks: false,
    // A lab runs concurrent tests one at a time.
    maxConcurrency: 1,
  },
} satisfies ViteUserConfig;
