import type { ReactNode } from "react";
import { HiddenFailure } from "@/app/[locale]/labs/[lab]/copy/hidden-failure.client";
import { findHiddenRunner } from "@/app/[locale]/labs/[lab]/copy/hidden-runner";
import { StoredRun } from "@/app/[locale]/progress/submissions/[id]/stored-run.client";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { AttemptReview } from "@/lib/classes/reports/attempt-review";
import type { AttemptDetail } from "@/lib/classes/reports/attempts";
import { type FirstFailure, findLikelyMistakes } from "@/lib/classes/reports/mistakes";
import { loadNotesOn } from "@/lib/classes/reports/notes";
import { withCurrentStages } from "@/lib/classes/scoring/failures";
import { listNotesOn } from "@/lib/contract/class-help";
import type { TestReport } from "@/lib/contract/report";
import { messages } from "@/lib/i18n/messages";
import * as help from "@/lib/i18n/messages/class-help";
import * as insights from "@/lib/i18n/messages/class-insights";
import { knownFailures } from "@/lib/site/grading/known-failures";
import { Notice } from "@/lib/ui/primitives/notice";
import { ReportList } from "@/lib/ui/progress/report-list";
import { getCopyPath } from "../../../_parts/attempt-path";
import styles from "../../../_parts/classes.module.css";
import { Pending } from "../../../_parts/live.client";
import { Mistakes } from "../../../_parts/mistakes";
import type { ClassPage } from "../../../_parts/open-page";
import { StaffNotes } from "../../../_parts/staff-note";
import layout from "./attempt.module.css";
import { failedLineId } from "./files";

interface Props {
  page: ClassPage;
  lab: CatalogLab | undefined;
  detail: AttemptDetail;
  review: AttemptReview;
}

/** The first failure and its likely cause, if there is one, and the assigned stages' tests below. */
export async function Results({ page, lab, detail, review }: Props): Promise<ReactNode> {
  const { t, locale, scope } = page;
  const { attempt } = detail;
  const { report, failure, firstTest, at } = review;
  const url = `/api/classes/${scope.classId}/attempts/${attempt.id}`;
  const hasHiddenFailure = report.tests.some(({ hidden, failure }) => hidden && failure);
  const runner = hasHiddenFailure
    ? await findHiddenRunner(page.viewer, attempt.lab, locale)
    : undefined;
  // The student may have gone beyond the assignment.
  const allTests = page.staff ? report.tests : withCurrentStages(detail.report, lab).tests;
  const asked = [...new Set(report.tests.map(({ group }) => group))];

  const work = detail.work.map(({ assignment }) => ({ assignment, class: page.me.class }));
  const notes = await loadNotesOn(scope, page.viewer, work);

  const renderHidden = ({ id }: TestReport, runsAtOnce: boolean): ReactNode =>
    runner && (
      <HiddenFailure
        {...runner}
        url={url}
        test={id}
        locale={locale}
        runsAtOnce={runsAtOnce}
        sourceHref={page.staff ? page.base + getCopyPath(attempt.id, id) : undefined}
        words={{ ...help[locale].hidden, trace: messages[locale].workspace.trace }}
      />
    );
  const list = (tests: readonly TestReport[], runsAtOnce = false) => (
    <ReportList
      locale={locale}
      report={{ ...report, tests }}
      lab={lab ?? null}
      asked={asked}
      renderHidden={(test) => renderHidden(test, runsAtOnce)}
      picture={(test) => (
        <StoredRun
          url={url}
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
        <h2>{firstTest ? t.attempt.firstFailure : t.attempt.report}</h2>
        {at && <a href={`#${failedLineId}`}>{t.attempt.showLine(at.file, at.line)}</a>}
      </div>
      {firstTest && lab && !failure && <p className={styles.note}>{t.attempt.notBegun}</p>}
      <StaffNotes locale={locale} notes={firstTest ? listNotesOn(notes, firstTest) : []} />
      {firstTest ? list([firstTest], true) : list(allTests)}
      {lab && failure && (
        <Diagnosis page={page} lab={lab} failed={{ ...failure, version: attempt.version }} />
      )}
      {firstTest && (
        <details className={styles.fullReport}>
          <summary>{t.attempt.report}</summary>
          {list(allTests)}
        </details>
      )}
    </section>
  );
}

interface DiagnosisProps {
  page: ClassPage;
  lab: CatalogLab;
  failed: FirstFailure;
}

async function Diagnosis({ page: { locale }, lab, failed }: DiagnosisProps): Promise<ReactNode> {
  const { help } = insights[locale];
  const { known, pending } = await knownFailures(lab, [failed], locale);
  if (pending > 0) return <Pending>{help.pending(pending)}</Pending>;
  const mistakes = findLikelyMistakes(lab, failed, known);
  return (
    mistakes.length > 0 && (
      <Notice tone="info" title={help.likely} className={styles.block}>
        <Mistakes locale={locale} mistakes={mistakes} />
      </Notice>
    )
  );
}
