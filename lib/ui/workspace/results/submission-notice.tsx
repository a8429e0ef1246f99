"use client";
import { sameFiles } from "@/lib/contract/report";
import type { FinishedRun } from "@/lib/contract/work";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useElapsed } from "@/lib/ui/primitives/use-elapsed";
import { Link } from "../../primitives/link";
import { useWorkspace } from "../context";
import { isGoodNews } from "../success/success";
import { useGradingWords, useWords } from "../words";
import { GradeNotice } from "./grade-notice";
import styles from "./results.module.css";
import { findDivergentTests } from "./view";

/** After this many ms, the notice says that grading is taking longer than usual. */
const slowWaitMs = 20_000;

interface Props {
  /** The last run in this browser. A warning appears if the server judged its tests differently. */
  readonly here: FinishedRun | undefined;
  /** False if a passing grade is told elsewhere, or is beside the point. */
  readonly tellsSuccess: boolean;
}

/** Shows the state of the latest submission: being sent, waiting, graded, or failed. */
export function SubmissionNotice({ here: browserRun, tellsSuccess }: Props) {
  const t = useWords();
  const { withdrawn } = useGradingWords().stop;
  const {
    submission: { state, send },
    stages: { grade, rejected },
  } = useWorkspace();

  if (state.phase === "none") return null;
  if (state.phase === "problem")
    return <Notice tone="warn">{t.submit.problem[state.problem]}</Notice>;

  if (state.phase === "sending") {
    return (
      <p className={styles.bar}>
        <StatusMark status="queued">{t.submit.sending}</StatusMark>
      </p>
    );
  }
  if ("delayed" in state.submission) {
    return (
      <Notice tone="warn" title={t.submit.delayed}>
        {t.submit.delayedHelp}
      </Notice>
    );
  }
  if (state.submission.state !== "graded") {
    return (
      <Waiting
        key={state.submission.id}
        state={state.submission.state}
        place={state.submission.place}
      />
    );
  }

  const { report } = state.submission;
  const hasDivergentTests =
    browserRun !== undefined &&
    sameFiles(browserRun.files, state.files) &&
    findDivergentTests(browserRun.report, report).length > 0;
  // If the newest submission could not be graded, an earlier rejection of the same code stands.
  const isStanding = report.verdict !== "error" || rejected.length > 0;
  const isWithdrawn = report.stop?.code === "withdrawn";
  const showsGrade = grade && isStanding && (tellsSuccess || !isGoodNews(grade));

  return (
    <>
      {showsGrade && <GradeNotice grade={grade} />}
      {isWithdrawn && (
        <Notice tone="warn" title={withdrawn.title}>
          {withdrawn.help}
        </Notice>
      )}
      {report.verdict === "error" && !isWithdrawn && (
        <Notice tone="warn" title={t.submit.error}>
          <p>{t.submit.errorHelp}</p>
          <Button size="small" onClick={() => send(state.files)}>
            {t.submit.again}
          </Button>
        </Notice>
      )}
      {hasDivergentTests && (
        <Notice tone="warn" title={t.results.divergence}>
          {t.results.divergenceHelp}
        </Notice>
      )}
    </>
  );
}

function Waiting({
  state,
  place = 1,
}: {
  readonly state: "queued" | "running";
  /** The submission's position in the grading queue, from 1. */
  readonly place: number | undefined;
}) {
  const t = useWords().submit;
  const { progressHref } = useWorkspace();
  const isSlow = useElapsed(slowWaitMs);
  return (
    <div className={styles.bar}>
      <StatusMark status={state}>{place > 1 ? fill(t.place, { place }) : t[state]}</StatusMark>
      {isSlow && (
        <p>
          {t.slow} <Link href={progressHref}>{t.progressLink}</Link>
        </p>
      )}
    </div>
  );
}
