import type { ReactNode } from "react";
import type { Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { inlineMarkup } from "../mdx/inline-markup";
import { Link } from "../primitives/link";
import styles from "./tracks.module.css";

interface SizeProps {
  readonly locale: Locale;
  readonly track: Track;
  /** The hours that the track takes this reader. */
  readonly hours: ReactNode;
}

interface CardProps extends SizeProps {
  /** It says that the reader follows the track, or has finished it. */
  readonly mark?: ReactNode;
}

export function TrackCards({ children }: { readonly children: ReactNode }): ReactNode {
  return <ul className={styles.cards}>{children}</ul>;
}

export function TrackCard({ mark, ...size }: CardProps): ReactNode {
  const { locale, track } = size;
  return (
    <li className={styles.card}>
      <h3>
        <Link href={`/${locale}/tracks/${track.id}`}>{track.title}</Link> {mark}
      </h3>
      <p>{inlineMarkup(track.audience)}</p>
      <TrackSize {...size} />
    </li>
  );
}

/** How long a track takes, and what it consists of. */
export function TrackSize({ locale, track, hours }: SizeProps): ReactNode {
  const text = messages[locale];
  const count = (kind: string) =>
    new Set(track.steps.filter((step) => step.kind === kind).map(({ id }) => id)).size;
  return (
    <p className={styles.size}>
      <strong>{hours}</strong>{" "}
      <span>
        {text.contents(count("lesson"), count("lab"), count("mission"), count("break-it"))}
        {!track.needsCode && ` · ${text.noCode}`}
      </span>
    </p>
  );
}
