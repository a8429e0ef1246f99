import { findReferenceCopy } from "@/lib/classes/reports/similarity";
import * as references from "@/lib/i18n/messages/class-references";
import { StoredOpenProblem } from "@/app/[locale]/progress/submissions/[id]/stored-open-problem";
import {
  SubmissionActions,
  SubmissionNotices,
} from "@/app/[locale]/progress/submissions/[id]/own-submission";
import { reviewAttempt } from "@/lib/classes/reports/attempt-review";
import { chooseAssignment } from "@/lib/classes/reports/attempt-verdict";
import { getAttempt } from "@/lib/classes/reports/attempts";
import { listExaminedStages } from "@/lib/classes/reports/oral-check";
import { findNeighbors } from "@/lib/classes/reports/filter";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { findRun } from "@/lib/classes/reports/missions";
import type { Attempt } from "@/lib/classes/scoring/summary";
import * as help from "@/lib/i18n/messages/class-help";
import * as oral from "@/lib/i18n/messages/class-oral";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import progress from "@/lib/ui/progress/progress.module.css";
import { AdjustButtons } from "../../../_parts/adjustments";
import {
  assignmentParam,
  getAttemptPath,
  getCopyPath,
  getOralCheckPath,
} from "../../../_parts/attempt-path";
import styles from "../../../_parts/classes.module.css";
import { hasUnread } from "../../../_parts/comments";
import { ClassFrame } from "../../../_parts/frame";
import { MarkRead } from "../../../_parts/live.client";
import { AttemptMark, flagsOf } from "../../../_parts/marks";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { splitTitle } from "../../gradebook-headings";
import layout from "./attempt.module.css";
import { Changes } from "./changes";
import { Files } from "./files";
import { MissionRun } from "./mission-run";
import { Results } from "./results";
import { StudentsBug } from "./students-bug";

export const generateMetadata = createTitleMetadata((t) => t.student.attempts);

/** A re-grade follows its original in the list, and shares that one's number. */
const countOwn = (attempts: readonly Attempt[]): number =>
  attempts.filter(({ regraded }) => !regraded).length;

export default async function AttemptPage(props: PageProps<"id" | "attempt">) {
  const { attempt: id } = await props.params;
  const page = await openClass(props, `/attempts/${id}`);
  const { t, locale, base, scope } = page;

  const run = await hideIfForbidden(findRun(scope, id));
  if (run) return <MissionRun page={page} detail={run} />;

  const detail = await hideIfForbidden(getAttempt(scope, id));
  const { student, attempt, history, previousFiles } = detail;
  const lab = scope.catalog.labs.get(attempt.lab);

  const assignments = detail.work.map(({ assignment }) => assignment);
  const asked = assignments.find((each) => each.id === page.query[assignmentParam]);
  const chosen = asked ?? chooseAssignment(scope.catalog, attempt, detail.work, page.me.class);
  const review = reviewAttempt(detail, chosen, lab);

  const index = history.indexOf(attempt);
  const neighbors = page.staff
    ? findNeighbors(await getGradebook(scope), student.id, chosen.item)
    : undefined;
  const ownLink = (other: Attempt | undefined) =>
    other && { attemptId: other.id, assignmentId: chosen.id };
  const links = [
    [t.attempt.earlier, ownLink(history[index - 1])],
    [t.attempt.later, ownLink(history[index + 1])],
    [t.attempt.previousStudent, neighbors?.previous],
    [t.attempt.nextStudent, neighbors?.next],
  ] as const;
  const share = await findReferenceCopy(scope, detail, chosen);

  return (
    <ClassFrame page={page} tab="gradebook" isWide>
      <div className={styles.bar}>
        <h2>
          <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link> ·{" "}
          {chosen.title[locale]}
        </h2>
        {page.staff && lab && (
          <LinkButton size="small" href={base + getCopyPath(id, review.firstTest?.id)}>
            {help[locale].copy.open}
          </LinkButton>
        )}
        {!page.staff && <SubmissionActions locale={locale} viewer={page.viewer} id={id} />}
        {page.staff && lab && listExaminedStages(attempt, [{ assignment: chosen }]).length > 0 && (
          <LinkButton size="small" href={base + getOralCheckPath(id, chosen.id)}>
            {oral[locale].title}
          </LinkButton>
        )}
        {links.map(
          ([label, to]) =>
            to && (
              <LinkButton
                key={label}
                size="small"
                href={base + getAttemptPath(to.attemptId, to.assignmentId)}
              >
                {label}
              </LinkButton>
            ),
        )}
      </div>
      <div className={classNames(progress.facts, layout.facts)}>
        <AttemptMark page={page} attempt={attempt} assignment={chosen} />
        <span>{t.attempt.position(countOwn(history.slice(0, index + 1)), countOwn(history))}</span>
        <span>{page.time(attempt.at)}</span>
        {detail.work.map(({ assignment, result }) => (
          <span key={assignment.id}>
            {assignment === chosen ? (
              [t.work.score, ...splitTitle(page, assignment).details].join(" · ")
            ) : (
              <Link href={base + getAttemptPath(id, assignment.id)}>
                {t.work.score} ·{" "}
                {splitTitle(page, assignment).details[0] ?? assignment.title[locale]}
              </Link>
            )}{" "}
            <strong>
              {result.basis === "excused" ? t.status.excused : `${result.score}/${result.maximum}`}
            </strong>{" "}
            {flagsOf(page, result).map((flag) => `· ${flag} `)}
            {page.editable && (
              <AdjustButtons
                page={page}
                student={student}
                assignment={assignment}
                result={result}
              />
            )}
          </span>
        ))}
      </div>
      {share !== undefined && (
        <Notice tone="warn" className={styles.block}>
          {references[locale].matches(Math.floor(share * 100))}
        </Notice>
      )}
      {!page.staff && <SubmissionNotices locale={locale} viewer={page.viewer} id={id} />}
      <StudentsBug page={page} memberId={student.id} lab={attempt.lab} />
      <StoredOpenProblem report={detail.report} lab={lab} locale={locale} />
      <div className={layout.review}>
        <Scrollable label={t.attempt.report} className={layout.results}>
          <Results page={page} lab={lab} detail={detail} review={review} />
        </Scrollable>
        <section>
          <div className={layout.heading}>
            <h2>{t.attempt.files}</h2>
            <span className={layout.legend}>
              {t.attempt.legend} {!page.me.class.archivedAt && t.attempt.form.hint}
            </span>
          </div>
          <Files page={page} lab={lab} detail={detail} review={review} />
          {previousFiles && (
            <>
              <h2>{t.attempt.changes}</h2>
              <Changes page={page} before={previousFiles} after={detail.files} />
            </>
          )}
        </section>
      </div>
      {hasUnread(page, detail.comments) && (
        <MarkRead {...page.action("read-comments", { attemptId: id })} />
      )}
    </ClassFrame>
  );
}
