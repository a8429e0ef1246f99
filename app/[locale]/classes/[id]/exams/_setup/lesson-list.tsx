import { groups } from "d3-array";
import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-problem-sets";
import shared from "../../../_parts/classes.module.css";
import { Checkbox } from "../../../_parts/fields.client";
import { setSelected } from "../../../_parts/options";
import type { ExamModule } from "./draft";
import styles from "./setup.module.css";

interface Props {
  locale: Locale;
  modules: readonly ExamModule[];
  /** The ids of the selected lessons. */
  lessons: ReadonlySet<string>;
  onChange: (lessons: ReadonlySet<string>) => void;
}

/** A checkbox for each lesson that has questions. */
export function LessonList({ locale, modules, lessons, onChange }: Props): ReactNode {
  const { setup } = messages[locale];
  return (
    <div className={`${shared.checklist} ${styles.lessons}`}>
      {modules.map(({ id, title, entries }) => (
        <fieldset key={id}>
          <legend>{title}</legend>
          {groups(entries, ({ lesson }) => lesson).map(([lesson, own]) => (
            <Checkbox
              key={lesson}
              checked={lessons.has(lesson)}
              onChange={(on) => onChange(setSelected(lessons, [lesson], on))}
            >
              {own[0]!.lessonTitle} <small>{setup.supply(0, own.length)}</small>
            </Checkbox>
          ))}
        </fieldset>
      ))}
    </div>
  );
}
