"use client";
import { isWeekDone } from "@/lib/contract/classwork";
import { stageName } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import type { NextAction } from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as goalWords from "@/lib/i18n/messages/goals";
import { describeVerdict, numberStages } from "@/lib/ui/progress/verdict-text";
import { isAsked } from "../asked-stages";
import { useWorkspace } from "../context";
import type { Grade } from "../editor-stages";
import { useLocale, useWords } from "../words";
import type { Success } from "./success";
import { useSubmitAdvice } from "./use-submit-advice";

export interface CardContents {
  readonly title: string;
  /** A sentence that says where the student stands with their class. */
  readonly note?: string | undefined;
  /** Whether the main action submits the work. */
  readonly isSubmitNeeded?: boolean;
  /** Describes what the student has built. */
  readonly built?: Text | undefined;
  /** The next step outside this lab. */
  readonly next?: NextAction | undefined;
  /** The next stage to work on. It is the main action if there is no other. */
  readonly stage?: { readonly id: string; readonly isEarlier: boolean } | undefined;
  /** Set if a sentence announces that stage. */
  readonly upNext?: { readonly stage: string; readonly mayStop: boolean } | undefined;
  readonly mayExperiment?: boolean | undefined;
}

/** The heading of a lab's pass, and the label of the button that shows it again. */
export function usePassWords(): { readonly title: string; readonly open: string } {
  const t = useWords().passed;
  const { passed } = breakIt[useLocale()];
  const { lab, stages } = useWorkspace();
  const words = lab.isBreakIt ? passed : { title: t.title, open: t.open };
  return stages.rejected.length > 0 ? { ...words, open: t.earlier } : words;
}

/** Chooses the texts and the next steps for each kind of success. Screen readers hear the same. */
export function useCardContents(success: Success): CardContents;
export function useCardContents(success: Success | undefined): CardContents | undefined;
export function useCardContents(success: Success | undefined): CardContents | undefined {
  const words = goalWords[useLocale()];
  const { stages, classwork, isNextPending } = useWorkspace();
  const news = useNews(success);
  const isSubmitNeeded = useSubmitAdvice() === "needed";
  if (!success || !news) return undefined;
  if (isSubmitNeeded) {
    return { ...news, isSubmitNeeded, note: words.needsSubmission, upNext: undefined };
  }

  const { verdict } = stages.grade ?? {};
  const isAboutGrade = success.kind === "grade" || (success.kind === "lab" && success.onServer);
  const handedIn = isAboutGrade && verdict?.result === "verified" && verdict.goal.assignment;
  if (!handedIn || !handedIn.isSettled || isNextPending) return news;

  const isLastOfWeek = classwork !== undefined && isWeekDone(classwork, handedIn.dueAt);
  return { ...news, note: isLastOfWeek ? words.weekDone : words.assignmentDone };
}

function useNews(success: Success | undefined): CardContents | undefined {
  const t = useWords().stage;
  const locale = useLocale();
  const { lab, say, stages, trackStep, assignments, next } = useWorkspace();
  const passWords = usePassWords();
  const ids = lab.groups.map(({ id }) => id);

  function describeUnsubmitted(toSubmit: readonly string[]): string {
    const words = goalWords[locale];
    const numbers = numberStages(lab.groups, toSubmit);
    return numbers.length === ids.length ? words.labNotSubmitted : words.notSubmitted(numbers);
  }

  function describeStage(id: string, nextId: string): CardContents {
    const stage = { id: nextId, isEarlier: ids.indexOf(nextId) < ids.indexOf(id) };
    if (stages.toSubmit) return { title: describeUnsubmitted(stages.toSubmit.stages), stage };

    const milestone = lab.milestone?.stage === id ? lab.milestone : undefined;
    const built = milestone?.built;
    const mayExperiment = milestone !== undefined || trackStep?.isDone;
    if (next && trackStep?.isDone && isAsked(lab, id)) {
      const { finished, ...action } = next;
      const title = finished ?? fill(t.stepDone, { number: trackStep.number });
      return { title, built, next: action, stage, mayExperiment };
    }

    const name = stageName(say(lab.groups[ids.indexOf(id)]!.title));
    const title = milestone
      ? fill(t.reached, { title: say(milestone.title) })
      : fill(t.done, { stage: name });
    // A milestone is no place to stop if the student's track or class goes further.
    const mayStop = Boolean(next ?? (milestone && !trackStep && !stages.goal.assignment));
    return { title, built, next, stage, upNext: { stage: nextId, mayStop }, mayExperiment };
  }

  function describeGrade({ verdict, submission }: Grade): CardContents {
    const hasPoints = assignments?.afterGrade === submission.id;
    const isVerified = verdict.result === "verified";
    return {
      title: describeVerdict(verdict, lab.groups, locale, hasPoints).title,
      // This kind of card tells of a whole lab only if that has gained a stage, which comes next.
      next: isVerified && !verdict.isWholeLab ? next : undefined,
      stage: stages.current && { id: stages.current.id, isEarlier: false },
      mayExperiment: isVerified,
    };
  }

  if (!success) return undefined;
  if (success.kind === "lab") return { title: passWords.title, built: lab.built, next };
  if (success.kind === "stage") return describeStage(success.id, success.next);
  if (success.kind === "grade" && stages.grade) return describeGrade(stages.grade);
  return { title: describeUnsubmitted(stages.toSubmit?.stages ?? []) };
}
