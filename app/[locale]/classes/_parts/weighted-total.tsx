/** The parts of a class's pages that appear only if it has categories. */
import type { Assignment } from "@/lib/classes/model/assignments";
import type { FilledCategory } from "@/lib/classes/model/categories";
import type { StudentRecord } from "@/lib/classes/reports/student-record";
import type { Locale } from "@/lib/i18n/locales";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import styles from "./classes.module.css";
import { DataTable } from "./data-table";
import { percentText } from "./messages";
import type { ClassPage } from "./open-page";

export const percentLabel = (locale: Locale, categories: readonly FilledCategory[]): string =>
  categories.length > 0 ? marking[locale].weights.total : grades[locale].totals.percent;

/** The figures that a student's weighted total comes from. */
export function CategoryTotals({ page, record }: { page: ClassPage; record: StudentRecord }) {
  const { t, locale } = page;
  const { weights } = marking[locale];
  if (record.categories.length === 0) return null;
  return (
    <>
      <DataTable
        label={weights.categories}
        head={[weights.category, weights.weight, t.work.score, grades[locale].totals.percent]}
      >
        {record.categories.map(({ name, weight }, index) => {
          const totals = record.byCategory[index];
          return (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{`${weight}%`}</td>
              <td>{totals?.maximum ? `${totals.total}/${totals.maximum}` : "–"}</td>
              <td>{percentText(totals?.percent ?? null)}</td>
            </tr>
          );
        })}
      </DataTable>
      <p className={styles.note}>{weights.note}</p>
    </>
  );
}

interface NoteProps {
  categories: readonly FilledCategory[];
  assignment: Assignment;
}

/** The name of an assignment's category. */
export function CategoryNote({ categories, assignment }: NoteProps) {
  if (assignment.points === 0) return null;
  const category = categories.find(({ assignmentIds }) => assignmentIds.has(assignment.id));
  return category && <small>{category.name}</small>;
}
