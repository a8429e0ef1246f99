import { notFound } from "next/navigation";
import { finaleWords } from "@/cluster/ui/finale/words";
import { siteUrl } from "@/lib/browser/site-url";
import { studentPackageName } from "@/lib/config/student-package";
import { getCourse } from "@/lib/content";
import { finaleLabs } from "@/lib/contract/finale";
import { toStageReference } from "@/lib/contract/split-stages";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as nextStepWords from "@/lib/i18n/messages/next-step";
import { findOfferedLab } from "@/lib/site/labs";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../../../page-locale";
import { hasCluster } from "../listing";
import { clusterUrls } from "../urls.server";
import { OwnFinale, type LabOutline } from "./finale.client";
import styles from "./finale.module.css";

export const generateMetadata = localizedMetadata((locale) => ({
  title: finaleWords[locale].title,
  description: finaleWords[locale].summary,
}));

/** The end of the first track. A course has this page if it has any of the five parts' labs. */
export default async function FinaleRoute({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const labs = (await Promise.all(finaleLabs.map((id) => outlineOf(id, locale)))).flat();
  if (labs.length === 0) notFound();
  const track = (await getCourse(locale)).tracks.find(({ finale }) => finale);
  const ending = track && {
    steps: track.steps,
    text: fill(nextStepWords[locale].finished, { title: track.title }),
  };
  const project = {
    folders: siteUrl(`/${locale}/labs/cluster/finale/folders.json`),
    commands: siteUrl(`/${studentPackageName}`),
  };
  return (
    <Page className={styles.page}>
      <OwnFinale
        {...{ locale, labs, ending, project }}
        urls={await clusterUrls(locale)}
        track={track && { label: track.title, href: `/${locale}/tracks/${track.id}` }}
        freeCluster={(await hasCluster(locale)) ? `/${locale}/labs/cluster` : undefined}
      />
    </Page>
  );
}

/** The list is empty if the course lacks the lab. */
async function outlineOf(id: string, locale: Locale): Promise<LabOutline[]> {
  const lab = await findOfferedLab(id, locale);
  if (!lab) return [];
  const stages = lab.groups.map((group) => ({
    ...toStageReference(group),
    title: group.title[locale],
  }));
  const needed =
    stages.findIndex((stage) => stage.id === lab.milestone?.stage) + 1 || stages.length;
  return [{ id, title: lab.title[locale], stages, needed }];
}
