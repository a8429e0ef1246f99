import type { ReactNode } from "react";
import { minuteMs } from "@/lib/classes/basics/time";
import type { ExamRow } from "@/lib/classes/reports/exam-overview";
import { matchesSearch } from "@/lib/classes/reports/filter";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import * as missions from "@/lib/i18n/messages/class-missions";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { type Status, StatusMark } from "@/lib/ui/primitives/status-mark";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { ActionDialog } from "../../../_parts/forms.client";
import { withQuery } from "../../../_parts/open-page";
import { describeStanding } from "../../../_parts/student-note";
import { paginate } from "../../../_parts/pager";
import { PersonSearch } from "../../../_parts/person-search";
import { examPath, type ExamProps } from "./frame";
import { SittingActions } from "./sitting-actions";
import styles from "./staff.module.css";
import {
  type Attendance,
  attendanceOf,
  attendances,
  byName,
  hasLateWork,
  needsDecision,
  scoreWithLateWork,
} from "./summary";
import { TaskScore } from "./task-score";

const marks: Record<Attendance, Status> = {
  absent: "planned",
  working: "open",
  offline: "error",
  finished: "passed",
  missed: "failed",
};

/** Every student's progress and points. The counts above it are filters. */
export function StudentTable({ page, exam }: ExamProps): ReactNode {
  const { t, locale, query } = page;
  const words = problemSets.getExamWords(locale, exam);
  const { students } = words;
  const path = examPath({ page, exam });

  const everyone = { show: "", label: t.table.everyone, rows: byName(exam.rows) };
  const shownAttendances = attendances.filter((each) => each !== "offline" || exam.tries === null);
  const filters = [
    everyone,
    ...shownAttendances.map((show) => ({
      show,
      label: students.attendance[show],
      rows: everyone.rows.filter((row) => attendanceOf(row) === show),
    })),
    { show: "review", label: t.status.review, rows: everyone.rows.filter(needsDecision) },
  ];
  const current = filters.find(({ show }) => show === query.show) ?? everyone;

  const found = current.rows.filter(({ student }) => matchesSearch(student, query["q"]));
  const { rows, pager } = paginate(page, path, found);

  return (
    <>
      <h3 id="students">{students.title}</h3>
      {exam.rows.length > 0 && <PersonSearch page={page} anchor="students" />}
      <nav aria-label={students.filter} className={styles.counts}>
        {filters.map((filter) => (
          <LinkButton
            key={filter.show}
            size="small"
            href={`${withQuery(path, { show: filter.show })}#students`}
            aria-current={filter === current || undefined}
          >
            {`${filter.label} · ${filter.rows.length}`}
          </LinkButton>
        ))}
      </nav>
      {page.editable && <LateWorkDialog page={page} exam={exam} />}
      {rows.length === 0 ? (
        <p className={shared.note}>{exam.rows.length === 0 ? students.none : t.table.noMatch}</p>
      ) : (
        <DataTable
          label={students.title}
          className={styles.students}
          head={[t.person.name, t.work.status, t.work.score, t.actions]}
        >
          {rows.map((row) => (
            <StudentRow key={row.student.id} page={page} exam={exam} row={row} />
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}

/** Accepts everybody's late work at once, as after an outage. One student has a button in their row. */
function LateWorkDialog({ page, exam }: ExamProps) {
  const { lateWork } = problemSets.getExamWords(page.locale, exam);
  const rows = byName(exam.rows).filter(hasLateWork);
  if (rows.length < 2) return null;
  const memberIds = rows.map(({ student }) => student.id);
  return (
    <div className={styles.counts}>
      <ActionDialog
        {...page.action("accept-all-late-work", { examId: exam.id, memberIds })}
        label={lateWork.acceptAll(rows.length)}
        description={lateWork.allText}
        look={{ size: "small" }}
      >
        <ul>
          {rows.map((row) => (
            <li key={row.student.id}>
              {`${page.nameOf(row.student)} · ${row.score} → ${scoreWithLateWork(row)}/${row.result.maximum}`}
            </li>
          ))}
        </ul>
      </ActionDialog>
    </div>
  );
}

function StudentRow({ page, exam, row }: ExamProps & { row: ExamRow }) {
  const { t, locale, base } = page;
  const words = problemSets.getExamWords(locale, exam);
  const { student, result, makeUp } = row;
  const attendance = attendanceOf(row);
  const hasStarted = row.startedAt !== undefined;
  const score =
    result.counts || result.basis === "override" ? result.score : hasStarted ? row.score : "–";
  const undecided = row.tasks.find(
    ({ state, isDropped }) => !isDropped && ["verifying", "unverified", "offline"].includes(state),
  );
  const basis = [
    result.basis === "override" && t.work.overridden,
    result.basis === "excused" && t.status.excused,
    result.basis === "pending" && hasStarted && words.students.provisional,
  ];

  return (
    <tr>
      <th scope="row" className={styles.name}>
        <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
        <small>{student.section}</small>
      </th>
      <td>
        <StatusMark status={marks[attendance]}>{words.students.attendance[attendance]}</StatusMark>
        <small>{detailsOf({ page, exam }, row).join(" · ")}</small>
        {makeUp && <small>{t.work.makeUp(page.time(makeUp.opensAt))}</small>}
        {makeUp?.roomCode && !makeUp.hasStarted && (
          <small>
            {words.code.title} <code translate="no">{makeUp.roomCode}</code>
          </small>
        )}
      </td>
      <td>
        {`${score}/${result.maximum}`}
        <small>{basis.find(Boolean)}</small>
        {undecided && (
          <small>
            <TaskScore locale={locale} task={undecided} />
          </small>
        )}
      </td>
      <td className={shared.tight}>
        {hasStarted && (
          <LinkButton
            kind="quiet"
            size="small"
            href={`${examPath({ page, exam })}/students/${student.id}`}
            aria-label={`${words.results.paper} · ${page.nameOf(student)}`}
          >
            {words.results.paper}
          </LinkButton>
        )}
        {!page.me.class.archivedAt && <SittingActions page={page} exam={exam} row={row} />}
      </td>
    </tr>
  );
}

function detailsOf({ page, exam }: ExamProps, row: ExamRow): string[] {
  const { locale } = page;
  const { students } = problemSets.getExamWords(locale, exam);
  const { student, phase, endsAt = exam.now, seenAt = null } = row;
  if (exam.kind === "problem-set")
    return [...describeStanding(page, student), ...describeAnswers(page, row)];

  return [
    ...describeStanding(page, student),
    phase === "running" && students.minutesLeft(Math.ceil((endsAt - exam.now) / minuteMs)),
    row.isOffline && students.lastSeen(page.time(seenAt)),
    phase === "ended" && (row.isHandedIn ? students.handedIn : students.timeUp),
    row.extraMinutes > 0 && missions[locale].extra(row.extraMinutes),
  ].filter((detail) => detail !== false);
}

/** How far a student is with a problem set, and their own due date if they have an extension. */
function describeAnswers({ t, locale, time }: ExamProps["page"], row: ExamRow): string[] {
  const counted = row.tasks.filter(({ isDropped }) => !isDropped);
  const answered = counted.filter(({ tries }) => tries).length;
  return [
    counted.length > 0 && problemSets[locale].students.answered(answered, counted.length),
    row.result.status === "late" && t.status.late,
    row.result.extended && `${t.work.due} ${time(row.result.dueAt)}`,
  ].filter((detail) => detail !== false);
}
