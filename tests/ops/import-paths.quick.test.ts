import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sourceFiles } from "@/scripts/build-tools/project-files";
import { root } from "@/scripts/launcher/root.mjs";
import { importStatement } from "@/scripts/shared/content-check/house-rules/lines";
import config from "@/tsconfig.paths.json" with { type: "json" };

const imports = sourceFiles(root)
  .filter((file) => /\.(tsx?|mjs)$/.test(file))
  .flatMap((file) =>
    [...readFileSync(path.join(root, file), "utf8").matchAll(importStatement)].map(
      ([, source]) => ({
        file,
        source,
      }),
    ),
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
