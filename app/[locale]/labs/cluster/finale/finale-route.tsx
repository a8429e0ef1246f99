import type { Metadata } from "next";
import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import type { FinaleOutline } from "@/cluster/ui/finale/outlines";
import { siteUrl } from "@/lib/browser/site-url";
import { studentPackageName } from "@/lib/config/student-package";
import { finales, listFinaleLabs } from "@/lib/contract/finale";
import { toStageReference } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import { findOfferedLab } from "@/lib/site/labs";
import { Page } from "@/lib/ui/shell/page";
import { SummaryButton } from "../../../_tracks/summary-button";
import { listTrackStages } from "../ending-stages";
import { hasCluster } from "../listing";
import { clusterUrls } from "../urls.server";
import { OwnFinale, type LabOutline } from "./finale.client";
import styles from "./finale.module.css";
import { findFinaleTrack, type FinaleTrack } from "./finale-track";

export const describeFinale = ({ title, summary }: FinaleOutline, locale: Locale): Metadata => ({
  title: title[locale],
  description: summary[locale],
});

/** A course has a finale's page if it has any of the finale's labs. */
export async function renderFinale(outline: FinaleOutline, locale: Locale): Promise<ReactNode> {
  const track = await findFinaleTrack(outline.id, locale);
  const found = listFinaleLabs(outline.id).map((id) => outlineLab(id, track, locale));
  const labs = (await Promise.all(found)).flat();
  if (labs.length === 0) notFound();
  const project = {
    folders: siteUrl(`/${locale}${finales[outline.id].path}/folders.json`),
    commands: siteUrl(`/${studentPackageName}`),
  };
  return (
    <Page className={styles.page}>
      <OwnFinale
        {...{ outline, locale, labs, project }}
        toSummary={track && <SummaryButton locale={locale} finale={outline.id} />}
        urls={await clusterUrls(locale)}
        track={track && { label: track.title, href: `/${locale}/tracks/${track.id}` }}
        freeCluster={(await hasCluster(locale)) ? `/${locale}/labs/cluster` : undefined}
      />
    </Page>
  );
}

/** The list is empty if the course lacks the lab. */
async function outlineLab(id: string, track: FinaleTrack, locale: Locale): Promise<LabOutline[]> {
  const lab = await findOfferedLab(id, locale);
  if (!lab) return [];
  const stages = lab.groups.map((group) => ({
    ...toStageReference(group),
    title: group.title[locale],
  }));
  const ids = stages.map((stage) => stage.id);
  const onTrack = listTrackStages(track, id).flat();
  const toMilestone = ids.slice(0, ids.indexOf(lab.milestone?.stage ?? "") + 1);
  const needed = [onTrack, toMilestone].find((list) => list.length > 0) ?? ids;
  return [{ id, title: lab.title[locale], stages, needed }];
}
