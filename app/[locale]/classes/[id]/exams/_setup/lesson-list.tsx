import { groups } from "d3-array";
import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-problem-sets";
import shared from "../../../_parts/classes.module.css";
import { Checkbox } from "../../../_parts/fields.client";
import { setSelected } from "../../../_parts/options";
import { entriesOf, type ExamModule } from "./draft";
import { proposeByLesson } from "./set-proposal";
import styles from "./setup.module.css";

interface Props {
  locale: Locale;
  modules: readonly ExamModule[];
  /** The ids of the selected lessons. */
  lessons: ReadonlySet<string>;
  onChange: (lessons: ReadonlySet<string>) => void;
  /** Whether a lesson also brings its public quiz. */
  asksQuizzes: boolean;
  onAskQuizzes: (asksQuizzes: boolean) => void;
}

/** A checkbox for each lesson that has questions, with the number of those that it brings. */
export function LessonList(props: Props): ReactNode {
  const { locale, modules, lessons, onChange, asksQuizzes, onAskQuizzes } = props;
  const { setup, terms } = messages[locale];
  const proposed = new Map(proposeByLesson(entriesOf(modules), asksQuizzes));
  return (
    <>
      <Checkbox checked={asksQuizzes} onChange={onAskQuizzes}>
        {terms.askQuizzes}
      </Checkbox>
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
                {own[0]!.lessonTitle}{" "}
                <small>{setup.supply(0, proposed.get(lesson)?.length ?? 0)}</small>
              </Checkbox>
            ))}
          </fieldset>
        ))}
      </div>
    </>
  );
}
