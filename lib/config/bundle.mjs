/**
 * Tells the build which files a step has bundled, so that it runs the step again when one of them changes.
 * This is JavaScript, because scripts/build-tools/run-bundled.mjs needs it before anything is compiled.
 */
import { appendFileSync } from "node:fs";
import path from "node:path";

/**
 * esbuild's `build`, for all code that a build step runs.
 *
 * @type {typeof import("esbuild").build}
 */
export const bundle = async (options) => {
  // The container image has commands that import this file, and no esbuild.
  const { build } = await import("esbuild");
  const result = await build({ ...options, metafile: true });
  reportInputs(options.absWorkingDir ?? ".", Object.keys(result.metafile.inputs));
  return result;
};

/**
 * Adds to the inputs of the running build step. Outside a step, it does nothing.
 *
 * @param {string} folder
 * @param {readonly string[]} files relative to that folder
 */
export function reportInputs(folder, files) {
  const list = process.env.RECONCILE_STEP_INPUTS;
  if (!list) return;
  const lines = files.map((file) => `${path.resolve(/* turbopackIgnore: true */ folder, file)}\n`);
  appendFileSync(/* turbopackIgnore: true */ list, lines.join(""));
}
