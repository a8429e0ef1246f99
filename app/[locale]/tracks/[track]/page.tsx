import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { getCourse } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import { TrackSize } from "@/lib/ui/tracks/track-cards";
import styles from "@/lib/ui/tracks/tracks.module.css";
import type { LocaleProps } from "../../page-locale";
import { planWithFormerSteps } from "../../_progress/study-plan";
import { TrackHours } from "../../_tracks/track-marks.client";
import { TrackView } from "../../_tracks/track-view.client";
import { findTrack } from "./find-track";

export async function generateMetadata(props: LocaleProps<"track">): Promise<Metadata> {
  const found = await findTrack(props);
  return found ? { title: found.track.title, description: found.track.audience } : {};
}

export default async function TrackPage(props: LocaleProps<"track">) {
  const { locale, track } = (await findTrack(props)) ?? notFound();
  const plan = planWithFormerSteps(await getCourse(locale), locale);
  return (
    <Page>
      <header className={styles.head}>
        <p className={styles.label}>
          <Link href={`/${locale}/course#tracks`}>{messages[locale].label}</Link>
        </p>
        <h1>{track.title}</h1>
        <p className={styles.audience}>{inlineMarkup(track.audience)}</p>
        <TrackSize locale={locale} track={track} hours={<TrackHours plan={plan} id={track.id} />} />
      </header>
      <TrackView plan={plan} track={track} />
    </Page>
  );
}
