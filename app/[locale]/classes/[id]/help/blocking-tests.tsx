import type { ReactNode } from "react";
import { findLabOf } from "@/lib/classes/model/catalog";
import { listBlockingTests, rankLabsByTrouble } from "@/lib/classes/reports/help";
import { getLabWork } from "@/lib/classes/reports/lab-work";
import { listCommonMistakes, listFailed } from "@/lib/classes/reports/mistakes";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import * as insights from "@/lib/i18n/messages/class-insights";
import { knownFailures } from "@/lib/site/grading/known-failures";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { getAttemptPath } from "../../_parts/attempt-path";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { Pending } from "../../_parts/live.client";
import { blockerTitle, duration } from "../../_parts/messages";
import { Mistakes } from "../../_parts/mistakes";
import { NoteDialog } from "../../_parts/note-dialog.client";
import { type ClassPage, withQuery } from "../../_parts/open-page";
import layout from "./help.module.css";

interface Props {
  page: ClassPage;
  book: Gradebook;
}

/** The tests and mistakes that block students in one lab. It starts with the lab that blocks most. */
export function BlockingTests({ page, book }: Props): ReactNode {
  const { t, locale, base, scope, query } = page;
  const { help } = insights[locale];
  const labs = rankLabsByTrouble(book).filter(
    ({ assignments }) => findLabOf(scope.catalog, assignments[0]!) !== undefined,
  );
  const asked = labs.find(({ assignments }) =>
    assignments.some(({ id }) => id === query["assignment"]),
  );
  const chosen = asked ?? labs[0];
  if (!chosen) return null;
  const { id } = chosen.assignments[0]!;
  const options = labs.map(({ assignments, blocked }) => {
    const { id, title, section } = assignments[0]!;
    const label = [
      title[locale],
      assignments.length === 1 && section,
      blocked > 0 && help.blocked(blocked),
    ];
    return { value: id, label: label.filter(Boolean).join(" · ") };
  });
  return (
    <>
      <div className={classNames(styles.bar, layout.bar)}>
        <h2 id="tests">{help.tests}</h2>
        <form
          key={id}
          action={`${base}/help#tests`}
          className={classNames(styles.filters, styles.compact, layout.labChoice)}
        >
          <Choice name="assignment" label={t.work.assignment} defaultValue={id} options={options} />
          <Button type="submit">{help.show}</Button>
        </form>
      </div>
      <Failures page={page} book={book} assignmentId={id} />
    </>
  );
}

async function Failures({
  page,
  book,
  assignmentId,
}: Props & { assignmentId: string }): Promise<ReactNode> {
  const { t, locale } = page;
  const { help } = insights[locale];
  const work = await getLabWork(page.scope, assignmentId, { allSections: true, book });
  const tests = listBlockingTests(work);
  const { known, pending } = await knownFailures(work.lab, listFailed(work), locale);
  const common = listCommonMistakes(work, known);
  if (tests.length + common.length + pending === 0) return <p>{help.noFailures}</p>;
  const isActive = !page.me.class.archivedAt;
  const linkToBlocked = (test: string): string =>
    withQuery(`${page.base}/help`, { assignment: assignmentId, test });

  return (
    <div className={layout.failures}>
      {tests.length === 0 ? (
        <p>{help.noFailures}</p>
      ) : (
        <div>
          <DataTable
            label={help.tests}
            className={styles.stacked}
            head={[help.test, help.now, help.ever, help.median, isActive && t.actions]}
          >
            {tests.map(({ test, now, ever, medianMs }) => (
              <tr key={test}>
                <th scope="row">{blockerTitle(locale, work.lab, test)}</th>
                <td data-label={help.now}>
                  {now > 0 ? (
                    <Link href={linkToBlocked(test)} aria-label={help.blocked(now)}>
                      {now}
                    </Link>
                  ) : (
                    now
                  )}
                </td>
                <td data-label={help.ever}>{ever}</td>
                <td data-label={help.median}>{duration(locale, medianMs)}</td>
                {isActive && (
                  <td className={styles.tight}>
                    {work.lab.tests.some(({ id }) => id === test) && (
                      <NoteDialog
                        {...page.action("add-note", { lab: work.lab.id, test })}
                        subject={blockerTitle(locale, work.lab, test)}
                      />
                    )}
                  </td>
                )}
              </tr>
            ))}
          </DataTable>
        </div>
      )}
      <section>
        <h3>{help.mistakes}</h3>
        {pending > 0 && <Pending>{help.pending(pending)}</Pending>}
        {pending === 0 && common.length === 0 && <p>{help.noMistakes}</p>}
        {common.length > 0 && (
          <DataTable label={help.mistakes} head={[t.people.students, help.likely]}>
            {common.map(({ mistakes, students }) => (
              <tr key={mistakes.join()}>
                <td className={styles.tight}>{help.students(students.length)}</td>
                <td>
                  <Mistakes locale={locale} mistakes={mistakes} />
                  <div className={styles.names}>
                    {students.map(({ student, assignmentId, attemptId, fixed }) => (
                      <Link
                        key={attemptId}
                        href={page.base + getAttemptPath(attemptId, assignmentId)}
                      >
                        {page.nameOf(student)}
                        {fixed && help.fixed}
                      </Link>
                    ))}
                  </div>
                </td>
              </tr>
            ))}
          </DataTable>
        )}
        <p className={styles.note}>{help.mistakesText}</p>
      </section>
    </div>
  );
}
