import { useEffect, useId, useState } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { ExamResults, TaskWithSolution } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { messageOf } from "@/lib/contract/message-of";
import { missionPath, type MarkupText, type Mission } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import type { Locale } from "@/lib/i18n/locales";
import { AnsweredQuestion } from "@/lib/ui/generated/answered-question";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { assignedWords } from "../assigned/words";
import { consoleWords } from "../common/words";
import { ScoreDetails } from "../mission-page/diagnosis/score-details";
import { fetchMissionPart, missionUrls, type MissionUrls } from "../common/mission-data";
import { missionMarkup } from "../common/mission-markup";
import styles from "./exam.module.css";
import { examWords } from "./words";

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
  const words = examWords[locale];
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
  const words = examWords[locale];
  const titleId = useId();
  const { isDropped, state, points } = task;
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

/** Rejects with the site's reason if it withholds the mission's answer. */
async function fetchDebrief(
  mission: Mission,
  seed: number,
  urls: MissionUrls,
): Promise<MarkupText> {
  const answer = await fetchMissionPart(urls, "answer");
  const { debrief, prevention } = answerFor(answer, variantOf(mission, seed));
  const { en = [], zh = [] } = prevention?.realOutage ?? {};
  return { en: [...en, ...debrief.en], zh: [...zh, ...debrief.zh] };
}

function MissionResult({ task, locale }: TaskProps<"mission">) {
  const words = examWords[locale];
  const { source, seed, state, missionScore, causes = [], possibleCauses } = task;
  const [loaded, setLoaded] = useState<{ debrief?: MarkupText; problem?: string }>({});
  const [canPractice, setCanPractice] = useState(false);
  useEffect(() => {
    const urls = missionUrls(source, locale, siteUrl);
    fetchMissionPart(urls, "mission")
      .then((mission) => {
        setCanPractice(!mission.examOnly);
        return fetchDebrief(mission, seed, urls);
      })
      .then(
        (debrief) => setLoaded({ debrief }),
        (error: unknown) => setLoaded({ problem: messageOf(error) }),
      );
  }, [source, seed, locale]);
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
      {loaded.debrief && (
        <div className={styles.debrief}>
          <h3>{consoleWords[locale].missions.debrief}</h3>
          {missionMarkup(loaded.debrief[locale], locale)}
        </div>
      )}
      {loaded.problem && (
        <Notice tone="warn" title={words.debriefUnavailable}>
          {loaded.problem}
        </Notice>
      )}
      {canPractice && (
        <Link href={`${missionPath(locale, source)}?seed=${seed}`}>
          {assignedWords[locale].practice}
        </Link>
      )}
    </>
  );
}
