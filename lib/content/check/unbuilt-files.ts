/**
 * For the preview: finds mistakes in the files that a build accepts as they are. They fail only
 * `npm run check`, so they are warnings here.
 */
import path from "node:path/posix";
import { transform, type TransformFailure } from "esbuild";
import * as z from "zod";
import { messageOf } from "@/lib/contract/message-of";
import { predictionsFile } from "../document/predictions";
import type { ContentFiles } from "../files/files";
import { bundleModule } from "../files/load-module";
import { reuse } from "../files/reuse";
import { projectRoot } from "../files/root";
import { parseYaml } from "../files/yaml";
import { warningAt, type ContentIssue } from "../issues/issue";
import type { LessonFolder } from "../model/lesson-folder";

/** Compiles a lesson's predictions.ts, without running it. */
export async function checkPredictionsFile(
  files: ContentFiles,
  { documents }: LessonFolder,
): Promise<ContentIssue[]> {
  const [text] = Object.values(documents);
  if (!text) return [];

  const file = path.join(path.dirname(text.file), predictionsFile);
  return reuse(files, `predictions ${file}`, (files) => checkBundle(files, file));
}

async function checkBundle(files: ContentFiles, file: string): Promise<ContentIssue[]> {
  if ((await files.read(file)) === null) return [];

  try {
    await bundleModule(projectRoot(), file, files);
    return [];
  } catch (error) {
    const message = `this file cannot be compiled: ${messageOf(error)}`;
    return [warningAt("prediction-unproven", file, 1, message)];
  }
}

/** Checks the syntax of a lab's starter, and of its YAML files, such as mutants.yaml. */
export function checkLabSyntax(files: ContentFiles, lab: string): Promise<ContentIssue[]> {
  return reuse(files, `lab syntax ${lab}`, async (files) => {
    const issues: ContentIssue[] = [];

    for (const file of await files.list(`labs/${lab}`)) {
      const read = async () => (await files.read(file)) ?? "";
      if (/\/starter\/.*\.ts$/.test(file)) issues.push(...(await checkCode(file, await read())));
      else if (/^labs\/[^/]+\/[^/]+\.yaml$/.test(file))
        issues.push(...checkYaml(file, await read()));
    }
    return issues;
  });
}

async function checkCode(file: string, source: string): Promise<ContentIssue[]> {
  try {
    await transform(source, { loader: "ts", logLevel: "silent" });
    return [];
  } catch (error) {
    const { errors } = error as Partial<TransformFailure>;
    if (!errors) throw error;

    return errors.map(({ location, text }) =>
      warningAt("mdx-syntax", file, location?.line ?? 1, text),
    );
  }
}

function checkYaml(file: string, source: string): ContentIssue[] {
  return parseYaml(z.unknown(), source, { file })
    .issues.filter(({ level }) => level === "error")
    .map((issue) => ({ ...issue, level: "warning" }));
}
