"use client";
import type { ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { Notice } from "../primitives/notice";
import { useWorkspace } from "./context";
import styles from "./guide.module.css";
import { useLocale, useWords } from "./words";

/** Says above the task that finished stages have failed in the last run. */
export function BrokenStagesNotice(): ReactNode {
  const t = useWords().stage;
  const locale = useLocale();
  const { lab, say, brokenStages } = useWorkspace();
  const names = lab.groups.flatMap(({ id, title }) =>
    brokenStages.includes(id) ? stageName(say(title)) : [],
  );
  if (names.length === 0) return null;
  return (
    <Notice tone="warn" role="note" className={styles.starterNotice}>
      {fill(t.brokenStages, { stages: new Intl.ListFormat(locale).format(names) })}
    </Notice>
  );
}
