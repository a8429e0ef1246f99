import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import { labFiles, type TestList } from "@/lib/grader/browser/lab-files";
import { writeFileAtomic } from "@/lib/files";

/**
 * Copies the parts of built labs that browsers may see to public/, and nothing else.
 * @param only the labs to publish; all of them by default
 * @param keepOld whether to keep earlier versions, for pages that are open
 */
export function publishLabs(
  root: string,
  { only, keepOld = false }: { only?: readonly string[]; keepOld?: boolean },
): void {
  const built = path.join(root, "build", "labs");
  const published = path.join(root, "public", "_reconcile", "labs");
  const ids = existsSync(built)
    ? readdirSync(built).filter((id) => existsSync(path.join(built, id, "manifest.json")))
    : [];
  for (const id of only ?? ids) {
    const { version, bundles, preview, tests, fuel } = JSON.parse(
      readFileSync(path.join(built, id, "manifest.json"), "utf8"),
    ) as LabManifest;
    const copies = {
      [labFiles.bundle(version)]: bundles.visible,
      [labFiles.testSources(version)]: "tests.json",
      ...(preview && {
        [labFiles.previewBundle(preview.version)]: "preview.js",
        [labFiles.previewReferences(preview.version)]: "preview.json",
      }),
    };
    for (const [name, source] of Object.entries(copies))
      writeFileAtomic(path.join(published, id, name), readFileSync(path.join(built, id, source)));
    const list: TestList = {
      tests: tests.filter(({ hidden }) => !hidden),
      fuel: { limit: fuel.limit },
    };
    writeFileAtomic(path.join(published, id, labFiles.testList(version)), JSON.stringify(list));
    const others = [labFiles.testList(version), labFiles.mistakes(version)];
    if (!keepOld) keepOnly(path.join(published, id), [...Object.keys(copies), ...others]);
  }
  keepOnly(published, ids);
}

export function keepOnly(folder: string, names: readonly string[]): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder))
    if (!names.includes(name)) rmSync(path.join(folder, name), { recursive: true, force: true });
}
