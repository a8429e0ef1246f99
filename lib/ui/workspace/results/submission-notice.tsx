"use client";
import { useTranslations } from "next-intl";
import { sameFiles } from "@/lib/contract/report";
import type { FinishedRun } from "@/lib/contract/work";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useElapsed } from "@/lib/ui/primitives/use-elapsed";
import { Link } from "../../primitives/link";
import { useWorkspace } from "../context";
import { GradeNotice } from "./grade-notice";
import styles from "./results.module.css";
import { findDivergentTests } from "./view";

/** After this long a wait is named as such. Milliseconds of real time. */
const usual = 20_000;

interface Props {
  readonly here: FinishedRun | undefined;
  readonly offersNext: boolean;
}

/** How the submission for the record fares. */
export function SubmissionNotice({ here, offersNext }: Props) {
  const t = useTranslations("workspace");
  const {
    submission: { state, send },
    stages: { grade, rejected },
  } = useWorkspace();
  if (state.phase === "none") return null;
  if (state.phase === "problem")
    return <Notice tone="warn">{t(`submit.problem.${state.problem}`)}</Notice>;
  if (state.phase === "sending")
    return (
      <p className={styles.bar}>
        <StatusMark status="queued">{t("submit.sending")}</StatusMark>
      </p>
    );
  if ("delayed" in state.submission)
    return (
      <Notice tone="warn" title={t("submit.delayed")}>
        {t("submit.delayedHelp")}
      </Notice>
    );
  if (state.submission.state !== "graded")
    return (
      <Waiting
        key={state.submission.id}
        state={state.submission.state}
        place={state.submission.place}
      />
    );

  const { report } = state.submission;
  const different =
    here !== undefined &&
    sameFiles(here.files, state.files) &&
    findDivergentTests(here.report, report).length > 0;
  // If the newest submission could not be graded, an earlier rejection of the same code stands.
  const showsGrade = grade && (report.verdict !== "error" || rejected.length > 0);
  return (
    <>
      {showsGrade && <GradeNotice grade={grade} offersNext={offersNext} />}
      {report.verdict === "error" && (
        <Notice tone="warn" title={t("submit.error")}>
          <p>{t("submit.errorHelp")}</p>
          <Button size="small" onClick={() => send(state.files)}>
            {t("submit.again")}
          </Button>
        </Notice>
      )}
      {different && (
        <Notice tone="warn" title={t("results.divergence")}>
          {t("results.divergenceHelp")}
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
  readonly place: number | undefined;
}) {
  const t = useTranslations("workspace.submit");
  const { progressHref } = useWorkspace();
  const long = useElapsed(usual);
  return (
    <div className={styles.bar}>
      <StatusMark status={state}>{place > 1 ? t("place", { place }) : t(state)}</StatusMark>
      {long && (
        <p>
          {t("slow")} <Link href={progressHref}>{t("progressLink")}</Link>
        </p>
      )}
    </div>
  );
}
