import { swappableParts } from "@/cluster/ui/parts";
import { labBundleUrl } from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import { allLabs } from "@/lib/site/labs";
import { editorSetup } from "../[lab]/editor-setup.server";
import { borrowedUrl, solutionUrl } from "../[lab]/solution-url";
import type { ClusterUrls } from "./services.client";
import type { SourceSetup } from "./source.client";
import { clusterUrls } from "./urls.server";

export interface ClusterSetup {
  readonly urls: ClusterUrls;
  readonly source: SourceSetup;
}

/** The data that a page needs to run the cluster and edit its parts. */
export async function clusterSetup(locale: Locale): Promise<ClusterSetup> {
  const [urls, editor, labs] = await Promise.all([
    clusterUrls(locale),
    editorSetup(locale),
    allLabs(),
  ]);
  const parts = labs.filter(({ id }) => swappableParts.some(({ lab }) => lab === id));
  const references = parts.map((lab) => [
    lab.id,
    { solution: solutionUrl(locale, lab.id), borrowed: borrowedUrl(locale, lab) },
  ]);
  const tests = parts.map(({ id, version }) => [
    id,
    { version, bundleUrl: labBundleUrl(id, version) },
  ]);
  return {
    urls,
    source: {
      editor,
      references: Object.fromEntries(references),
      tests: Object.fromEntries(tests),
    },
  };
}
