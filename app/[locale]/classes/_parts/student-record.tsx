import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { appliesTo } from "@/lib/classes/model/audience";
import { hasPaper, hasScore, isExam, isLabWork, isMission } from "@/lib/classes/model/kinds";
import type { StudentRecord as RecordData } from "@/lib/classes/reports/student-record";
import { commentPath } from "@/lib/classes/reports/threads";
import { hasEarlyScore, isOpen } from "@/lib/classes/scoring/result";
import { getCourse } from "@/lib/content";
import * as exams from "@/lib/i18n/messages/class-exams";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as history from "@/lib/i18n/messages/class-history";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import progress from "@/lib/ui/progress/progress.module.css";
import { AdjustButtons } from "./adjustments";
import { AssignmentLink } from "./assignment-link";
import { AssignmentNotes } from "./assignment-notes";
import { AttemptList } from "./attempt-list";
import styles from "./classes.module.css";
import { CommentText } from "./comment-text";
import { placeOf } from "./comments";
import { DataTable } from "./data-table";
import { EndingLink } from "./ending-link";
import { pathOfExam } from "./exam-path";
import { ExtensionDialog } from "./extension-dialog";
import { ActionDialog } from "./forms.client";
import { ClassFrame } from "./frame";
import { HistoryTable } from "./history";
import { findLatePenalty, findUsualPenalty } from "./late-rules";
import { ColumnTitle, RubricScores } from "./marked-work";
import { flagsOf, getShownStatus, markOf } from "./marks";
import type { ClassPage } from "./open-page";
import { OwnStatus } from "./own-status.client";
import { describeShares, lateRule, percentText } from "./messages";
import { EntryNotices } from "./entry-notices";
import { findAssignedEnding } from "./track-ending";
import { CategoryNote, CategoryTotals, percentLabel } from "./weighted-total";

interface Props {
  page: ClassPage;
  record: RecordData;
}

interface RecordProps extends Props {
  action?: ReactNode;
  /** A staff member looks at the student's own page, so it has no controls. */
  isPreview?: boolean;
}

/**
 * A student's record. They see the same page as their instructors, so they know what is visible.
 */
export async function StudentRecord({ page, record, action, isPreview = false }: RecordProps) {
  const { t, locale, staff, time } = page;
  const { student, comments } = record;
  const words = grades[locale];
  const assignments = record.work.map(({ assignment }) => assignment);
  const ending = findAssignedEnding((await getCourse(locale)).tracks, assignments);

  const facts = [
    [t.person.studentNumber, student.studentNumber],
    [t.person.email, student.email],
    [t.person.section, student.section],
    [t.table.lastSeen, time(record.lastSeen)],
    // With weights, the sum of the points is not the grade.
    [t.table.total, record.categories.length > 0 ? "" : `${record.total}/${record.maximum}`],
    [percentLabel(locale, record.categories), percentText(record.percent)],
    [
      t.people.instructors,
      new Intl.ListFormat(locale).format(record.instructors.map(({ name }) => name)),
    ],
  ];

  return (
    <ClassFrame page={page} tab="gradebook">
      <div className={styles.bar}>
        <h2>{page.nameOf(student)}</h2>
        {action}
        {!staff && !isPreview && (
          <a
            className={buttonClass({ size: "small" })}
            href={`/api/classes/calendar?locale=${locale}`}
            download
          >
            {t.agenda.calendar}
          </a>
        )}
      </div>
      <p className={progress.facts}>
        {facts.map(
          ([label, value]) =>
            value && (
              <span key={label}>
                {label} <strong>{value}</strong>
              </span>
            ),
        )}
      </p>
      <EntryNotices page={page} student={student} />
      <CategoryTotals page={page} record={record} />
      <AssignmentNotes page={page} assignments={assignments} />
      {record.work.length > 0 ? <Work page={page} record={record} /> : <p>{t.assignments.none}</p>}
      {ending && (
        <p className={styles.block}>
          <EndingLink locale={locale} ending={ending} />
        </p>
      )}
      <UsualLateRule page={page} record={record} />
      <p className={styles.note}>
        {words.totals.note} {t.zone(page.me.class.timeZone)} {!staff && t.student.submitNote}
      </p>
      {record.changes.length > 0 && (
        <>
          <h2>{t.nav.history}</h2>
          <HistoryTable page={page} changes={record.changes} record={record} />
          <p className={styles.note}>{history[locale].text}</p>
        </>
      )}
      {comments.length > 0 && (
        <>
          <h2>{t.attempt.comments}</h2>
          <ul className={styles.list}>
            {comments.toReversed().map((comment) => (
              <li key={comment.id}>
                <Link href={`${page.base}${commentPath(comment)}#${comment.id}`}>
                  {comment.file ? (
                    <code translate="no">{placeOf(page, comment)}</code>
                  ) : (
                    comment.title[locale]
                  )}
                </Link>
                <CommentText text={comment.text} />
                <small>
                  {comment.author.name} · {time(comment.createdAt)}
                </small>
                {!comment.readAt && <StatusMark status="open">{t.attempt.unread}</StatusMark>}
              </li>
            ))}
          </ul>
        </>
      )}
      {record.attempts.length > 0 && <AttemptList page={page} record={record} />}
      {!staff && (
        <>
          <Notice tone="info" title={t.student.same} className={styles.block}>
            {t.join.privacy(page.has)}
          </Notice>
          {!isPreview && (
            <ActionDialog
              {...page.action("leave")}
              label={t.student.leave}
              description={t.student.leaveText}
              kind="danger"
              next={`/${locale}/classes`}
            />
          )}
        </>
      )}
    </ClassFrame>
  );
}

function Work({ page, record }: Props) {
  const { t, locale, editable } = page;
  const { work } = t;
  const usualPenalty = findUsualPenalty(record.work);
  const isUnusual = (penalty: number | undefined) =>
    penalty !== undefined && penalty !== usualPenalty;

  return (
    <DataTable
      label={t.nav.assignments}
      className={classNames(styles.stacked, styles.wrapped)}
      head={[
        work.assignment,
        work.due,
        work.status,
        work.stages,
        work.attempts,
        work.score,
        editable && t.actions,
      ]}
    >
      {record.work.map(({ assignment, result }) => (
        <tr key={assignment.id} id={assignment.id}>
          <th scope="row">
            {assignment.kind === "manual" ? (
              <ColumnTitle page={page} column={assignment} memberId={record.student.id} />
            ) : (
              <AssignmentLink locale={locale} assignment={assignment} />
            )}
            <CategoryNote categories={record.categories} assignment={assignment} />
            {isExam(assignment) && <small>{work.exam(assignment.timeLimit)}</small>}
            {!result.settled && <Shares page={page} assignment={assignment} />}
            {!appliesTo(assignment, { section: record.student.section }) && (
              <small>{work.kept(assignment.section)}</small>
            )}
            {!isOpen(assignment, record.now) && (
              <small>
                {work.opens} {page.time(assignment.opensAt)}
              </small>
            )}
          </th>
          <td data-label={work.due} data-empty={result.dueAt === null}>
            {page.time(result.dueAt)}
            {result.status !== "done" && isUnusual(findLatePenalty({ assignment, result })) && (
              <small>
                {work.lateRule} · {lateRule(locale, assignment.latePenalty)}
              </small>
            )}
          </td>
          <td>
            <WorkStatus page={page} assignment={assignment} result={result} />
            <small>{flagsOf(page, result).join(" · ")}</small>
          </td>
          <td data-label={work.stages} data-empty={!result.stageCount}>
            {result.stageCount ? `${result.stageCount.passed}/${result.stageCount.total}` : "–"}
          </td>
          <td data-label={work.attempts} data-empty={!result.attemptId && !hasPaper(assignment)}>
            {isMission(assignment) && result.attemptId ? (
              <Link href={`${page.base}/attempts/${result.attemptId}`}>
                {work.tries(result.attempts)}
              </Link>
            ) : hasPaper(assignment) && (!page.staff || result.attempts > 0) ? (
              <Link
                href={`${pathOfExam(page.base, assignment.kind, assignment.exam)}/students/${record.student.id}`}
              >
                {exams[locale].results[page.staff ? "paper" : "own"]}
              </Link>
            ) : isLabWork(assignment) || isMission(assignment) ? (
              result.attempts
            ) : (
              "–"
            )}
          </td>
          <td data-label={work.score} data-empty={!hasScore(assignment)}>
            <Score page={page} assignment={assignment} result={result} />
          </td>
          {editable && (
            <td className={styles.tight}>
              {!isExam(assignment) && result.dueAt !== null && (
                <ExtensionDialog
                  page={page}
                  student={record.student}
                  assignment={assignment}
                  result={result}
                />
              )}
              <AdjustButtons
                page={page}
                student={record.student}
                assignment={assignment}
                result={result}
              />
            </td>
          )}
        </tr>
      ))}
    </DataTable>
  );
}

function WorkStatus({
  page,
  assignment,
  result,
}: { page: ClassPage } & RecordData["work"][number]): ReactNode {
  const shown = getShownStatus(assignment, result);
  const status = page.t.status[shown];
  if (page.staff) return <StatusMark status={markOf[shown]}>{status}</StatusMark>;
  return (
    <OwnStatus
      locale={page.locale}
      assignment={assignment.id}
      mark={markOf[shown]}
      status={status}
    />
  );
}

function UsualLateRule({ page: { t, locale }, record }: Props): ReactNode {
  const usual = findUsualPenalty(record.work);
  if (usual === undefined) return null;
  const hasOthers = record.work.some((each) => (findLatePenalty(each) ?? usual) !== usual);
  return <p className={styles.note}>{t.work.usualLateRule(lateRule(locale, usual), hasOthers)}</p>;
}

function Shares({ page, assignment }: { page: ClassPage; assignment: Assignment }): ReactNode {
  const shares = describeShares(page.scope.catalog, assignment, page.locale);
  return shares && <small>{shares}</small>;
}

function Score({ page, assignment, result }: { page: ClassPage } & RecordData["work"][number]) {
  const { score, maximum, counts, basis } = result;
  if (basis === "excused" || !hasScore(assignment)) return "–";
  const isScored = counts || hasEarlyScore(result);
  return (
    <>
      {isScored ? score : "–"}/{maximum}
      {isScored && !counts && <small>{grades[page.locale].totals.pending}</small>}
      {assignment.kind === "manual" && <RubricScores column={assignment.manual} result={result} />}
    </>
  );
}
