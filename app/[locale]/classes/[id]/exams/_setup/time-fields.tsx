import type { ReactNode } from "react";
import { sectionKey } from "@/lib/classes/basics/sections";
import type { Locale } from "@/lib/i18n/locales";
import shared from "../../../_parts/classes.module.css";
import { Checkbox, Input } from "../../../_parts/fields.client";
import type { DraftTime } from "./draft";
import { useFormWords, useIsProblemSet } from "./form-kind";
import styles from "./setup.module.css";

interface Props {
  locale: Locale;
  optional: string;
  sections: readonly string[];
  times: readonly DraftTime[];
  onChange: (times: readonly DraftTime[]) => void;
}

/** The opening and closing time, for the whole class or for each section. */
export function TimeFields({ locale, optional, sections, times, onChange }: Props): ReactNode {
  const { setup } = useFormWords(locale);
  // An exam needs an opening time, and a problem set a due date.
  const needed = useIsProblemSet() ? "closes" : "opens";
  const isBySection = times.some(({ section }) => section !== "");
  const others = sections
    .filter((name) => !times.some(({ section }) => sectionKey(section) === sectionKey(name)))
    .map((section) => ({ section, opens: "", closes: "" }));
  const rows = isBySection ? [...times, ...others] : times;
  const isScheduled = rows.some((row) => row[needed] !== "");

  function split(bySection: boolean): void {
    const { opens = "", closes = "" } = rows.find((row) => row[needed] !== "") ?? {};
    onChange((bySection ? sections : [""]).map((section) => ({ section, opens, closes })));
  }

  return (
    <>
      {(sections.length > 0 || isBySection) && (
        <Checkbox checked={isBySection} onChange={split}>
          {setup.bySection} {isBySection && <small>{setup.bySectionHint}</small>}
        </Checkbox>
      )}
      {rows.map((row, index) => {
        const field = (name: "opens" | "closes") => ({
          name: `${name}-${index}`,
          type: "datetime-local",
          label: row.section ? `${setup[name]} · ${row.section}` : setup[name],
          value: row[name],
          note: name === needed ? undefined : optional,
          required: name === needed && (!isScheduled || row.opens + row.closes !== ""),
          onValueChange: (value: string) =>
            onChange(rows.map((each) => (each === row ? { ...row, [name]: value } : each))),
        });
        return (
          <div key={row.section} className={styles.times}>
            <Input {...field("opens")} />
            <Input {...field("closes")} min={row.opens} />
          </div>
        );
      })}
      <p className={shared.note}>{setup.closesHint}</p>
    </>
  );
}
