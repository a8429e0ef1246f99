import { type ReactNode, useState } from "react";
import type { ExamStanding, PaperTask } from "@/lib/contract/exam";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Notice } from "@/lib/ui/primitives/notice";
import { TimeLeft } from "../assigned/countdowns";
import { tabMemory } from "../attempts/tab-memory";
import type { ClusterServices } from "../store/services";
import type { SourceServices } from "../source/services";
import styles from "./exam.module.css";
import { HandIn } from "./hand-in";
import { MissionTask } from "./mission-task";
import { canAnswerLate, describeDueDate, ProblemSetNotice, Tries } from "./problem-set";
import { useExamWords } from "./problem-set-words";
import { QuestionTask } from "./question-task";
import { SaveMark, SaveNotice, type SittingProps } from "./save-status";
import { TaskNavigation } from "./task-navigation";

interface Props extends SittingProps {
  readonly standing: ExamStanding;
  /** At least one. */
  readonly tasks: readonly PaperTask[];
  readonly services: ClusterServices;
  readonly source: SourceServices;
  readonly renderHelp: ((taskId: string) => ReactNode) | undefined;
}

/** Each cluster has a worker of its own. A task beyond this number is closed, and resumed by a replay. */
const mostClusters = 4;

/** A running exam: a bar with the tasks and the clock, and below it the open task. Key it by the sitting. */
export function Workspace({ standing, tasks, services, source, renderHelp, ...sitting }: Props) {
  const { store, state, locale } = sitting;
  const words = useExamWords(locale);
  const { problemSet } = standing;
  const homework = problemSet && { ...sitting, standing, problemSet };
  const canHandIn = !problemSet || canAnswerLate(state, problemSet) || standing.kind === "trial";
  const [memory] = useState(() => tabMemory(`exam/${standing.sittingId}`));
  /** The tasks that were opened, newest first. */
  const [visited, setVisited] = useState(() => {
    const remembered = memory.read();
    return [tasks.find(({ id }) => id === remembered) ?? tasks[0]!];
  });
  const current = visited[0]!;
  const running = visited.filter(({ kind }) => kind === "mission").slice(0, mostClusters);

  function open(task: PaperTask): void {
    memory.write(task.id);
    setVisited([task, ...visited.filter((other) => other !== task)]);
  }

  function render(task: PaperTask, index: number) {
    const { id, number, points } = task;
    const previous = tasks[index - 1];
    const next = tasks[index + 1];
    const onNext = next && (() => open(next));
    const title = task.kind === "mission" ? task.mission.title[locale] : words.task(number);
    const common = { locale, points, title, onNext };

    if (task.kind === "question") {
      return (
        task === current && (
          <QuestionTask
            key={id}
            {...common}
            question={task.question}
            answer={state.answers[id]}
            onPrevious={previous && (() => open(previous))}
            onAnswer={(option) => void store.answer(id, option)}
            isLocked={problemSet?.questions[id]?.isLocked}
          >
            {homework && <Tries {...homework} taskId={id} question={task.question} />}
            {renderHelp?.(id)}
          </QuestionTask>
        )
      );
    }

    const autosave = running.includes(task) && store.autosaveOf(id);
    return (
      autosave && (
        <MissionTask
          key={id}
          {...common}
          autosave={autosave}
          services={services}
          source={source}
          mission={task.mission}
          isShown={task === current}
        />
      )
    );
  }

  return (
    <div className={classNames(styles.workspace, !problemSet && styles.timed)}>
      <div className={styles.bar}>
        {problemSet && <span className={styles.title}>{standing.title}</span>}
        <TaskNavigation {...sitting} tasks={tasks} current={current} onOpen={open} />
        <div className={styles.controls}>
          <SaveMark {...sitting} />
          {homework ? (
            <span>{describeDueDate(homework)}</span>
          ) : (
            <TimeLeft left={Math.max(0, (standing.endsAt ?? 0) - state.now)} locale={locale} />
          )}
          {canHandIn && <HandIn {...sitting} tasks={tasks} />}
        </div>
        <div className={styles.problem}>
          {state.progress[current.id] === "dropped" && (
            <Notice tone="info" role="alert">
              {words.dropped}
            </Notice>
          )}
          {homework && <ProblemSetNotice {...homework} />}
          <SaveNotice {...sitting} />
        </div>
      </div>
      <div className={styles.task}>{tasks.map(render)}</div>
    </div>
  );
}
