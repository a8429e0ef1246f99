"use client";

import { nextInTrack, type Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { chooseTrack, useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader } from "@/lib/progress/client/use-reader";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { TrackSteps } from "@/lib/ui/tracks/track-steps";
import styles from "@/lib/ui/tracks/tracks.module.css";

/** A track's steps, with buttons to start, continue or leave it. */
export function TrackView({ locale, track }: { locale: Locale; track: Track }) {
  const text = messages[locale];
  const reader = useReader();
  const isChosen = useChosenTrack() === track.id;
  const next = nextInTrack(track.steps, reader);
  return (
    <>
      <div className={styles.actions}>
        {next ? (
          <LinkButton kind="primary" href={next.href} onClick={() => chooseTrack(track.id)}>
            {isChosen ? text.continue(next.title) : text.start}
          </LinkButton>
        ) : (
          <StatusMark status="passed">{text.finished}</StatusMark>
        )}
        <LinkButton href={`/${locale}#tracks`}>{text.another}</LinkButton>
        {isChosen && <Button onClick={() => chooseTrack("")}>{text.leave}</Button>}
      </div>
      <TrackSteps locale={locale} track={track} progress={reader} />
    </>
  );
}
