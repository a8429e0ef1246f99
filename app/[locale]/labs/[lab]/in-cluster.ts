import { showcaseOf, swappableParts } from "@/cluster/ui/parts";
import { demonstrationPath } from "@/lib/contract/demonstration";
import { clusterAssetsUrl } from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import type { InCluster } from "@/lib/ui/workspace/types";
import { hasCluster } from "../cluster/listing";

/** The data with which a lab's page offers a demonstration in the cluster. Undefined if the course has no cluster, or the cluster has nothing to show. */
export async function inCluster(lab: string, locale: Locale): Promise<InCluster | undefined> {
  const showcase = showcaseOf(lab);
  if (!showcase || !(await hasCluster(locale))) return undefined;
  return {
    runsOwnCode: swappableParts.some((part) => part.lab === lab),
    role: showcase.role[locale],
    href: demonstrationPath(locale, lab),
    shownFiles: showcase.demonstrations.flatMap(({ file }) => file ?? []),
    assets: await clusterAssetsUrl(),
  };
}
