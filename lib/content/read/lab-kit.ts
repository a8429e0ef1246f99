import { borrowedSourcesFile } from "@/lib/contract/borrowed-files";
import type { LabManifest } from "@/lib/contract/lab";
import type { StarterHashes } from "@/lib/contract/starter-changes";
import { declarationOf, type TestFile, type TestSources } from "@/lib/contract/test-sources";
import type { Text } from "@/lib/contract/text";
import { locales, type Locale } from "@/lib/i18n/locales";
import type { ContentFiles } from "../files/files";
import { timerTypes } from "@/lib/contract/language/timers";
import { findTextFiles } from "../course/languages";
import { readInstalled } from "./hidden-tests";

/** A lab, with the fingerprints that tell which files its student has edited. */
export type KitLab = LabManifest & StarterHashes;

/** Everything needed to work on a lab outside the browser. A site sends no more than the lab's page has. */
export interface LabKit {
  /** The language to show the lab in. */
  readonly locale: Locale;
  /** Lists the visible tests only, and names their bundle as the one to run. */
  readonly manifest: KitLab;
  /** Their titles only. */
  readonly hiddenTests: LabManifest["tests"];
  readonly bundle: string;
  /** The declarations of `@reconcile/api`. */
  readonly types: string;
  readonly instructions: string;
  readonly hints: string;
  /** The id of the lesson that the lab belongs to. */
  readonly lesson?: string | undefined;
  /** The visible tests, as the lab's page shows them. */
  readonly testSources: KitTests;
}

interface KitTests extends Required<Omit<TestSources, "files" | "bodies">> {
  readonly files: readonly Omit<TestFile, "cuts">[];
}

export async function readLabKit(
  files: ContentFiles,
  lab: KitLab,
  locale: Locale,
): Promise<LabKit> {
  const read = (file: string) => readInstalled(files, file);
  const readText = async (kind: string) => {
    for (const language of [locale, ...locales]) {
      const [found] = await findTextFiles(files, `labs/${lab.id}/${kind}`, language);
      if (found) return found.source;
    }
    return "";
  };
  const apiTypes = await read("build/api/reconcile-api.d.ts");
  const sources = JSON.parse(await read(`build/labs/${lab.id}/tests.json`)) as TestSources;
  const { visible } = lab.bundles;
  return {
    locale,
    manifest: {
      ...lab,
      tests: lab.tests.filter((test) => !test.hidden),
      bundles: { visible, full: visible },
    },
    hiddenTests: lab.tests.filter((test) => test.hidden),
    bundle: await read(`build/labs/${lab.id}/${visible}`),
    types: lab.hasTimers ? apiTypes + timerTypes : apiTypes,
    instructions: await readText("instructions"),
    hints: await readText("hints"),
    testSources: listKitTests(sources, lab),
  };
}

/** @param isOpen whether the reader may open the solution of this lab */
export async function addBorrowedSources(
  files: ContentFiles,
  lab: LabManifest,
  isOpen: (owner: string) => boolean,
): Promise<LabManifest> {
  if (!lab.borrowed) return lab;

  const text = await files.read(`build/labs/${lab.id}/${borrowedSourcesFile}`);
  const sources = JSON.parse(text ?? "{}") as Record<string, Text>;
  const borrowed = Object.entries(lab.borrowed).map(([path, file]) => [
    path,
    isOpen(file.owner) ? { ...file, source: sources[path] } : file,
  ]);
  return { ...lab, borrowed: Object.fromEntries(borrowed) };
}

export function listKitTests(sources: TestSources, lab: Pick<LabManifest, "tests">): KitTests {
  const declarations = lab.tests.flatMap(({ id, hidden }) => {
    const at = hidden ? undefined : declarationOf(sources, id);
    return at ? [[id, at] as const] : [];
  });
  return {
    files: sources.files.map(({ path, text }) => ({ path, text })),
    ranges: sources.ranges,
    declarations: Object.fromEntries(declarations),
  };
}
