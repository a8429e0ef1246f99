/**
 * tsx scripts/dev-tools/check-code.ts types|lint [the tool's arguments]
 *
 * Runs the type checker or the linter on everything but authors' folders, which `npm run check` covers.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import config from "@/tsconfig.json" with { type: "json" };
import { sourceFiles } from "../build-tools/project-files";
import { finished, startNode } from "../launcher/children.mjs";
import { root } from "../launcher/root.mjs";
import { listAuthorsFolders } from "./authors-folders";
import { findWholePageRules, wholePageAdvice } from "./lint/style-sheets";

const [tool, ...args] = process.argv.slice(2);
const files = sourceFiles(root);
const leftOut = listAuthorsFolders(files);

/** The type checker takes no exclusions as arguments, so they need a project of their own. */
function writeProject(): string {
  const file = path.join(root, "build", "tsconfig.types.json");
  const exclude = [...config.exclude, ...leftOut].map((name) => `../${name}`);
  writeFileAtomic(file, JSON.stringify({ extends: "../tsconfig.json", exclude }));

  return file;
}

function lintStyleSheets(): string[] {
  return files
    .filter((file) => file.endsWith(".css") && !leftOut.some((name) => file.startsWith(name)))
    .flatMap((file) =>
      findWholePageRules(readFileSync(path.join(root, file), "utf8")).map(
        (line) => `${file}:${line}: ${wholePageAdvice}`,
      ),
    );
}

const command =
  tool === "types"
    ? ["node_modules/typescript7/bin/tsc", "--noEmit", "--project", writeProject()]
    : ["node_modules/oxlint/bin/oxlint", ...leftOut.map((name) => `--ignore-pattern=${name}**`)];

const exitCode = await finished(startNode([...command, ...args], { cwd: root, stdio: "inherit" }));

const styleErrors = tool === "lint" ? lintStyleSheets() : [];
for (const error of styleErrors) console.error(error);

process.exitCode = styleErrors.length > 0 ? 1 : exitCode;
