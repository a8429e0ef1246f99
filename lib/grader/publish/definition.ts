import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { bundle } from "@/lib/config/bundle.mjs";
import type { LabDefinition, LabSettings } from "../../contract/lab";
import { checkFields } from "./definition-fields";
import { LabError } from "./lab-error";
import { inferDefinition, isVitestLab } from "./vitest/folder";
import { withoutHiddenHelpers } from "./vitest/hidden-helpers";

/**
 * Reads a lab's definition as it is on disk now.
 * @param root the folder whose tsconfig.json resolves `@/`. Without one, the nearest above the lab does
 * @throws LabError if it does not compile
 */
export async function loadDefinition(root: string, folder: string): Promise<LabDefinition> {
  const settings = await loadSettings(root, folder);
  if (isVitestLab(folder)) {
    const lab = inferDefinition(folder, settings);
    return settings.files ? lab : withoutHiddenHelpers(folder, lab);
  }
  if (!settings.files) {
    throw new LabError(
      `${folder}: a lab needs a *.test.ts beside solution/, or else a tests.ts and a lab.ts that calls defineLab.`,
    );
  }
  if (Object.keys(settings.stages ?? {}).length === 0) {
    throw new LabError(
      `${folder}/lab.ts: \`stages\` is missing or empty. Add the minutes for each group id in tests.ts, as in stages: { queue: 20 }`,
    );
  }
  return settings as LabDefinition;
}

/** Evaluates lab.ts, if there is one. It is bundled first, so Node needs no TypeScript loader. */
export async function loadSettings(root: string, folder: string): Promise<LabSettings> {
  const file = path.join(folder, "lab.ts");
  if (!existsSync(file)) return {};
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
  const module = { exports: {} as { default?: LabSettings } };
  new Function("require", "module", outputFiles[0]?.text ?? "")(createRequire(file), module);
  if (!module.exports.default) throw new LabError(`${file} needs a default export.`);
  checkFields(file, module.exports.default);
  return module.exports.default;
}
