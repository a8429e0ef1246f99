import type { ReactNode } from "react";
import { linesToReview, type LineToReview } from "@/lib/classes/reports/line-review";
import * as messages from "@/lib/i18n/messages/class-exams";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { ActionDialog } from "../../../_parts/forms.client";
import { namesOf } from "../../../_parts/gaps";
import type { ExamProps } from "./frame";
import styles from "./staff.module.css";

/**
 * The right causes whose line the mission did not recognize. It is folded while the exam is open,
 * because it names causes and students in the room may see this page.
 */
export async function LineReview({ page, exam }: ExamProps): Promise<ReactNode> {
  const { t, locale, scope } = page;
  const { lines: words, students } = messages[locale];
  const lines = linesToReview(exam);
  if (lines.length === 0) return null;
  const missions = await Promise.all(
    lines.map(async (each) => scope.examContent?.mission(each.mission)),
  );
  const unacceptedCount = lines.filter(({ isAccepted }) => !isAccepted).length;

  return (
    <details open={exam.isClosed} className={shared.block}>
      <summary>{words.title(unacceptedCount)}</summary>
      <p className={shared.note}>{words.note}</p>
      <DataTable
        label={words.title(unacceptedCount)}
        head={[words.line, words.cause, students.title, t.actions]}
      >
        {lines.map((line, index) => {
          const mission = missions[index];
          const cause = mission?.possibleCauses?.find(({ id }) => id === line.cause);
          return (
            <tr key={`${line.mission} ${line.cause} ${line.line}`}>
              <th scope="row">
                <code className={styles.line} translate="no">
                  {line.line}
                </code>
                {line.isAccepted && <StatusMark status="passed">{words.accepted}</StatusMark>}
              </th>
              <td className={styles.prose}>
                {inlineMarkup(cause?.label[locale] ?? line.cause)}
                <small>{mission?.title[locale] ?? line.mission}</small>
              </td>
              <td className={styles.prose}>
                {line.chosenBy.map(({ student, runId, isBeforeFix, line: studentLine }) => (
                  <div key={`${student.id} ${runId}`}>
                    {runId ? (
                      <Link href={`${page.base}/attempts/${runId}`}>{page.nameOf(student)}</Link>
                    ) : (
                      page.nameOf(student)
                    )}
                    {!isBeforeFix && (
                      <small>
                        {isBeforeFix === false ? words.notBeforeFix : words.timeUnknown}
                      </small>
                    )}
                    {studentLine !== line.line && (
                      <code className={styles.line} translate="no">
                        {studentLine}
                      </code>
                    )}
                  </div>
                ))}
              </td>
              <td className={shared.tight}>
                {page.editable && (
                  <LineDialog page={page} exam={exam} line={line} number={index + 1} />
                )}
              </td>
            </tr>
          );
        })}
      </DataTable>
    </details>
  );
}

function LineDialog({
  page,
  exam,
  line,
  number,
}: ExamProps & { line: LineToReview; number: number }) {
  const words = messages[page.locale].lines;
  const { mission, cause, isAccepted, chosenBy } = line;
  const names =
    namesOf(
      chosenBy.filter(({ isBeforeFix }) => isBeforeFix !== false).map(({ student }) => student),
      page,
    ) || "–";
  const values = { examId: exam.id, mission, cause, line: line.line, accepted: !isAccepted };
  return (
    <ActionDialog
      {...page.action("accept-line", values)}
      label={isAccepted ? words.withdraw : words.accept}
      subject={words.numbered(number)}
      description={isAccepted ? words.withdrawText(names) : words.acceptText(names)}
    >
      <code className={styles.line} translate="no">
        {line.line}
      </code>
    </ActionDialog>
  );
}
