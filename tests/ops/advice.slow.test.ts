/** Commands that the docs and messages tell people to type. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { isUnitTest, sourceFiles } from "@/scripts/build-tools/project-files";
import { root } from "@/scripts/launcher/root.mjs";

/** The lines below these folders, and of the README, that match. */
function linesWith(pattern: RegExp, folders: readonly string[]): string[] {
  const files = sourceFiles(root, folders).filter(
    (name) => /\.(mdx?|tsx?|mjs|yaml)$/.test(name) && !isUnitTest(name),
  );
  return ["README.md", "CHANGELOG.md", ...files].flatMap((file) =>
    readFileSync(path.join(root, file), "utf8")
      .split("\n")
      .filter((line) => pattern.test(line))
      .map((line) => `${file}: ${line}`),
  );
}

it("never fetches the package `reconcile`, which on the npm registry is somebody else's", () => {
  const fetches = /\b(npx|npm (exec|x|i|install|add))( -(?!-no-install)\S+)* reconcile(?![\w-])/;
  const everywhere = [
    "app",
    "cluster",
    "content",
    "deploy",
    "docs",
    "examples",
    "labs",
    "lib",
    "scripts",
  ];
  expect(linesWith(fetches, everywhere)).toEqual([]);
});

it("gives no advice in the docs that only a POSIX shell understands", () => {
  const posixOnly = /\b[A-Z][A-Z_]+=\S* +(npm|npx|node|docker) |echo .*>> *\.env/;
  expect(linesWith(posixOnly, ["docs"])).toEqual([]);
});
