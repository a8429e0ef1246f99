"use client";

import { isMissionDone } from "@/lib/contract/mission";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader } from "@/lib/progress/client/use-reader";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { ProgressBar } from "@/lib/ui/primitives/progress-bar";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "./missions.module.css";
import { nextStep, type ListedMission } from "./next-mission";

interface Props {
  readonly locale: Locale;
  readonly missions: readonly ListedMission[];
  readonly tracks: readonly Track[];
}

/** How many missions the reader has completed, and which one to try next. */
export function MissionProgress({ locale, missions, tracks }: Props) {
  const text = messages[locale];
  const progress = useReader();
  const chosen = useChosenTrack();
  const track = tracks.find(({ id }) => id === chosen);
  const next = nextStep({ locale, missions, track, progress });
  const done = missions.filter(({ id }) => isMissionDone(id, progress)).length;
  return (
    <div className={styles.progress}>
      <ProgressBar
        value={done}
        max={missions.length}
        label={text.progress}
        text={text.count(done, missions.length)}
      />
      <div>
        {next ? (
          <LinkButton kind="primary" href={next.href}>
            {(done > 0 ? text.next : text.first)(next.title)}
          </LinkButton>
        ) : (
          <StatusMark status="passed">{text.finished}</StatusMark>
        )}
        <LinkButton href={`/${locale}/labs/cluster`}>{text.cluster}</LinkButton>
      </div>
    </div>
  );
}
