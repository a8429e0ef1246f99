import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { Checkbox } from "../../../_parts/fields.client";
import { setSelected } from "../../../_parts/options";
import { entriesOf, type ExamModule, type PoolEntry } from "./draft";

interface Props {
  locale: Locale;
  modules: readonly ExamModule[];
  /** The ids of the lessons that the exam covers. */
  lessons: ReadonlySet<string>;
  onChange: (lessons: ReadonlySet<string>) => void;
}

/** A checkbox selects all lessons of its module. Only the due dates select a part of one. */
export function ModuleList({ locale, modules, lessons, onChange }: Props): ReactNode {
  const { setup } = messages[locale];
  const isCovered = ({ lesson }: PoolEntry) => lessons.has(lesson);
  const toggle = (entries: readonly PoolEntry[]) => (on: boolean) => {
    const ids = entries.map(({ lesson }) => lesson);
    onChange(setSelected(lessons, ids, on));
  };
  const all = entriesOf(modules);
  return (
    <>
      <Checkbox checked={all.every(isCovered)} onChange={toggle(all)}>
        <strong>{setup.wholeCourse}</strong>
      </Checkbox>
      {modules.map(({ id, title, entries }) => {
        const covered = entries.filter(isCovered);
        const isPartial = covered.length > 0 && covered.length < entries.length;
        const counted = isPartial ? covered : entries;
        const missions = counted.filter(({ kind }) => kind === "mission").length;
        const supply = setup.supply(missions, counted.length - missions);
        return (
          <Checkbox key={id} checked={covered.length > 0} onChange={toggle(entries)}>
            {title} <small>{isPartial ? setup.partly(supply) : supply}</small>
          </Checkbox>
        );
      })}
    </>
  );
}
