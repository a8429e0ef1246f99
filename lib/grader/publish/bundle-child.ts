import { existsSync } from "node:fs";
import path from "node:path";
import { bundle } from "@/lib/config/bundle.mjs";
import { engineCode } from "./engine-code";
import { digest, writeFileAtomic } from "../../files";
import { Inputs } from "./inputs";

/**
 * Bundles the server's grader process to build/grader/child.mjs, and beside it the engine, its thread
 * and the thread for trusted code. Does nothing if the sources are unchanged.
 * @returns whether it was rebuilt
 */
export async function bundleChild(root: string, buildDir: string): Promise<boolean> {
  const target = path.join(buildDir, "grader");
  const engine = await engineCode(root);
  const inputs = new Inputs(root, path.join(target, "child.inputs.json"), [digest(engine)]);
  if (existsSync(path.join(target, "child.mjs")) && inputs.unchanged()) return false;

  const result = await bundle({
    entryPoints: {
      child: "./lib/grader/server/child.ts",
      engine: "./lib/grader/engine/thread-main.ts",
      trusted: "./lib/grader/trusted/worker.ts",
    },
    outdir: target,
    outExtension: { ".js": ".mjs" },
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    platform: "node",
    format: "esm",
    target: "node26",
    minify: true,
    legalComments: "none",
    logLevel: "silent",
    // TypeScript is a CommonJS library and needs `require`.
    banner: {
      js: 'import { createRequire as nodeRequire } from "node:module"; const require = nodeRequire(import.meta.url); const __filename = "child.mjs", __dirname = ".";',
    },
  });
  inputs.forget();
  writeFileAtomic(path.join(target, "quickjs.wasm"), engine);
  for (const file of result.outputFiles) writeFileAtomic(file.path, file.contents);
  inputs.remember(Object.keys(result.metafile.inputs));
  return true;
}
