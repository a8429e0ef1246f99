/** The parts of a class's pages that appear only if it has categories. */
import type { Assignment } from "@/lib/classes/model/assignments";
import {
  categoriesOf,
  type FilledCategory,
  listUncategorized,
} from "@/lib/classes/model/categories";
import type { StudentRecord } from "@/lib/classes/reports/student-record";
import type { Locale } from "@/lib/i18n/locales";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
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
  locale: Locale;
  categories: readonly FilledCategory[];
  assignment: Assignment;
}

/** The name of an assignment's category. */
export function CategoryNote({ locale, categories, assignment }: NoteProps) {
  if (categories.length === 0 || assignment.points === 0) return null;
  const category = categories.find(({ assignmentIds }) => assignmentIds.has(assignment.id));
  return <small>{category?.name ?? marking[locale].weights.notCounted}</small>;
}

interface NoticeProps {
  page: ClassPage;
  assignments: readonly Assignment[];
}

/** Warns the staff about points that are missing from the weighted total. */
export function UncategorizedNotice({ page, assignments }: NoticeProps) {
  const { weights } = marking[page.locale];
  const missing = listUncategorized(categoriesOf(page.me.class, assignments), assignments);
  if (missing.length === 0) return null;
  return (
    <Notice tone="warn" className={styles.block}>
      {weights.uncategorized(missing.length)}{" "}
      {page.editable && <Link href={`${page.base}/weights`}>{weights.title}</Link>}
    </Notice>
  );
}
