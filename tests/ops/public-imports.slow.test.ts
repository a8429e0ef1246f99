/**
 * public-imports.json records the names in the manual's public modules. v1.6/lesson-imports.json has
 * the private ones that lessons imported when `override` copied them from 1.6. Lint keeps today's
 * lessons to the public modules.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sourceFiles } from "@/scripts/build-tools/project-files";
import { publicPatterns } from "@/scripts/dev-tools/lint/public-imports.mjs";
import { root } from "@/scripts/launcher/root.mjs";
import { loadPromisedImports, promisedImports } from "../helpers/promised-imports";
import recorded from "./public-imports.json" with { type: "json" };

const namesByModule: Readonly<Record<string, string>> = recorded;

/** Of a reference solution, only the names that lessons import are public. */
const isWhole = (name: string): boolean => !/^@\/labs\/[^/]+\/solution\b/.test(name);
const isPublic = (name: string): boolean => publicPatterns.some((pattern) => pattern.test(name));

it("records exactly the modules that the manual lists", () => {
  const modules = sourceFiles(root, ["cluster", "labs", "lib"])
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .map((file) => `@/${file.replace(/(\/index)?\.tsx?$/, "")}`);
  const listed = ["@reconcile/api", "@reconcile/vitest", ...modules].filter(isPublic);

  expect(Object.keys(recorded).filter(isWhole).sort()).toEqual(listed.filter(isWhole).sort());
  expect(Object.keys(recorded).filter((name) => !isPublic(name))).toEqual([]);
});

it("records every name that a built-in lesson imports", () => {
  const code = sourceFiles(root, ["content"]).filter((file) => /\.tsx?$/.test(file));
  const imported = code.flatMap((file) => {
    const text = readFileSync(path.join(root, file), "utf8");
    const statements = [...text.matchAll(/^import (?:type )?\{([^}]*)\} from "(@[^"]+)"/gm)];
    return statements.flatMap(([, list = "", source = ""]) =>
      listNames(list).map((name) => ({ file, source, name })),
    );
  });

  expect(imported.length).toBeGreaterThan(0);
  expect(
    imported.filter(({ source, name }) => !listNames(namesByModule[source] ?? "").includes(name)),
  ).toEqual([]);
});

/** The exported names in a list such as "a, b as c, type D". */
function listNames(list: string): string[] {
  return [...list.matchAll(/(?:^|,)\s*(?:type )?(\w+)/g)].map(([, name = ""]) => name);
}

it("has every recorded value", async () => {
  const values = Object.entries(await loadPromisedImports(root, "checkout"));
  expect(values.length).toBeGreaterThan(0);
  expect(values.filter(([, value]) => value === undefined)).toEqual([]);
});

it("has every recorded type", () => {
  const folder = mkdtempSync(path.join(root, "build", "public-imports-"));
  const config = {
    extends: path.join(root, "tsconfig.json"),
    compilerOptions: { incremental: false },
    // Next declares the types of the style sheets that figures import.
    include: ["imports.ts", path.join(root, "node_modules/next/types/global.d.ts")],
    exclude: [],
  };
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  writeFileSync(path.join(folder, "imports.ts"), promisedImports("checkout"));
  const tsc = path.join(root, "node_modules", "typescript7", "bin", "tsc");
  const { stdout, status } = spawnSync(process.execPath, [tsc, "-p", folder], { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
});
