"use client";
import { useLocale, useTranslations } from "next-intl";
import { useEffect, useRef } from "react";
import { scoreOf } from "@/lib/contract/open-problem";
import { formatLead, formatScore, leadOf } from "@/lib/contract/score";
import { stageName } from "@/lib/contract/stages";
import type { FinishedRun } from "@/lib/contract/work";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as scoreWords from "@/lib/i18n/messages/score";
import { describeVerdict } from "@/lib/ui/progress/verdict-text";
import { countOf, viewReport } from "./results/view";
import type { RunState } from "./run-state";
import type { SubmissionState } from "./submission-state";
import type { WorkspaceLab } from "./types";
import type { StageProgress } from "./use-stages";

interface News {
  readonly lab: WorkspaceLab;
  readonly run: RunState;
  readonly submission: SubmissionState;
  readonly stages: StageProgress;
  readonly inExperiment: boolean;
  readonly announce: (message: string) => void;
}

/** Tells screen readers how runs and submissions end; once each. */
export function useRunNews({ lab, run, submission, stages, inExperiment, announce }: News): void {
  const { grade } = stages;
  const isRejected =
    stages.isGradeCurrent && grade?.verdict.result === "failed" && !grade.isCoveredByEarlierPass;
  const t = useTranslations("workspace");
  const words = useTranslations("grading");
  const locale = useLocale() === "zh" ? "zh" : "en";
  // A run that was restored from an earlier visit is not announced, as the code may have changed.
  const awaitsResult = useRef(false);

  useEffect(() => {
    if (run.phase === "running") awaitsResult.current = true;
    const news = findRunOutcome(run);
    if (!news || !awaitsResult.current) return;
    awaitsResult.current = false;
    announce(news === "cancelled" ? t("run.cancelled") : summarizeRun(news) + summarizeScore(news));

    function summarizeScore({ report }: FinishedRun): string {
      if (!report.openProblem) return "";
      const score = scoreOf(report);
      const text = scoreWords[locale];
      return ` ${score ? text.summary(formatScore(score.own.total), formatLead(leadOf(score))) : text.noScore}`;
    }

    function summarizeRun(last: FinishedRun): string {
      const view = viewReport(lab, last);
      const { stop } = view;
      if (stop) return t("results.announceStopped", { reason: words(`stop.${stop.code}.title`) });
      if (inExperiment && view.firstFailure) return t("experiment.announce");
      if (isRejected && !view.firstFailure) return t("results.announceRejected");
      const name = (stage: string) =>
        stageName(lab.groups.find(({ id }) => id === stage)?.title[locale] ?? stage);
      if (view.finished) {
        return t("stage.announce", {
          stage: name(view.finished.id),
          next: name(view.finished.next),
        });
      }
      if (!view.firstFailure) return t("results.announcePassed", { total: view.total });
      return t("results.announceFailed", {
        stage: name(view.current?.id ?? ""),
        ...countOf(view),
        title: view.firstFailure.title[locale],
      });
    }
  }, [run, isRejected, inExperiment, lab, locale, announce, t, words]);

  const awaitsGrade = useRef(false);

  useEffect(() => {
    if (submission.phase === "problem") return announce(t(`submit.problem.${submission.problem}`));
    if (submission.phase === "sending") awaitsGrade.current = true;
    if (submission.phase !== "stored") return;
    if (submission.submission.state !== "graded") {
      awaitsGrade.current = true;
      if ("delayed" in submission.submission)
        announce(`${t("submit.delayed")}. ${t("submit.delayedHelp")}`);
    } else if (awaitsGrade.current) {
      awaitsGrade.current = false;
      if (grade?.submission !== submission.submission) return announce(t("submit.error"));
      if (grade.verdict.isWholeLab) return announce(t("submit.passed"));
      const { title, details } = describeVerdict(grade.verdict, lab.groups, locale);
      announce([goalWords[locale].sentence(title), ...details].join(" "));
    }
  }, [submission, grade, lab, locale, announce, t]);
}

function findRunOutcome(run: RunState): FinishedRun | "cancelled" | undefined {
  if (run.phase === "cancelled") return "cancelled";
  return run.phase === "reported" ? run.last : undefined;
}
