/** The parts of a student's page that show a column that is marked by hand. */
import type { Criterion, ManualColumn } from "@/lib/classes/basics/rubric";
import type { Assignment } from "@/lib/classes/model/assignments";
import type { Result } from "@/lib/classes/scoring/result";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Link } from "@/lib/ui/primitives/link";
import { CommentText } from "./comment-text";
import styles from "./marking.module.css";
import type { ClassPage } from "./open-page";

/** For the staff, it links to the student's row in the column. */
export function ColumnTitle(props: { page: ClassPage; column: Assignment; memberId: string }) {
  const { locale, staff } = props.page;
  const { title, path } = props.column;
  return (
    <>
      {staff ? (
        <Link href={`/${locale}${path}?student=${props.memberId}`}>{title[locale]}</Link>
      ) : (
        title[locale]
      )}
      <small>{marking[locale].column.kind}</small>
    </>
  );
}

export function MarkList({ marks }: { marks: readonly (Criterion & { score?: number })[] }) {
  return marks.map(({ name, points, score }) => (
    <small key={name} className={styles.typed}>
      {`${name} ${score ?? "–"}/${points}`}
    </small>
  ));
}

/** Until there is a score, it shows the rubric that will be used. */
export function RubricScores({ column, result }: { column: ManualColumn; result: Result }) {
  return (
    <>
      <MarkList marks={result.status === "marked" ? (result.marks ?? []) : column.rubric} />
      {result.comment && (
        <p className={styles.typed}>
          <CommentText text={result.comment} />
        </p>
      )}
    </>
  );
}
