import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { linkMission } from "@/cluster/ui/common/mission-data";
import { siteUrl } from "@/lib/browser/site-url";
import {
  getCourse,
  getMissionPart,
  getMissions,
  labIdsOf,
  lessonOfMission,
  missionsOf,
} from "@/lib/content";
import type { MissionListing } from "@/lib/contract/mission";
import { isLocale } from "@/lib/i18n/locales";
import { Page } from "@/lib/ui/shell/page";
import { mainId } from "@/lib/ui/shell/skip-link";
import { ContentProblems } from "../../_content/content-problems";
import { pageLocale, type LocaleProps } from "../../page-locale";
import { studyPlan } from "../../_progress/study-plan";
import { positionsOf } from "../../_tracks/positions";
import { TrackPosition } from "../../_tracks/track-position";
import { clusterSetup } from "../../labs/cluster/setup.server";
import { fittingMissions } from "./after-mission";
import { PracticeMission } from "./practice.client";

async function findMission(id: string): Promise<MissionListing | undefined> {
  return (await getMissions()).find((mission) => mission.id === id && mission.kind === "mission");
}

export async function generateMetadata({ params }: LocaleProps<"id">): Promise<Metadata> {
  const { locale, id } = await params;
  const mission = await findMission(id);
  if (!isLocale(locale) || !mission) return {};
  return {
    title: mission.title[locale],
    description: mission.summary[locale].replaceAll("`", ""),
    twitter: { card: "summary_large_image" },
  };
}

/** One mission, for practice. */
export default async function MissionPage({ params }: LocaleProps<"id">) {
  const locale = await pageLocale(params);
  const { id } = await params;
  const mission = await findMission(id);
  if (!mission) {
    // Under `npm run dev`, a mission with errors is not listed.
    const loaded = await getMissionPart(id, "mission");
    if (!loaded || loaded.ok) notFound();
    return (
      <Page>
        <h1>{id}</h1>
        <ContentProblems locale={locale} issues={loaded.issues} />
      </Page>
    );
  }
  const course = await getCourse(locale);
  const lesson = lessonOfMission(course, id) ?? mission.lesson;
  const positions = positionsOf(course.tracks, { kind: "mission", id }, locale);
  return (
    <main id={mainId} tabIndex={-1}>
      <PracticeMission
        key={id}
        mission={linkMission({ ...mission, lesson }, locale, siteUrl)}
        fitting={fittingMissions(missionsOf(course), id)}
        setup={await clusterSetup(locale)}
        plan={studyPlan(course, locale)}
        labs={labIdsOf(course)}
        position={<TrackPosition positions={positions} isCompact />}
      />
    </main>
  );
}
