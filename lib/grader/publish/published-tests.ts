/** The parts of a lab's tests that are published to students, besides the bundle. */
import path from "node:path";
import { fullSourcesFile } from "../../contract/hidden-tests";
import type { LabDefinition, LabManifest } from "../../contract/lab";
import type { TestSources } from "../../contract/test-sources";
import { writeFileAtomic } from "../../files";
import type { TestBundles } from "./bundle-lab";
import { describeBundle } from "./describe-bundle";
import { relativePath } from "./exposure";
import type { PublishOptions } from "./publish-lab";
import { testSources } from "./test-sources";

export function findHiddenAccess(
  { root, folder, isBuiltIn, isOverridden }: PublishOptions,
  { opensHiddenTests }: LabDefinition,
  { visible, full, comparesWithReference }: TestBundles,
): NonNullable<LabManifest["hiddenTests"]> {
  if (isBuiltIn && !isOverridden) return "with-solution";
  if (!opensHiddenTests) return "closed";

  const importsReference = full?.inputs
    .filter((input) => !visible.inputs.includes(input))
    .map((input) => relativePath(folder, path.resolve(root, input)))
    .some((name) => /^(solution|alternative)\//.test(name));
  return importsReference || comparesWithReference ? "with-solution" : "open";
}

/** Writes the sources of the visible tests, which are public, and those of all tests, which are not. */
export function writeTestSources(
  { root, folder, isBuiltIn }: PublishOptions,
  target: string,
  { tests }: LabManifest,
  { visible, full, declarations, bodies, sites, testFiles }: TestBundles,
): void {
  const visibleIds = tests.flatMap(({ id, hidden }) => (hidden ? [] : id));
  const pickVisible = <T>(find: (id: string) => T): Record<string, NonNullable<T>> =>
    Object.fromEntries(visibleIds.map((id) => [id, find(id)]).filter(([, value]) => value));
  const siteByTest = sites ?? describeBundle(visible.code).sites;
  const published: TestSources = {
    ...testSources(root, folder, visible, testFiles),
    declarations: declarations && pickVisible((id) => declarations[id]),
    bodies: pickVisible((id) => bodies.get(siteByTest[id] ?? "")),
  };
  writeFileAtomic(path.join(target, "tests.json"), JSON.stringify(published));

  // `check` reads the whole sources of an author's lab.
  if (isBuiltIn && !full) return;
  const known = isBuiltIn ? published.files.map((file) => file.path) : [];
  const all = { ...testSources(root, folder, full ?? visible, testFiles, known), declarations };
  writeFileAtomic(path.join(target, fullSourcesFile), JSON.stringify(all));
}
