import { useRef } from "react";
import type { TrackEnding } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-plan";
import { NumberInput } from "@/lib/ui/primitives/number-input";
import { Table } from "@/lib/ui/primitives/table";
import { EndingLink } from "../../_parts/ending-link";
import { Checkbox } from "../../_parts/fields.client";
import { isMission, type RowEdit, totalsOf } from "./draft";
import styles from "./plan.module.css";
import type { Schedule, SectionPlan } from "./sections";
import type { WeeklySet } from "./weekly-sets";

interface PlanTableProps {
  locale: Locale;
  /** The plans have the same rows, and differ in their due dates. */
  plans: readonly SectionPlan[];
  sets: readonly WeeklySet[];
  /** The last week links to it. */
  ending: TrackEnding | undefined;
  onEdit: (item: string, edit: RowEdit) => void;
  onSchedule: (schedule: Schedule) => void;
}

export function PlanTable({ locale, plans, sets, ending, onEdit, onSchedule }: PlanTableProps) {
  const { periods } = plans[0]!;
  const t = messages[locale];
  const names = periods.map(({ firstWeek, lastWeek }) => t.period(firstWeek, lastWeek));
  const setsOf = (index: number) => sets.filter(({ period }) => period === index);
  // A row that moves to another week is created again there, and has to take the focus along.
  const moved = useRef<string>(undefined);
  const keepFocus = (item: string) => (select: HTMLSelectElement | null) => {
    if (!select || moved.current !== item) return;
    moved.current = undefined;
    select.focus();
  };

  return (
    <Table label={t.table} className={styles.table}>
      <thead>
        <tr>
          {[t.item, t.due, t.minutes, t.points].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      {periods.map(({ firstWeek, topic, rows }, index) => (
        <tbody key={firstWeek}>
          <tr className={styles.period}>
            <th scope="rowgroup">{topic ? `${names[index]} · ${topic}` : names[index]}</th>
            <td>
              {plans.map(({ schedule, periods }) => {
                const { section, dueDates } = schedule;
                const { usualDue, due } = periods[index]!;
                const label = plans.length > 1 && section;

                return (
                  <label key={section} className={styles.date}>
                    {label}
                    <input
                      type="date"
                      aria-label={[t.due, names[index], label].filter(Boolean).join(" · ")}
                      value={due}
                      onChange={({ target }) =>
                        onSchedule({
                          ...schedule,
                          dueDates: { ...dueDates, [usualDue]: target.value },
                        })
                      }
                      required
                    />
                  </label>
                );
              })}
            </td>
            <td>{totalsOf([...rows, ...setsOf(index)]).minutes}</td>
            <td>{totalsOf([...rows, ...setsOf(index)]).points}</td>
          </tr>
          {rows.map(({ item, title, minutes, points, period, skipped }) => {
            const kind = points === undefined ? t.reading : isMission(item) && t.mission;
            const name = kind ? `${kind} · ${title}` : title;
            return (
              <tr key={item} data-skipped={skipped || undefined}>
                <th scope="row">
                  <Checkbox checked={!skipped} onChange={(on) => onEdit(item, { skipped: !on })}>
                    {name}
                  </Checkbox>
                </th>
                <td>
                  <select
                    ref={keepFocus(item)}
                    aria-label={`${t.week} · ${name}`}
                    value={period}
                    disabled={skipped}
                    onChange={(event) => {
                      moved.current = item;
                      onEdit(item, { period: Number(event.target.value) });
                    }}
                  >
                    {names.map((each, value) => (
                      <option key={each} value={value}>
                        {each}
                      </option>
                    ))}
                  </select>
                </td>
                <td>{minutes}</td>
                <td>
                  {points === undefined ? (
                    "–"
                  ) : (
                    <NumberInput
                      min={0}
                      max={1000}
                      aria-label={`${t.points} · ${name}`}
                      value={points}
                      disabled={skipped}
                      onValueChange={(value) => onEdit(item, { points: value })}
                      required
                    />
                  )}
                </td>
              </tr>
            );
          })}
          {setsOf(index).map(({ item, questions, minutes, points, skipped }) => (
            <tr key={item} data-skipped={skipped || undefined}>
              <th scope="row">
                <Checkbox checked={!skipped} onChange={(on) => onEdit(item, { skipped: !on })}>
                  {t.setRow(questions.length)}
                </Checkbox>
              </th>
              <td>{names[index]}</td>
              <td>{minutes}</td>
              <td>{points}</td>
            </tr>
          ))}
          {ending && index === periods.length - 1 && (
            <tr>
              <th scope="row" colSpan={4}>
                <EndingLink locale={locale} ending={ending} />
              </th>
            </tr>
          )}
        </tbody>
      ))}
    </Table>
  );
}
