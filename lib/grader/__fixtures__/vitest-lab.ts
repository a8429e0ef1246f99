import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { JsonAssertionResult, JsonTestResults } from "vitest/node";
import { root } from "@/scripts/launcher/root.mjs";
import { hiddenTitlesFile, type LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { loadQuickJs } from "../engine/quickjs";
import type { StartOptions } from "../harness/protocol";
import { engineCode } from "../publish/engine-code";
import { fullSourcesFile } from "../../contract/hidden-tests";
import type { TestSources } from "../../contract/test-sources";
import { writeFileAtomic } from "../../files";
import { checkFileUseAcrossLabs } from "../publish/exposure";
import { gradeHere, publishLab } from "../publish/publish-lab";
import { gradeInV8 } from "./grading";

export interface PublishedLab {
  readonly manifest: LabManifest;
  /** The files that a browser gets. */
  readonly bundle: string;
  readonly testSources: string;
  readonly hiddenTitles: Readonly<Record<string, string>>;
  readonly fullBundle: string;
  readonly notes: { readonly lines: TestSources };
  /** Grades in the server's engine. */
  grade(files: SourceFiles): Promise<Report>;
  /** Runs the visible tests, as a browser does. */
  run(files: SourceFiles, start?: Partial<StartOptions>): Promise<Report>;
}

let engines: ReturnType<typeof loadQuickJs> | undefined;

/** Calls `use` with a temporary folder that has these files. */
export async function withFolder<T>(
  files: SourceFiles,
  use: (folder: string) => T | Promise<T>,
): Promise<T> {
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "vitest 实验 ")));
  const folder = path.join(scratch, "sample");
  try {
    for (const [name, text] of Object.entries(files))
      writeFileAtomic(path.join(folder, name), text);
    return await use(folder);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

export const inFolder = (folder: string, files: SourceFiles): SourceFiles =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

/** Has Vitest itself run the tests of a course whose only lab has these files. */
export function runUnderVitest(files: SourceFiles): Promise<JsonAssertionResult[]> {
  const config = path.join(root, "lib/grader/under-vitest/config.ts");
  const course = {
    ...inFolder("labs/sample", files),
    "package.json": '{ "type": "module" }',
    "vitest.config.js": `export { default } from ${JSON.stringify(config)};`,
  };
  return withFolder(course, (cwd) => {
    symlinkSync(path.join(root, "node_modules"), path.join(cwd, "node_modules"), "junction");
    const flags = ["--maxWorkers=1", "--testTimeout=0", "--reporter=json", "--outputFile=out.json"];
    const program = path.join(root, "node_modules/vitest/vitest.mjs");
    spawnSync(process.execPath, [program, "run", ...flags], { cwd });
    const output = readFileSync(path.join(cwd, "out.json"), "utf8");
    const { testResults } = JSON.parse(output) as JsonTestResults;
    const broken = testResults.find(({ message }) => message);
    if (broken) throw new Error(`${broken.name}: ${broken.message}`);
    return testResults
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .flatMap(({ assertionResults }) => assertionResults);
  });
}

/**
 * Publishes a lab with these files, under the id "sample".
 * @param others the ids of more labs, whose files start with `../<id>/`
 */
export function publishFiles(files: SourceFiles, others: string[] = []): Promise<PublishedLab> {
  return withFolder(files, async (folder) => {
    const buildDir = path.dirname(folder);
    engines ??= loadQuickJs(await engineCode(root));
    const engineFor = await engines;
    const ids = ["sample", ...others];
    for (const id of ids)
      await publishLab({ root, folder: path.join(buildDir, id), buildDir, engineFor });
    checkFileUseAcrossLabs(buildDir, ids, ids);
    const read = (name: string) => readFileSync(path.join(buildDir, "labs/sample", name), "utf8");
    const manifest = JSON.parse(read("manifest.json")) as LabManifest;
    const engine = await engineFor(read("full.js"));
    const bundle = read("visible.js");
    return {
      manifest,
      bundle,
      fullBundle: read("full.js"),
      notes: { lines: JSON.parse(read(fullSourcesFile)) as TestSources },
      testSources: read("tests.json"),
      hiddenTitles: JSON.parse(manifest.hasTimers ? read(hiddenTitlesFile) : "{}") as Record<
        string,
        string
      >,
      grade: (code) => gradeHere(engine, manifest, code, 1),
      run: (code, start) => gradeInV8(manifest, bundle, code, { seed: 1, ...start }),
    };
  });
}
