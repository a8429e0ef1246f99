import type { Metadata } from "next";
import { setRequestLocale } from "next-intl/server";
import { notFound } from "next/navigation";
import { consoleWords } from "@/labs/capstone/view/console/words";
import { linkMission } from "@/labs/capstone/view/mission-data";
import { swappableParts } from "@/labs/capstone/view/missions";
import { siteUrl } from "@/lib/browser/site-url";
import { getMissions } from "@/lib/content";
import {
  clusterAssetsUrl,
  readSandboxIndex,
  sandboxUrls,
} from "@/lib/grader/browser/assets.server";
import { isLocale } from "@/lib/i18n/locales";
import { allLabs } from "@/lib/site/labs";
import { mainId } from "@/lib/ui/shell/skip-link";
import { editorSetup, solutionUrl } from "../[lab]/editor-setup.server";
import { OwnCluster } from "./cluster.client";
import { hasCluster } from "./listing";

interface Props {
  readonly params: Promise<{ locale: string }>;
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { locale } = await params;
  return isLocale(locale)
    ? { title: consoleWords[locale].title, description: consoleWords[locale].summary }
    : {};
}

/** The capstone: the reader's parts as one cluster. */
export default async function ClusterPage({ params }: Props) {
  const { locale } = await params;
  if (!isLocale(locale) || !(await hasCluster(locale))) notFound();
  const missions = (await getMissions())
    .filter(({ kind }) => kind === "mission")
    .map((listing) => linkMission(listing, locale, siteUrl));
  setRequestLocale(locale);
  const [sandbox, assets, editor, labs] = await Promise.all([
    readSandboxIndex(),
    clusterAssetsUrl(),
    editorSetup(locale),
    allLabs(),
  ]);
  const references = labs
    .filter(({ id }) => swappableParts.some(({ lab }) => lab === id))
    .map(({ id }) => [id, solutionUrl(locale, id)]);
  return (
    <main id={mainId} tabIndex={-1}>
      <OwnCluster
        locale={locale}
        missions={missions}
        source={{ editor, references: Object.fromEntries(references) }}
        urls={{ ...sandboxUrls(sandbox), assets }}
      />
    </main>
  );
}
