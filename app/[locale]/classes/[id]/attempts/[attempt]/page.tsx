import { mostlyReference } from "@/lib/classes/scoring/reference-share";
import * as references from "@/lib/i18n/messages/class-references";
import { StoredOpenProblem } from "@/app/[locale]/progress/submissions/[id]/stored-open-problem";
import { StoredRun } from "@/app/[locale]/progress/submissions/[id]/stored-run.client";
import { knownFailures } from "@/lib/site/grading/known-failures";
import { type AttemptDetail, getAttempt } from "@/lib/classes/reports/attempts";
import { allowsOralCheck } from "@/lib/classes/reports/oral-check";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import { findNeighbors } from "@/lib/classes/reports/filter";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { findLikelyMistakes } from "@/lib/classes/reports/mistakes";
import { findRun } from "@/lib/classes/reports/missions";
import type { Attempt } from "@/lib/classes/scoring/summary";
import { messages } from "@/lib/i18n/messages";
import * as insights from "@/lib/i18n/messages/class-insights";
import * as oral from "@/lib/i18n/messages/class-oral";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import progress from "@/lib/ui/progress/progress.module.css";
import { ReportList } from "@/lib/ui/progress/report-list";
import { AdjustButtons } from "../../../_parts/adjustments";
import styles from "../../../_parts/classes.module.css";
import { hasUnread } from "../../../_parts/comments";
import { ClassFrame } from "../../../_parts/frame";
import { MarkRead, Pending } from "../../../_parts/live.client";
import { AttemptMark, flagsOf } from "../../../_parts/marks";
import { Mistakes } from "../../../_parts/mistakes";
import {
  allowed,
  type ClassPage,
  openClass,
  type PageProps,
  titled,
} from "../../../_parts/open-page";
import { shortenTitle } from "../../gradebook-headings";
import layout from "./attempt.module.css";
import { Changes } from "./changes";
import { failedLineId, Files } from "./files";
import { MissionRun } from "./mission-run";
import { StudentsBug } from "./students-bug";

export const generateMetadata = titled((t) => t.student.attempts);

export default async function AttemptPage(props: PageProps<"id" | "attempt">) {
  const { attempt: id } = await props.params;
  const page = await openClass(props, `/attempts/${id}`);
  const { t, locale, base, scope } = page;
  const run = await allowed(findRun(scope, id));
  if (run) return <MissionRun page={page} detail={run} />;
  const detail = await allowed(getAttempt(scope, id));
  const { student, attempt, history, previousFiles } = detail;
  const lab = scope.catalog.labs.get(attempt.lab);
  const index = history.indexOf(attempt);
  const neighbors = page.staff
    ? findNeighbors(await getGradebook(scope), student.id, attempt.lab)
    : undefined;
  const links = [
    [t.attempt.earlier, history[index - 1]?.id],
    [t.attempt.later, history[index + 1]?.id],
    [t.attempt.previousStudent, neighbors?.previous?.attemptId],
    [t.attempt.nextStudent, neighbors?.next?.attemptId],
  ];
  const share = (await scope.referenceShare?.(attempt.lab, detail.files)) ?? 0;
  return (
    <ClassFrame page={page} tab="gradebook" isWide>
      <div className={styles.bar}>
        <h2>
          <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link> ·{" "}
          {lab?.title[locale] ?? attempt.lab}
        </h2>
        {page.staff && lab && allowsOralCheck(attempt) && (
          <LinkButton size="small" href={`${base}/attempts/${id}/oral`}>
            {oral[locale].title}
          </LinkButton>
        )}
        {links.map(
          ([label, attemptId]) =>
            attemptId && (
              <LinkButton key={label} size="small" href={`${base}/attempts/${attemptId}`}>
                {label}
              </LinkButton>
            ),
        )}
      </div>
      <div className={classNames(progress.facts, layout.facts)}>
        <AttemptMark page={page} attempt={attempt} />
        <span>{t.attempt.position(index + 1, history.length)}</span>
        <span>{page.time(attempt.at)}</span>
        {detail.work.map(({ assignment, result }) => (
          <span key={assignment.id}>
            {[t.work.score, ...shortenTitle(page, assignment).details].join(" · ")}{" "}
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
      {share >= mostlyReference && (
        <Notice tone="warn" className={styles.block}>
          {references[locale].matches(Math.round(share * 100))}
        </Notice>
      )}
      <StudentsBug page={page} memberId={student.id} lab={attempt.lab} />
      <StoredOpenProblem report={detail.report} lab={lab} locale={locale} />
      <div className={layout.review}>
        <Scrollable label={t.attempt.report} className={layout.results}>
          <Results page={page} lab={lab} detail={detail} />
        </Scrollable>
        <section>
          <h2>{t.attempt.files}</h2>
          <Files page={page} lab={lab} detail={detail} />
          <h2>{previousFiles ? t.attempt.changes : t.attempt.fromStarter}</h2>
          <Changes
            page={page}
            before={previousFiles ?? lab?.starter ?? {}}
            after={detail.files}
            open={previousFiles !== undefined}
          />
        </section>
      </div>
      {hasUnread(page, detail.comments) && (
        <MarkRead {...page.action("read-comments", { attemptId: id })} />
      )}
    </ClassFrame>
  );
}

/** The first failure and its likely cause, if there is one, and the full report folded below them. */
function Results({
  page,
  lab,
  detail,
}: {
  page: ClassPage;
  lab?: CatalogLab;
  detail: AttemptDetail;
}) {
  const { t, locale, scope } = page;
  const { attempt, report } = detail;
  const first = report.tests.find(({ id }) => id === attempt.blocker);
  const at = first?.failure?.at;
  const list = (tests: typeof report.tests) => (
    <ReportList
      locale={locale}
      report={{ ...report, tests }}
      lab={lab ?? null}
      picture={(test) => (
        <StoredRun
          url={`/api/classes/${scope.classId}/attempts/${attempt.id}`}
          lab={attempt.lab}
          test={test.id}
          title={lab?.tests.find(({ id }) => id === test.id)?.title[locale] ?? test.id}
          locale={locale}
          words={messages[locale].workspace.trace}
        />
      )}
    />
  );
  return (
    <section>
      <div className={layout.heading}>
        <h2>{first ? t.attempt.firstFailure : t.attempt.report}</h2>
        {at && Object.hasOwn(detail.files, at.file) && (
          <a href={`#${failedLineId}`}>{t.attempt.showLine(at.file, at.line)}</a>
        )}
      </div>
      {list(first ? [first] : report.tests)}
      {lab && !attempt.passed && <Diagnosis page={page} lab={lab} attempt={attempt} />}
      {first && (
        <details className={styles.fullReport}>
          <summary>{t.attempt.report}</summary>
          {list(report.tests)}
        </details>
      )}
    </section>
  );
}

async function Diagnosis({
  page: { locale },
  lab,
  attempt,
}: {
  page: ClassPage;
  lab: CatalogLab;
  attempt: Attempt;
}) {
  const { help } = insights[locale];
  const { known, pending } = await knownFailures(lab, [attempt], locale);
  if (pending > 0) return <Pending>{help.pending(pending)}</Pending>;
  const mistakes = findLikelyMistakes(lab, attempt, known);
  return (
    mistakes.length > 0 && (
      <Notice tone="info" title={help.likely} className={styles.block}>
        <Mistakes locale={locale} mistakes={mistakes} />
      </Notice>
    )
  );
}
