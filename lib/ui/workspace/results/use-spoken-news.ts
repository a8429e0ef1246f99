"use client";
/** Tells screen readers how runs and submissions end, in the words that the results show. */
import { useEffect, useMemo, useRef } from "react";
import { scoreOf } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import { formatLead, formatScore, leadOf } from "@/lib/contract/score";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as scoreWords from "@/lib/i18n/messages/score";
import { describeVerdict } from "@/lib/ui/progress/verdict-text";
import { useWorkspace } from "../context";
import { useExperiment } from "../experiment/use-experiment";
import type { Success } from "../success/success";
import { useUpNextText } from "../success/up-next";
import { useCardContents } from "../success/use-card-contents";
import { useGradingWords, useLocale, useWords } from "../words";
import { countOf, type ReportView, viewReport } from "./view";

/**
 * @param success the news of the card that the results show
 * @param shown the report that they show
 */
export function useSpokenNews(success: Success | undefined, shown: ReportView | undefined): void {
  const t = useWords();
  const { run, submission, announce } = useWorkspace();
  const card = useCardText(success);
  const runText = useRunText(card);
  const gradeText = useGradeText(success, card, shown);

  const { state } = submission;
  const isRunning = run.state.phase === "running";
  const isGrading =
    state.phase === "sending" || (state.phase === "stored" && state.submission.state !== "graded");
  // A quick run is never rendered as running, so its report has to mark it as news.
  const report = run.state.phase === "reported" && !run.state.isRestored && run.state.last;
  useResultAnnouncement(isRunning || report, runText, card !== undefined && !isGrading);
  useResultAnnouncement(isGrading, gradeText, card !== undefined && !isRunning);

  useEffect(() => {
    if (state.phase === "problem") announce(t.submit.problem[state.problem]);
    if (state.phase === "stored" && "delayed" in state.submission)
      announce(`${t.submit.delayed}. ${t.submit.delayedHelp}`);
  }, [state, announce, t]);
}

/**
 * Announces a result of this visit. One from an earlier visit is no news.
 * @param awaited true while the page waits, or the result itself. The next text is then news
 * @param text undefined while there is no result
 * @param followsCard whether to announce it again if it changes, as a card does when the points arrive
 */
function useResultAnnouncement(
  awaited: object | boolean,
  text: string | undefined,
  followsCard: boolean,
): void {
  const { announce } = useWorkspace();
  const phase = useRef<"idle" | "waiting" | "told">("idle");
  const seen = useRef({ awaited, text });

  useEffect(() => {
    const before = seen.current;
    seen.current = { awaited, text };
    if (awaited === true || (awaited && awaited !== before.awaited)) phase.current = "waiting";
    if (phase.current === "told" && !followsCard) phase.current = "idle";

    const isNews =
      phase.current === "waiting" || (phase.current === "told" && text !== before.text);
    if (text === undefined || !isNews) return;

    phase.current = "told";
    announce(text);
  }, [awaited, text, followsCard, announce]);
}

/** The card's title, its sentences, and the step that it leads to. */
function useCardText(success: Success | undefined): string | undefined {
  const words = goalWords[useLocale()];
  const contents = useCardContents(success);
  const upNext = useUpNextText(contents?.upNext);
  if (!contents) return undefined;

  const { title, note, next, isSubmitNeeded } = contents;
  const sentences = [title, note, upNext, !isSubmitNeeded && next?.label].filter(
    (text) => typeof text === "string",
  );
  return sentences
    .map((text) => (/[.!?。！？]$/.test(text) ? text : words.sentence(text)))
    .join(" ");
}

const join = (...sentences: readonly (string | false | undefined)[]): string =>
  sentences.filter(Boolean).join(" ");

function useFailureText(view: ReportView | undefined): string | undefined {
  const t = useWords().results;
  const words = useGradingWords();
  const { say } = useWorkspace();
  const stopped =
    view?.stop && fill(t.announceStopped, { reason: words.stop[view.stop.code].title });
  if (!view?.firstFailure || view.leadsWithStop) return stopped;

  const failed = fill(t.announceFailed, {
    stage: view.current ? stageName(say(view.current.title)) : "",
    ...countOf(view),
    title: say(view.firstFailure.title),
  });
  return join(failed, stopped);
}

function useRunText(card: string | undefined): string | undefined {
  const t = useWords();
  const locale = useLocale();
  const { lab, run, stages } = useWorkspace();
  const { begun } = useExperiment();
  const last = run.state.phase === "reported" ? run.state.last : undefined;
  const view = useMemo(() => last && viewReport(lab, last), [lab, last]);
  const failure = useFailureText(view);
  if (run.state.phase === "cancelled") return t.run.cancelled;
  if (!last || !view) return undefined;

  const score = describeScore(last.report, locale);
  if (begun && view.firstFailure && !view.stop) return join(t.experiment.announce, score);
  if (failure) return join(card, failure, score);

  const { grade, isGradeCurrent } = stages;
  const isRejected =
    isGradeCurrent && grade?.verdict.result === "failed" && !grade.isCoveredByEarlierPass;
  if (isRejected) return join(t.results.announceRejected, card, score);
  if (view.finished) return join(card ?? fill(t.results.progress, countOf(view)), score);
  return join(fill(t.results.announcePassed, { total: view.total }), card, score);
}

function describeScore(report: Report, locale: Locale): string | undefined {
  if (!report.openProblem) return undefined;

  const words = scoreWords[locale];
  const score = scoreOf(report);
  if (!score) return words.noScore;
  return words.summary(formatScore(score.own.total), formatLead(leadOf(score)));
}

function useGradeText(
  success: Success | undefined,
  card: string | undefined,
  shown: ReportView | undefined,
): string | undefined {
  const t = useWords().submit;
  const locale = useLocale();
  const { lab, stages, submission } = useWorkspace();
  const failure = useFailureText(shown);
  const { grade } = stages;
  const { state } = submission;
  if (state.phase !== "stored" || state.submission.state !== "graded") return undefined;
  if (grade?.submission !== state.submission) return t.error;
  if (grade.verdict.isWholeLab) return join(t.passed, card);

  const { title, details } = describeVerdict(grade.verdict, lab.groups, locale);
  if (success?.kind === "grade") return join(card, ...details, failure);
  return join(goalWords[locale].sentence(title), ...details, card);
}
