import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sourceFiles } from "@/scripts/build-tools/project-files";
import { root } from "@/scripts/launcher/root.mjs";
import config from "@/tsconfig.paths.json" with { type: "json" };
import released from "./released-imports.json" with { type: "json" };

const statement = /^(?:(?:import|export|\}) (?:[^"'`\n]* )?|.*await import\()"([@.][^"]+)"/gm;
const imports = sourceFiles(root)
  .filter((file) => /\.(tsx?|mjs)$/.test(file))
  .flatMap((file) =>
    [...readFileSync(path.join(root, file), "utf8").matchAll(statement)].map(([, source]) => ({
      file,
      source,
    })),
  );

it("only the fixtures of old releases import a module by its old path", () => {
  const oldPaths = Object.keys(config.compilerOptions.paths)
    .filter((pattern) => pattern !== "@/*" && !pattern.startsWith("@reconcile/"))
    .map((pattern) => pattern.replace("*", ".*"));
  const oldPath = new RegExp(`^(${oldPaths.join("|")})$`);
  const folders = imports
    .filter(({ source }) => oldPath.test(source!))
    .map(({ file }) => (file.startsWith("tests/ops/") ? "tests/ops" : file));
  expect([...new Set(folders)]).toEqual(["tests/ops"]);
});

// `override` copies a lesson's code into a course, so each of its imports has to work in every later release.
it("a built-in lesson imports only public modules, and those that a release offered already", () => {
  const isPromised = (source: string) =>
    source in released || /^(\.\/|@reconcile\/api$|@\/labs\/world\/)/.test(source);
  const ofLessons = imports.filter(({ file }) => /^content\/(?!.*\.test\.)/.test(file));
  expect(ofLessons.length).toBeGreaterThan(100);
  expect(ofLessons.filter(({ source }) => !isPromised(source!))).toEqual([]);
});
