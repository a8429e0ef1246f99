import { ArrowRight, FlaskConical } from "lucide";
import type { ReactNode } from "react";
import styles from "./lab-card.module.css";
import { Icon } from "../primitives/icon";
import { LinkButton } from "../primitives/link-button";

export interface LabCardProps {
  readonly href: string;
  readonly title: string;
  readonly summary: string;
  /** "60 min" */
  readonly minutes?: string | undefined;
  /** "The lab" */
  readonly heading: string;
  /** Replaces the heading on the card. The region's name keeps the heading, which is unique on the page. */
  readonly kind?: string | undefined;
  /** "Open the lab" */
  readonly open: string;
  /** What the reader has reached in it. */
  readonly state?: ReactNode;
}

/** Leads from a lesson to its lab. */
export function LabCard(props: LabCardProps) {
  const { href, title, summary, minutes, heading, kind = heading, open, state } = props;
  return (
    <section className={styles.card} aria-label={`${heading}: ${title}`}>
      <p className={styles.heading}>
        <Icon of={FlaskConical} size={16} /> {kind}
        {minutes && ` · ${minutes}`}
      </p>
      <p className={styles.title}>{title}</p>
      <p className={styles.summary}>{summary}</p>
      <div className={styles.foot}>
        <LinkButton href={href}>
          {open} <Icon of={ArrowRight} size={16} />
        </LinkButton>
        {state}
      </div>
    </section>
  );
}
