import { transform } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import type { QuestionGenerator } from "@/lib/contract/generated-question";
import { builtInLabs } from "../schema/built-in";
import { diskFiles, type ContentFiles } from "../files/files";
import { noteBuildError } from "../files/load-module";
import { dependOn, reuseSaved } from "../files/reuse";
import type { CourseGenerator } from "../model/types";

export interface CompiledGenerator extends Pick<CourseGenerator, "ownReferences"> {
  /** A minified ES module. */
  readonly script: string;
  /** The script's default export. */
  readonly generator: QuestionGenerator;
}

/**
 * Compiles a generator with everything that it imports. An error names the file and line of the first problem.
 * @param file its path from `root`
 * @param files with them, a build saves the bundle
 */
export async function compileGenerator(
  root: string,
  file: string,
  files: ContentFiles = diskFiles(root),
): Promise<CompiledGenerator> {
  const bundled = await reuseSaved(files, `generator ${file}`, (files) =>
    bundleGenerator(files, root, file),
  );
  const { script, commonJs, ownReferences } = bundled;
  const module: { exports: { default?: Partial<QuestionGenerator> } } = { exports: {} };
  new Function("module", commonJs)(module);
  const { title, section, examOnly, proposed, generate } = module.exports.default ?? {};
  if (typeof section !== "string" || typeof generate !== "function")
    throw new Error('it must have the form: export default generator({ section: "…", draw })');
  return { script, generator: { title, section, examOnly, proposed, generate }, ownReferences };
}

async function bundleGenerator(files: ContentFiles, root: string, file: string) {
  const { outputFiles, metafile } = await bundle({
    absWorkingDir: root,
    entryPoints: [`./${file}`],
    bundle: true,
    write: false,
    metafile: true,
    minify: true,
    format: "esm",
    target: "es2022",
    charset: "utf8",
    logLevel: "silent",
  }).catch(async (error: unknown) => {
    throw await noteBuildError(error, file, files);
  });
  const inputs = Object.keys(metafile.inputs);
  await dependOn(files, inputs);
  const hidden = inputs.find((input) => /(^|\/)labs\/[^/]+\/hidden(\.ts$|\/)/.test(input));
  if (hidden) throw new Error(`it imports ${hidden}, which must never reach a browser`);
  const references = inputs.flatMap(
    (input) => /(?:^|\/)labs\/([^/]+)\/(?:solution|alternative)\//.exec(input)?.[1] ?? [],
  );
  const ownReferences = [...new Set(references)].filter((lab) => !builtInLabs.has(lab)).sort();

  const script = outputFiles[0]?.text ?? "";
  // The checks run this script rather than the source, so they see what a browser gets.
  const { code: commonJs } = await transform(script, { format: "cjs" });
  return { script, commonJs, ownReferences, issues: [] };
}
