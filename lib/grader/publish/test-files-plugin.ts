/** Prepares a lab's tests.ts, its hidden.ts and their helpers while they are bundled. */
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import ts from "typescript";
import type { TestBody } from "../../contract/test-sources";
import { applyEdits } from "../compile/edits";
import { relativePath } from "./exposure";
import { openChangedModules } from "./replaced-exports";
import { listNodes, parseFile } from "./syntax";
import { findCopyableTests } from "./test-bodies";

/** These paths, relative to the folder of all labs, hold no author's tests. */
const notByAuthor = /^(\.\.|api|world)[\\/]|node_modules/;

interface Options {
  readonly root: string;
  readonly folder: string;
  /** Whether tests may replace the exports of a student's modules. */
  readonly replacesExports: boolean;
  /** With this, the tests can be copied. It receives their functions, by site. */
  readonly bodies?: Map<string, TestBody>;
}

export function createTestFilesPlugin({ root, folder, replacesExports, bodies }: Options): Plugin {
  const harness = (name: string) => JSON.stringify(path.join(root, "lib/grader/harness", name));
  // Imports are hoisted. At the end of a file, they leave the line numbers as they are.
  const imports = [
    `import { openModule as __openModule } from ${harness("loader.ts")};`,
    `import { copyable as __copyable } from ${harness("scratch.ts")};`,
  ].join("");
  // esbuild resolves symbolic links in the paths that it reports.
  const labs = realpathSync(path.dirname(folder));
  const lab = path.join(labs, path.basename(folder));

  function prepare(file: string): string | undefined {
    const name = relativePath(lab, file);
    const text = readFileSync(file, "utf8");
    const hasTests = bodies !== undefined && !name.startsWith("../") && text.includes(".test(");
    if (!hasTests && !replacesExports) return undefined;

    const source = parseFile(file, text);
    // An added import would turn a CommonJS file into a module.
    if (!ts.isExternalModule(source)) return undefined;
    const nodes = listNodes(source);
    const copyable = findCopyableTests(hasTests ? nodes : [], name, "__copyable");
    for (const [site, body] of copyable.bodies) bodies?.set(site, body);
    const edits = [...copyable.edits, ...(replacesExports ? openChangedModules(nodes) : [])];
    return edits.length > 0 ? `${applyEdits(text, edits).text}\n${imports}` : undefined;
  }

  return {
    name: "test-files",
    setup(build) {
      build.onLoad({ filter: /\.m?[jt]s$/ }, ({ path: file }) => {
        const contents = notByAuthor.test(path.relative(labs, file)) ? undefined : prepare(file);
        return contents === undefined ? undefined : { contents, loader: "default" };
      });
    },
  };
}
