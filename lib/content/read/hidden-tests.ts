import { fullSourcesFile, type OpenedTests } from "@/lib/contract/hidden-tests";
import type { LabManifest } from "@/lib/contract/lab";
import type { TestSources } from "@/lib/contract/test-sources";
import type { ContentFiles } from "../files/files";

/** The caller must have asked whether the viewer may run them. The lab must have hidden tests. */
export async function readOpenedTests(files: ContentFiles, lab: LabManifest): Promise<OpenedTests> {
  const [bundle, visibleJson, fullJson] = await Promise.all([
    readInstalled(files, `build/labs/${lab.id}/${lab.bundles.full}`),
    readInstalled(files, `build/labs/${lab.id}/tests.json`),
    readInstalled(files, `build/labs/${lab.id}/${fullSourcesFile}`),
  ]);
  const visible = JSON.parse(visibleJson) as TestSources;
  const full = JSON.parse(fullJson) as TestSources;
  const withTexts = full.files.map(
    (file) => visible.files.find(({ path }) => path === file.path) ?? file,
  );
  return {
    version: lab.version,
    tests: lab.tests.map((test) => ({ ...test, hidden: false })),
    // The bundle is one expression, whose value is the harness's GuestApi.
    bundle: `${bundle.trimEnd()}.showHiddenTests()\n`,
    sources: { ...full, files: withTexts },
  };
}

export async function readInstalled(files: ContentFiles, file: string): Promise<string> {
  const text = await files.read(file);
  if (text === null) throw new Error(`${file} is missing from this installation.`);
  return text;
}
