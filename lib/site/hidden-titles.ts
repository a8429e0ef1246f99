import type { Catalog, CatalogLab } from "@/lib/classes/model/catalog";
import { projectRoot } from "@/lib/config/root";
import { diskFiles, type ContentFiles } from "@/lib/content/files/files";
import { hiddenTitlesFile, type TestTitle } from "@/lib/contract/lab";

/** The catalog for staff, in which the hidden tests of Vitest labs also have their real titles. */
export async function withHiddenTitles(
  catalog: Catalog,
  files: Pick<ContentFiles, "read"> = diskFiles(projectRoot()),
): Promise<Catalog> {
  const labs = new Map(catalog.labs);
  for (const [id, lab] of catalog.labs) {
    const text = lab.hasTimers && (await files.read(`build/labs/${id}/${hiddenTitlesFile}`));
    if (text) labs.set(id, addTitles(lab, JSON.parse(text) as Record<string, string>));
  }
  return { ...catalog, labs };
}

/** The number stays, because that is how students know the test. */
function addTitles(lab: CatalogLab, titles: Readonly<Record<string, string>>): CatalogLab {
  const addTitle = (test: TestTitle): TestTitle => {
    if (!Object.hasOwn(titles, test.id)) return test;
    const real = titles[test.id];
    return { ...test, title: { en: `${test.title.en}: ${real}`, zh: `${test.title.zh}：${real}` } };
  };
  return { ...lab, tests: lab.tests.map(addTitle) };
}
