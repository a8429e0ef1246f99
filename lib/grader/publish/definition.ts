import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { bundle } from "@/lib/config/bundle.mjs";
import type { LabDefinition } from "../../contract/lab";
import { LabError } from "./lab-error";

/**
 * Evaluates a lab's lab.ts as it is on disk now. It is bundled first, so Node needs no TypeScript loader.
 * @param root the folder whose tsconfig.json resolves `@/`. Without one, the nearest above the lab does
 * @throws LabError if it does not compile
 */
export async function loadDefinition(root: string, folder: string): Promise<LabDefinition> {
  const file = path.join(folder, "lab.ts");
  const tsconfig = path.join(root, "tsconfig.json");
  const { outputFiles } = await bundle({
    entryPoints: [file],
    absWorkingDir: root,
    ...(existsSync(tsconfig) && { tsconfig }),
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
    logLevel: "silent",
  }).catch((error: Error) => {
    throw new LabError(error.message);
  });
  const module = { exports: {} as { default: LabDefinition } };
  new Function("require", "module", outputFiles[0]?.text ?? "")(createRequire(file), module);
  return module.exports.default;
}
