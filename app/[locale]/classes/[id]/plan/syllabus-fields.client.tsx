"use client";

/** The planner's controls for loading and saving a syllabus. */
import { type ReactNode, useId, useRef, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-syllabus";
import { Button } from "@/lib/ui/primitives/button";
import field from "@/lib/ui/primitives/field.module.css";
import { Notice } from "@/lib/ui/primitives/notice";
import { download } from "@/lib/ui/workspace/download";
import shared from "../../_parts/classes.module.css";
import type { PlanPeriod } from "./draft";
import type { PlanItem } from "./plan-items";
import styles from "./plan.module.css";
import { type MissingItem, type PlanSyllabus, syllabusOf } from "./syllabus";
import type { WeeklySet } from "./weekly-sets";

interface Props {
  locale: Locale;
  assignable: readonly PlanItem[];
}

/** Undefined if the browser cannot fetch the script. */
const loadFileFormat = () => import("./syllabus-file").catch(() => undefined);

export function SyllabusUpload({
  locale,
  assignable,
  onLoad,
}: Props & { onLoad: (syllabus: PlanSyllabus) => void }): ReactNode {
  const t = messages[locale];
  const id = useId();
  const [failure, setFailure] = useState<{ name: string; problem: string }>();
  /** Only the latest file is used. */
  const latest = useRef<File>(undefined);

  async function choose(input: HTMLInputElement): Promise<void> {
    const file = input.files?.[0];
    if (!file) return;
    latest.current = file;
    const format = await loadFileFormat();
    let result: PlanSyllabus | string = t.errors.offline;
    try {
      if (format) result = await format.loadSyllabus(file, assignable, locale);
    } catch (error) {
      result =
        format && error instanceof format.SyllabusError ? error.message : t.errors.unreadable;
    }
    if (latest.current !== file) return;
    // A browser reports no change if the corrected file is chosen while the field still has it.
    input.value = "";
    setFailure(typeof result === "string" ? { name: file.name, problem: result } : undefined);
    if (typeof result !== "string") onLoad(result);
  }

  return (
    <div className={field.field}>
      <label htmlFor={id} className={field.label}>
        {t.load}
      </label>
      <input
        id={id}
        type="file"
        accept=".yaml,.yml"
        className={shared.upload}
        onChange={(event) => void choose(event.currentTarget)}
      />
      {failure && (
        <Notice tone="fail" role="alert" title={t.refused(failure.name)} className={styles.ids}>
          {failure.problem}
        </Notice>
      )}
    </div>
  );
}

export function MissingItems({
  locale,
  missing,
}: {
  locale: Locale;
  missing: readonly MissingItem[];
}): ReactNode {
  const t = messages[locale];
  const namesIn = (week: number) =>
    missing.filter((each) => each.week === week).map(({ item, similar }) => t.item(item, similar));
  return (
    missing.length > 0 && (
      <Notice tone="warn" role="status" title={t.missing} className={styles.ids}>
        {[...new Set(missing.map(({ week }) => week))].map((week) => (
          <p key={week}>{t.missingIn(week, namesIn(week))}</p>
        ))}
      </Notice>
    )
  );
}

export function TopicNotes({
  locale,
  notes,
}: {
  locale: Locale;
  notes: readonly string[];
}): ReactNode {
  return (
    notes.length > 0 && (
      <Notice tone="warn" role="status" title={messages[locale].notes} className={styles.ids}>
        {notes.map((note, index) => (
          <p key={index}>{note}</p>
        ))}
      </Notice>
    )
  );
}

export function SyllabusDownload({
  locale,
  assignable,
  periods,
  sets,
}: Props & { periods: readonly PlanPeriod[]; sets: readonly WeeklySet[] }): ReactNode {
  const t = messages[locale];
  const [isOffline, setIsOffline] = useState(false);

  async function save(): Promise<void> {
    const format = await loadFileFormat();
    setIsOffline(!format);
    const syllabus = syllabusOf(periods, assignable, sets);
    if (format) download("syllabus.yaml", format.formatSyllabus(syllabus));
  }

  return (
    <div>
      <Button onClick={() => void save()}>{t.save}</Button>
      {isOffline && (
        <Notice tone="fail" role="alert" className={shared.block}>
          {t.errors.offline}
        </Notice>
      )}
    </div>
  );
}
