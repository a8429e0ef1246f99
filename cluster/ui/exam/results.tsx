import { useCallback, useId } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { ExamResults, TaskWithSolution } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { missionPath, type MarkupText } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import type { Locale } from "@/lib/i18n/locales";
import { AnsweredQuestion } from "@/lib/ui/question-generators/answered-question";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { assignedWords } from "../assigned/words";
import { consoleWords } from "../common/words";
import { ScoreDetails } from "../mission-page/diagnosis/score-details";
import { fetchMissionPart, missionUrls, Withheld } from "../common/mission-data";
import { missionMarkup } from "../common/mission-markup";
import styles from "./exam.module.css";
import { problemSetWords, useExamWords } from "./problem-set-words";

interface Props {
  readonly results: ExamResults;
  readonly locale: Locale;
  readonly isPractice: boolean;
}

interface TaskProps<Kind extends TaskWithSolution["kind"] = TaskWithSolution["kind"]> {
  readonly task: Extract<TaskWithSolution, { kind: Kind }>;
  readonly locale: Locale;
}

const isUndecided = ({ state, isDropped }: TaskWithSolution): boolean =>
  !isDropped && state !== "graded" && state !== "unanswered";

/** The score of a sitting, and each task with its solution or debrief. */
export function Results({ results: { score, maximum, tasks }, locale, isPractice }: Props) {
  const words = useExamWords(locale);
  return (
    <>
      <div role="status" className={styles.stack}>
        <p className={styles.score}>{words.score(score, maximum)}</p>
        {tasks.some(isUndecided) && <p className={styles.note}>{words.provisional}</p>}
        {!isPractice && <p className={styles.note}>{words.override}</p>}
      </div>
      {tasks.map((task, index) => (
        <TaskResult key={task.taskId} task={task} number={index + 1} locale={locale} />
      ))}
    </>
  );
}

function TaskResult({ task, number, locale }: TaskProps & { readonly number: number }) {
  const words = useExamWords(locale);
  const titleId = useId();
  const { isDropped, state, points } = task;
  const penalty = task.tries?.penalty ?? 0;
  // A notice says so if the instructor has set the score or corrected the task.
  const change = task.isSet ? "set" : task.correction;
  return (
    <section className={styles.result} aria-labelledby={titleId}>
      <header>
        <h2 id={titleId}>
          {words.task(number)}
          {task.kind === "mission" && ` · ${task.title[locale]}`}
        </h2>
        {!isDropped && <span>{words.score(scoreOfTasks([task]), points)}</span>}
      </header>
      {isDropped ? (
        <Notice tone="info">{words.dropped}</Notice>
      ) : (
        state !== "graded" && <Notice tone="info">{words.states[state]}</Notice>
      )}
      {change && !isDropped && <Notice tone="info">{words.changed[change]}</Notice>}
      {penalty > 0 && !change && !isDropped && (
        <Notice tone="info">{problemSetWords[locale].penalty(penalty)}</Notice>
      )}
      {task.kind === "mission" ? (
        <MissionResult task={task} locale={locale} />
      ) : (
        <AnsweredQuestion
          id={task.taskId}
          generated={task}
          answer={task.lateAnswer ?? task.answer}
          locale={locale}
        />
      )}
    </section>
  );
}

interface Debrief {
  readonly canPractice: boolean;
  readonly text?: MarkupText[Locale];
  readonly refusal?: string;
}

/** The site may withhold the mission or its answer, and then gives its reason. */
async function fetchDebrief(id: string, seed: number, locale: Locale): Promise<Debrief> {
  const urls = missionUrls(id, locale, siteUrl);
  let canPractice = false;
  try {
    const mission = await fetchMissionPart(urls, "mission");
    canPractice = !mission.examOnly;
    const answer = await fetchMissionPart(urls, "answer");
    const { debrief, prevention } = answerFor(answer, variantOf(mission, seed));
    return { canPractice, text: [...(prevention?.realOutage?.[locale] ?? []), ...debrief[locale]] };
  } catch (error) {
    if (error instanceof Withheld) return { canPractice, refusal: error.message };
    throw error;
  }
}

function MissionResult({ task, locale }: TaskProps<"mission">) {
  const words = useExamWords(locale);
  const { source, seed, state, missionScore, causes = [], possibleCauses } = task;
  const { value: debrief, failure } = useLoaded(
    useCallback(() => fetchDebrief(source, seed, locale), [source, seed, locale]),
  );
  const details = state === "graded" || state === "offline" ? missionScore : undefined;
  // The details already show the cause that the student named.
  const otherCauses = possibleCauses?.filter(
    ({ id }) => causes.includes(id) && id !== details?.diagnosis?.cause,
  );
  return (
    <>
      {details && <ScoreDetails score={details} causes={possibleCauses} locale={locale} />}
      {otherCauses?.map(({ id, label }) => (
        <p key={id}>
          <strong>{words.cause}</strong> {inlineMarkup(label[locale])}
        </p>
      ))}
      {debrief?.text && (
        <div className={styles.debrief}>
          <h3>{consoleWords[locale].missions.debrief}</h3>
          {missionMarkup(debrief.text, locale)}
        </div>
      )}
      {failure && <PartFailure retry={failure.retry} />}
      {debrief?.refusal && (
        <Notice tone="warn" title={words.debriefUnavailable}>
          {debrief.refusal}
        </Notice>
      )}
      {debrief?.canPractice && (
        <Link href={`${missionPath(locale, source)}?seed=${seed}`}>
          {assignedWords[locale].practice}
        </Link>
      )}
    </>
  );
}
