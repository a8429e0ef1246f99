"use client";

import { useEffect, useState } from "react";
import { classNames } from "../primitives/class-names";
import { headingInView } from "../shell/heading-in-view";
import styles from "./contents.module.css";

export interface ContentsEntry {
  readonly id: string;
  /** From 2 to 4. */
  readonly level: number;
  readonly text: string;
  /** Set if the text is not in the language of the page. */
  readonly lang?: string | undefined;
}

/** The page's headings; the one that is being read is marked. Without script it is a plain list of links. */
export function Contents({ label, entries }: { label: string; entries: readonly ContentsEntry[] }) {
  const [current, setCurrent] = useState<string | null>(null);
  useEffect(() => {
    const headingIds = entries.map(({ id }) => id);
    let frame = 0;
    const updateCurrent = () => {
      frame = 0;
      setCurrent(headingInView(document, headingIds));
    };
    const scheduleUpdate = () => {
      frame ||= requestAnimationFrame(updateCurrent);
    };
    scheduleUpdate();
    addEventListener("scroll", scheduleUpdate, { passive: true });
    addEventListener("resize", scheduleUpdate);
    return () => {
      cancelAnimationFrame(frame);
      removeEventListener("scroll", scheduleUpdate);
      removeEventListener("resize", scheduleUpdate);
    };
  }, [entries]);
  return (
    <nav aria-label={label} className={styles.contents}>
      <p className={styles.title} aria-hidden>
        {label}
      </p>
      <ContentsList entries={entries} current={current} />
    </nav>
  );
}

/** The same list for narrow screens, folded. */
export function FoldedContents({
  label,
  entries,
}: {
  label: string;
  entries: readonly ContentsEntry[];
}) {
  return (
    <details className={styles.folded}>
      <summary>{label}</summary>
      <nav aria-label={label}>
        <ContentsList entries={entries} current={null} />
      </nav>
    </details>
  );
}

function ContentsList({
  entries,
  current,
}: {
  entries: readonly ContentsEntry[];
  current: string | null;
}) {
  return (
    <ul className={styles.list}>
      {entries.map(({ id, level, text, lang }) => (
        <li key={id} className={classNames(level === 3 && styles.sub, level > 3 && styles.subSub)}>
          <a
            href={`#${id}`}
            lang={lang}
            aria-current={id === current ? "location" : undefined}
            className={styles.link}
          >
            {text}
          </a>
        </li>
      ))}
    </ul>
  );
}
