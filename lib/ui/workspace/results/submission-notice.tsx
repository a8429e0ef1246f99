"use client";
import { useTranslations } from "next-intl";
import { sameFiles } from "@/lib/contract/report";
import type { FinishedRun } from "@/lib/contract/work";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useElapsed } from "@/lib/ui/primitives/use-elapsed";
import { Link } from "../../primitives/link";
import { useFiles, useWorkspace } from "../context";
import styles from "./results.module.css";
import { divergences } from "./view";

/** After this long a wait is named as such. Milliseconds of real time. */
const usual = 20_000;

/** How the submission for the record fares. */
export function SubmissionNotice({ here }: { readonly here: FinishedRun | undefined }) {
  const t = useTranslations("workspace");
  const {
    submission: { state, send },
    progressHref,
    files,
    stages,
  } = useWorkspace();
  const text = useFiles(files);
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
    divergences(here.report, report).length > 0;
  const hasEarlierPass = state.judged?.submission.passedEarlierVersion;
  const progress = <Link href={progressHref}>{t("submit.progressLink")}</Link>;
  return (
    <>
      {report.verdict === "passed" && (
        <Notice tone="ok" title={t("results.verified")}>
          {t(sameFiles(state.files, text) ? "results.verifiedHelp" : "results.verifiedEarlierHelp")}{" "}
          {progress}
          {stages.hasGrownSincePass && <div>{t("results.addedStages")}</div>}
        </Notice>
      )}
      {stages.rejection && (
        <Notice tone="fail" title={t("results.failedOnServer")}>
          {t(hasEarlierPass ? "results.failedAddedStage" : "results.failedOnServerHelp")} {progress}
        </Notice>
      )}
      {report.verdict === "failed" &&
        !stages.rejection &&
        !state.submission.passedEarlierVersion && (
          <p className={styles.quiet}>{t("results.failedEarlier")}</p>
        )}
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
