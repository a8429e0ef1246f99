import path from "node:path";
import { transform } from "esbuild";
import type { LabManifest, LabPreview } from "../../contract/lab";
import type { SourceFiles } from "../../contract/report";
import { compile, type CompiledFor, type CompiledModule } from "../compile";
import { describeBundle } from "./describe-bundle";
import { digest, writeFileAtomic } from "../../files";
import { LabError } from "./lab-error";

/**
 * Writes what browsers need for a lab's preview: the bundle of preview.ts, and the reference
 * solution in compiled form.
 * @param target the lab's folder in the build
 */
export async function publishPreview(
  target: string,
  lab: CompiledFor & Pick<LabManifest, "id">,
  bundle: string,
  solution: SourceFiles,
): Promise<LabPreview> {
  const { groups, tests } = describeBundle(bundle);
  const [group] = groups;
  if (!group || groups.length > 1 || tests.length === 0)
    throw new LabError(`labs/${lab.id}/preview.ts must have one group, with at least one test.`);
  const compiled = compile(solution, lab);
  if (!compiled.ok) {
    throw new LabError(
      `labs/${lab.id}: the solution does not compile. ${JSON.stringify(compiled.stop)}`,
    );
  }
  const solutionModules = compiled.modules.filter((module) => module.path in solution);
  const references = JSON.stringify(await Promise.all(solutionModules.map(minifyModule)));
  writeFileAtomic(path.join(target, "preview.js"), bundle);
  writeFileAtomic(path.join(target, "preview.json"), references);
  return { version: digest(bundle, references), title: group.title, scenes: tests };
}

/** Compiled code keeps the source's comments and layout, which students must not get. */
async function minifyModule(module: CompiledModule): Promise<CompiledModule> {
  const { code } = await transform(module.code, {
    minifyWhitespace: true,
    minifyIdentifiers: true,
    legalComments: "none",
    charset: "utf8",
  });
  // Browsers expect the extra function of a module that counts loop iterations.
  return { ...module, code: `(function(){return ${code}})` };
}
