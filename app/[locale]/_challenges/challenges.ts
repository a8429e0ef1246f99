import { labsOf, type CourseLesson } from "@/lib/content";
import { curlyQuotes } from "@/lib/content/schema/curly-quotes";
import { breakItPath } from "@/lib/contract/break-it";
import { fitsPracticeExam, practiceExamPath } from "@/lib/contract/practice-exam";
import { stepKey, type StepLink } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/challenges";
import { breakItOf, offersBreakIt } from "@/lib/site/break-it";
import { findLab } from "@/lib/site/labs";

interface ChallengeLink extends StepLink {
  /** Set if a withheld solution can lock it. */
  readonly lock?: { readonly locale: Locale; readonly step: string };
}

export interface Challenge {
  readonly kind: "break-it" | "practice-exam" | "open-problem";
  readonly name: string;
  readonly text: string;
  readonly links: readonly ChallengeLink[];
}

async function breakItLink(id: string, locale: Locale): Promise<ChallengeLink[]> {
  const lab = await findLab(id);
  const exercise = lab && (await offersBreakIt(lab)) && (await breakItOf(lab));
  if (!exercise) return [];
  const lock = { locale, step: stepKey("break-it", id) };
  return [
    { label: curlyQuotes(exercise.title[locale]), href: `/${locale}${breakItPath(id)}`, lock },
  ];
}

/** The challenges that belong to these lessons. */
export async function challengesOf(
  lessons: readonly CourseLesson[],
  locale: Locale,
): Promise<Challenge[]> {
  const { breakIt, exam, openProblem } = messages[locale];
  const labs = labsOf(lessons);
  const hasExam = lessons.some(({ missions }) => missions.some(fitsPracticeExam));
  const all: Challenge[] = [
    {
      kind: "break-it",
      name: breakIt.name,
      text: breakIt.text,
      links: (await Promise.all(labs.map(({ id }) => breakItLink(id, locale)))).flat(),
    },
    {
      kind: "practice-exam",
      name: exam.name,
      text: exam.text,
      links: hasExam ? [{ label: exam.start, href: practiceExamPath(locale) }] : [],
    },
    {
      kind: "open-problem",
      name: openProblem.name,
      text: openProblem.text,
      links: labs.flatMap(({ id, openProblem: stage }) =>
        stage ? [{ label: stage.title, href: `/${locale}/labs/${id}#stage-${stage.id}` }] : [],
      ),
    },
  ];
  return all.filter(({ links }) => links.length > 0);
}
