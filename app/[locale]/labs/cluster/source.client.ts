import type { SourceServices } from "@/cluster/ui/source/services";
import { createBrowserGrader } from "@/lib/grader/browser/client";
import { fetchLabFile, labFiles, type TestList } from "@/lib/grader/browser/lab-files";
import type { CompiledFor } from "@/lib/grader/compile";
import { firstFailedTest } from "@/lib/grader/failed-test";
import type { Locale } from "@/lib/i18n/locales";
import type { EditorSetup } from "@/lib/ui/workspace/types";
import { createPartCompiler } from "./part-compiler.client";
import { entryOf, loadPart, type PartUrls } from "./part-source.client";
import type { ClusterUrls } from "./services.client";

export interface SourceSetup {
  readonly editor: EditorSetup;
  /** By lab. */
  readonly references: Readonly<Record<string, PartUrls>>;
  /** The version of each part's lab, and the URL of its visible tests. */
  readonly tests: Readonly<
    Record<string, { readonly version: string; readonly bundleUrl: string }>
  >;
}

export function createSourceServices(
  urls: ClusterUrls,
  { editor, references, tests }: SourceSetup,
  locale: Locale,
): SourceServices {
  return {
    editor,
    load: (lab, bugs) => loadPart(urls, references[lab]!, locale, lab, bugs),
    ...createPartCompiler(urls, locale),
    async test(id, files) {
      const built = tests[id];
      if (!built) return undefined;
      const { version, bundleUrl } = built;
      const [compiled, list] = await Promise.all([
        entryOf<CompiledFor>(urls, "labs.json", id),
        fetchLabFile<TestList>(bundleUrl, labFiles.testList(version)),
      ]);
      const lab = { ...compiled, ...list, id, version };
      const grader = createBrowserGrader({ lab, bundleUrl, sandbox: urls });
      const report = await grader.run(files);
      grader.dispose();
      if (report.verdict === "error")
        throw new Error(`The tests could not run: ${report.stop?.code}`);
      return firstFailedTest(lab, report);
    },
  };
}
