import type { ReactNode } from "react";
import { findLabOf } from "@/lib/classes/model/catalog";
import { type BlockedStudent, listBlockedStudents } from "@/lib/classes/reports/help";
import { listPassedSince, listWaitingQuestions } from "@/lib/classes/reports/questions";
import type { Gradebook } from "@/lib/classes/scoring/gradebook";
import * as messages from "@/lib/i18n/messages/class-help";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { getAttemptPath } from "../../_parts/attempt-path";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { blockerTitle, duration } from "../../_parts/messages";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import layout from "./help.module.css";
import { QuestionRows } from "./question-rows";

const pageSize = 25;

interface Props {
  page: ClassPage;
  book: Gradebook;
}

/** The questions that wait, and then the blocked students. With `?test=`, only those whom that test blocks. */
export async function Queue({ page, book }: Props): Promise<ReactNode> {
  const { t, locale, base, scope, query } = page;
  const { queue: words, week } = messages[locale];
  const chosen = book.assignments.find(({ id }) => id === query["assignment"]);
  const test = chosen && query["test"];
  const groups = test ? [] : await listWaitingQuestions(scope, book);
  const blocked = listBlockedStudents(book).filter(
    ({ assignment, blocker }) =>
      !test || (assignment.item === chosen.item && blocker.test === test),
  );

  const list = { param: "page", label: `${t.table.pages} · ${words.title}` };
  const questions = groups.flat();
  const { rows, pager } = paginate(
    page,
    `${base}/help`,
    [...questions, ...blocked],
    list,
    pageSize,
  );
  const shown = questions.filter((thread) => rows.includes(thread));
  const passed = await listPassedSince(scope, book, shown);

  return (
    <>
      <div className={classNames(styles.bar, layout.bar)}>
        <h2 id="queue">
          {words.title} <small>{words.counts(questions.length, blocked.length)}</small>
        </h2>
        <LinkButton size="small" href={`${base}/help/week`}>
          {week.open}
        </LinkButton>
      </div>
      {test && (
        <p>
          {words.only(blockerTitle(locale, findLabOf(scope.catalog, chosen), test))}{" "}
          <Link href={`${base}/help`}>{words.showAll}</Link>
        </p>
      )}
      {rows.length === 0 && !test && <p>{words.empty}</p>}
      {rows.length > 0 && (
        <DataTable
          label={words.title}
          className={classNames(styles.stacked, layout.queue)}
          head={[t.person.name, words.about, words.since, t.actions]}
        >
          {groups.map((alike) => {
            const threads = alike.filter((thread) => shown.includes(thread));
            const props = { page, alike, threads, passed, now: book.now };
            return threads.length > 0 && <QuestionRows key={alike[0]!.last.id} {...props} />;
          })}
          {rows.map(
            (row) =>
              "blocker" in row && (
                <BlockedRow
                  key={row.student.id + row.assignment.id}
                  page={page}
                  row={row}
                  now={book.now}
                />
              ),
          )}
        </DataTable>
      )}
      {pager}
      <p className={styles.note}>{words.terms}</p>
    </>
  );
}

function BlockedRow({
  page,
  row,
  now,
}: {
  page: ClassPage;
  row: BlockedStudent;
  now: number;
}): ReactNode {
  const { t, locale, base, scope } = page;
  const words = messages[locale].queue;
  const { student, assignment, blocker, attemptId, isStuck } = row;
  return (
    <tr>
      <th scope="row">
        <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
      </th>
      <td>
        <Link href={base + getAttemptPath(attemptId, assignment.id)}>
          {blockerTitle(locale, findLabOf(scope.catalog, assignment), blocker.test)}
        </Link>
        <small>{[assignment.title[locale], t.work.tries(blocker.attempts)].join(" · ")}</small>
      </td>
      <td className={styles.tight} data-label={words.since}>
        {duration(locale, now - blocker.since)}
      </td>
      <td>
        <StatusMark status={isStuck ? "warning" : "open"}>
          {[words.blocked, isStuck && t.work.stuck].filter(Boolean).join(" · ")}
        </StatusMark>
      </td>
    </tr>
  );
}
