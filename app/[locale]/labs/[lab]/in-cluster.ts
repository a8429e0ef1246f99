import { findFinalePart } from "@/cluster/ui/finale/outlines";
import { showcaseOf, swappableParts } from "@/cluster/ui/parts";
import { siteUrl } from "@/lib/browser/site-url";
import { demonstrationPath } from "@/lib/contract/demonstration";
import { finales } from "@/lib/contract/finale";
import { clusterAssetsUrl } from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import type { InCluster } from "@/lib/ui/workspace/types";
import { hasCluster } from "../cluster/listing";

/** The data with which a lab's page offers a demonstration in the cluster. Undefined if the course has no page that shows one. */
export async function inCluster(lab: string, locale: Locale): Promise<InCluster | undefined> {
  const demonstration = showcaseOf(lab)
    ? await describeShowcase(lab, locale)
    : describeFinale(lab, locale);
  if (!demonstration) return undefined;
  // The link appears only in the browser, and the static export needs a page to name it.
  siteUrl(demonstration.href);
  return { ...demonstration, assets: await clusterAssetsUrl() };
}

type Demonstration = Omit<InCluster, "assets">;

async function describeShowcase(lab: string, locale: Locale): Promise<Demonstration | undefined> {
  const showcase = showcaseOf(lab);
  if (!showcase || !(await hasCluster(locale))) return undefined;
  return {
    runsOwnCode: swappableParts.some((part) => part.lab === lab),
    role: showcase.role[locale],
    href: demonstrationPath(locale, lab),
    shownFiles: showcase.demonstrations.flatMap(({ file }) => file ?? []),
  };
}

/** A lab whose code runs only in a finale has that as its demonstration. */
function describeFinale(lab: string, locale: Locale): Demonstration | undefined {
  const found = findFinalePart(lab);
  if (!found) return undefined;
  return {
    runsOwnCode: true,
    role: found.part.role[locale],
    href: `/${locale}${finales[found.finale].path}`,
    shownFiles: found.part.files[lab]!,
  };
}
