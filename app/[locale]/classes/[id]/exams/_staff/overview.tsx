import type { ReactNode } from "react";
import { listCourseProblems } from "@/lib/classes/course/problems";
import { listEntries, missionItems, pointsOfTasks } from "@/lib/classes/model/exam";
import type { ExamOverview } from "@/lib/classes/reports/exam-overview";
import { findReleasedQuestions } from "@/lib/classes/secrecy/secret-questions";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import { hasEnoughEntries } from "@/lib/contract/exam-pools";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import * as changes from "@/lib/i18n/messages/course-changes";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { classNames } from "@/lib/ui/primitives/class-names";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../../../_parts/classes.module.css";
import { ActionDialog } from "../../../_parts/forms.client";
import { namesOf } from "../../../_parts/gaps";
import { CourseChanges } from "../../../_parts/course-changes";
import { SourceWarnings } from "../../../_parts/source-warnings";
import { DatesCard } from "./dates-card";
import { EntryResults, ResultsLink, showsResults } from "./entry-results";
import { ExamHistory } from "./exam-history";
import { ExamFrame, examPath, type ExamProps } from "./frame";
import { LineReview } from "./line-review";
import { SolutionsCard } from "./solutions-card";
import styles from "./staff.module.css";
import { StudentTable } from "./student-table";
import { averageScore, mayStillSit, needsDecision } from "./summary";
import { TaskTable } from "./task-table";

/** An exam's times, every student's progress, and the tasks. Work that needs review comes first, or else the results. */
export async function Overview({ page, exam }: ExamProps): Promise<ReactNode> {
  const { t, locale, editable } = page;
  const words = problemSets.getExamWords(locale, exam);
  const path = examPath({ page, exam });

  const counted = exam.tasks.filter(({ isDropped }) => !isDropped);
  const problems = await listCourseProblems(page.scope, exam.id);
  const hasResults = showsResults({ page, exam });
  const folded = hasResults ? [] : problems.filter(({ question }) => question?.prompt);
  const unfolded = problems.filter((problem) => !folded.includes(problem));

  const released = await findReleasedQuestions(page.scope, exam.id);
  const reused = listEntries(counted, "question").filter((id) => released.has(id)).length;
  const isAhead = !exam.isClosed || exam.rows.some(mayStillSit);
  const warnings = [
    reused > 0 && words.setup.releasedPool(reused),
    !hasEnoughEntries(counted) && words.setup.tooFew,
  ].filter((warning) => warning !== false);

  const hasMakeUpAhead = exam.rows.some(({ makeUp }) => makeUp?.hasStarted === false);
  const usesRoomCodes = exam.needsRoomCode && (!exam.isClosed || hasMakeUpAhead);
  const awaitsDecision = exam.rows.some(needsDecision);
  const average = averageScore(exam.rows);

  const buttons = !page.me.class.archivedAt && (
    <>
      <LinkButton size="small" href={`${path}/sit`}>
        {words.trial}
      </LinkButton>
      {editable && usesRoomCodes && (
        <ActionDialog
          {...page.action("new-room-code", { examId: exam.id })}
          label={words.code.replace}
          description={words.code.replaceText}
          look={{ size: "small" }}
        />
      )}
      {editable && exam.kind !== "mission-exam" && (
        <LinkButton size="small" href={`${path}/edit`}>
          {t.edit}
        </LinkButton>
      )}
    </>
  );

  return (
    <ExamFrame
      page={page}
      exam={exam}
      buttons={
        <>
          {buttons}
          <a
            className={buttonClass({ size: "small" })}
            href={`/api/classes/${page.scope.classId}/exams/${exam.id}/csv?by=question&locale=${locale}`}
            download
          >
            {words.export}
          </a>
        </>
      }
      facts={[
        ...describeTerms({ page, exam }),
        words.size(counted.length, pointsOfTasks(exam.tasks)),
        average !== undefined && words.results.average(average, pointsOfTasks(exam.tasks)),
        exam.kind === "mission-exam" && words.allOrNothing,
        t.zone(page.me.class.timeZone),
      ]}
    >
      <CourseChanges page={page} problems={unfolded} />
      {folded.length > 0 && (
        <details className={classNames(shared.warnings, shared.block)}>
          <summary>{changes[locale].changedQuestions(folded.length)}</summary>
          <CourseChanges page={page} problems={folded} />
        </details>
      )}
      {isAhead &&
        warnings.map((warning) => (
          <Notice key={warning} tone="warn" className={shared.block}>
            {warning}
          </Notice>
        ))}
      <SourceWarnings
        locale={locale}
        warnings={await listSourceWarnings(page.scope, missionItems(exam.tasks))}
        className={shared.block}
      />
      {exam.leftOut.length > 0 && (
        <Notice tone="warn" className={shared.block}>
          {words.gaps.noSitting(exam.leftOut.length, namesOf(exam.leftOut, page))}{" "}
          {editable && <Link href={`${page.base}/people`}>{words.gaps.giveSection}</Link>}
        </Notice>
      )}
      {awaitsDecision && <StudentTable page={page} exam={exam} />}
      {hasResults && (await EntryResults({ page, exam, released, problems }))}
      <div id="solutions" className={shared.cards}>
        {exam.times.map((time) =>
          exam.kind === "problem-set" ? (
            <DatesCard key={time.assignment.id} page={page} assignment={time.assignment} />
          ) : (
            <TimeCard key={time.assignment.id} page={page} exam={exam} time={time} />
          ),
        )}
        {await SolutionsCard({ page, exam })}
      </div>
      {!awaitsDecision && <StudentTable page={page} exam={exam} />}
      {await LineReview({ page, exam })}
      {await TaskTable({ page, exam })}
      {!hasResults && <ResultsLink page={page} exam={exam} />}
      <ExamHistory page={page} exam={exam} />
    </ExamFrame>
  );
}

function describeTerms({ page: { t, locale }, exam }: ExamProps): string[] {
  const { lateDays, latePenalty = 100 } = exam.times[0]?.assignment ?? {};
  if (exam.tries === null) return [t.work.exam(exam.timeLimit)];
  const { title, terms } = problemSets[locale];
  const lateRule = terms.describeLate({ lateDays: lateDays ?? 0, latePenalty });
  return [title, terms.triesFact(exam.tries), lateRule];
}

function TimeCard({ page, exam, time }: ExamProps & { time: ExamOverview["times"][number] }) {
  const { times, code } = problemSets.getExamWords(page.locale, exam);
  const { assignment, hasOwnClock, roomCode } = time;
  const audience = assignment.section || times.everyone;
  return (
    <div className={classNames(shared.card, styles.time)}>
      <h3>{audience}</h3>
      <p>
        {page.time(assignment.opensAt)} – {page.time(assignment.dueAt)}
        <small>{hasOwnClock ? times.ownClock : times.sharedClock}</small>
      </p>
      {!exam.isClosed && roomCode === undefined && <small>{code.none}</small>}
      {!exam.isClosed && roomCode !== undefined && (
        <LinkButton
          size="small"
          href={`${examPath({ page, exam })}/code?room=${assignment.id}`}
          target="_blank"
          aria-label={`${code.project} · ${audience}`}
        >
          {code.project}
        </LinkButton>
      )}
    </div>
  );
}
