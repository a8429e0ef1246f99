import type { ReactNode } from "react";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "../mdx/inline-markup";
import { Link } from "../primitives/link";
import { roughHours } from "./hours";
import styles from "./tracks.module.css";

interface Props {
  locale: Locale;
  tracks: readonly Track[];
  /** Marks the track that the reader follows. */
  markOf: (track: string) => ReactNode;
}

export function TrackCards({ locale, tracks, markOf }: Props) {
  return (
    <ul className={styles.cards}>
      {tracks.map((track) => (
        <li key={track.id} className={styles.card}>
          <h3>
            <Link href={`/${locale}/tracks/${track.id}`}>{track.title}</Link> {markOf(track.id)}
          </h3>
          <p>{inlineMarkup(track.audience)}</p>
          <TrackSize locale={locale} track={track} />
        </li>
      ))}
    </ul>
  );
}

/** How long a track takes, and what it consists of. */
export function TrackSize({ locale, track }: { locale: Locale; track: Track }) {
  const text = messages[locale];
  const count = (kind: string) =>
    new Set(track.steps.filter((step) => step.kind === kind).map(({ id }) => id)).size;
  return (
    <p className={styles.size}>
      <strong>{text.hours(roughHours(track.minutes))}</strong>{" "}
      <span>
        {text.contents(count("lesson"), count("lab"), count("mission"), count("break-it"))}
        {!track.needsCode && ` · ${text.noCode}`}
      </span>
    </p>
  );
}
