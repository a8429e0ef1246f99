import type { Metadata } from "next";
import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { getCourse } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/track-summary";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { allLabs } from "@/lib/site/labs";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import trackStyles from "@/lib/ui/tracks/tracks.module.css";
import type { LocaleProps } from "../../../page-locale";
import { planWithFormerSteps } from "../../../_progress/study-plan";
import { TrackList } from "../../../_tracks/track-list";
import { findTrack } from "../find-track";
import { AfterFinale } from "./after-finale";
import { TrackSummary } from "./summary.client";
import { listTrackWork } from "./track-work";

export async function generateMetadata(props: LocaleProps<"track">): Promise<Metadata> {
  const found = await findTrack(props);
  if (!found) return {};
  return { title: messages[found.locale].title(found.track.title), robots: { index: false } };
}

/** The closing page of every track. It is the same for everybody, and the browser fills in the reader's work. */
export default async function TrackSummaryPage(props: LocaleProps<"track">): Promise<ReactNode> {
  const { locale, track } = (await findTrack(props)) ?? notFound();
  const course = await getCourse(locale);
  const plan = planWithFormerSteps(course, locale);
  const labs = await allLabs();
  const withFormerSteps = [track.steps, ...(track.formerSteps ?? [])].flat();
  const cards = course.tracks.map((each) => [
    each.id,
    <TrackList key={each.id} plan={plan} tracks={[each]} />,
  ]);
  return (
    <Page>
      <header className={trackStyles.head}>
        <p className={trackStyles.label}>
          <Link href={`/${locale}/tracks/${track.id}`}>{trackMessages[locale].label}</Link>
        </p>
        <h1>{messages[locale].title(track.title)}</h1>
      </header>
      <noscript>{messages[locale].needsScript}</noscript>
      <TrackSummary
        plan={plan}
        track={track}
        work={listTrackWork(track.steps, course, labs, locale)}
        workOfAllVersions={listTrackWork(withFormerSteps, course, labs, locale)}
        afterFinale={<AfterFinale locale={locale} track={track} />}
        cards={Object.fromEntries(cards)}
      />
    </Page>
  );
}
