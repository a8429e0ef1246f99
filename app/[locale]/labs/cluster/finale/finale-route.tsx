import type { Metadata } from "next";
import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import type { FinaleOutline } from "@/cluster/ui/finale/outlines";
import type { EndedTrack } from "@/cluster/ui/finale/services";
import { trackSummaryPath, type Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/next-step";
import { Page } from "@/lib/ui/shell/page";
import { hasCluster } from "../listing";
import { OwnFinale } from "./finale.client";
import styles from "./finale.module.css";
import { readFinaleSetup } from "./finale-setup";
import { chapterOf, listFinaleTracks } from "./finale-track";
import { withoutMissingLessons } from "./offered-outline";

export const describeFinale = ({ title, summary }: FinaleOutline, locale: Locale): Metadata => ({
  title: title[locale],
  description: summary[locale],
});

/** A course has a finale's page if it has any of the finale's labs. */
export async function renderFinale(outline: FinaleOutline, locale: Locale): Promise<ReactNode> {
  const setup = await readFinaleSetup(outline.id, locale);
  if (setup.labs.length === 0) notFound();

  const tracks = await listFinaleTracks(outline.id, locale);
  return (
    <Page className={styles.page}>
      <OwnFinale
        outline={await withoutMissingLessons(outline, locale)}
        setup={setup}
        tracks={tracks.map((track) => describeTrack(track, locale))}
        freeCluster={(await hasCluster(locale)) ? `/${locale}/labs/cluster` : undefined}
      />
    </Page>
  );
}

function describeTrack(track: Track, locale: Locale): EndedTrack {
  return {
    id: track.id,
    label: track.title,
    href: `/${locale}/tracks/${track.id}`,
    summary: { label: messages[locale].summary, href: trackSummaryPath(locale, track.id) },
    chapter: chapterOf(track),
    labs: track.steps.flatMap(({ kind, id }) => (kind === "lab" ? id : [])),
  };
}
