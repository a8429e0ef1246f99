import { notFound } from "next/navigation";
import { ScoreDetails } from "@/cluster/ui/mission-page/diagnosis/score-details";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getStudentResults } from "@/lib/classes/work/exam-results";
import type { TaskWithSolution } from "@/lib/contract/exam";
import * as messages from "@/lib/i18n/messages/class-exams";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import * as missions from "@/lib/i18n/messages/class-missions";
import { AnsweredQuestion } from "@/lib/ui/question-generators/answered-question";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import shared from "../../../../../_parts/classes.module.css";
import { CommentThread } from "../../../../../_parts/comments";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../../_parts/open-page";
import { ExamFrame } from "../../../_staff/frame";
import styles from "../../../_staff/staff.module.css";
import { replayedScore, TaskScore, trueCauses } from "../../../_staff/task-score";
import { TaskScoreDialog } from "../../../_staff/task-score-dialog";
import { OwnResult } from "./own-result";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].results.paper);

const hasLostPoints = ({ state, share, isDropped }: TaskWithSolution): boolean =>
  !isDropped && share < 1 && (state === "graded" || state === "unanswered");

/** For the staff: the tasks that one student drew, with their answers and the solutions. */
export default async function StudentAnswersPage(props: PageProps<"id" | "exam" | "member">) {
  const { exam: examId, member: memberId } = await props.params;
  const page = await openClass(props, `/exams/${examId}/students/${memberId}`);
  if (!page.staff) return OwnResult({ page, examId, memberId });

  const { t, locale, scope } = page;
  const exam = await hideIfForbidden(getExamOverview(scope, examId));
  const words = getExamWords(locale, exam);
  const row = exam.rows.find(({ student }) => student.id === memberId);
  if (!row) notFound();
  const { score, maximum, tasks } = await hideIfForbidden(
    getStudentResults(scope, examId, memberId),
  );

  const facts =
    row.startedAt === undefined
      ? [words.students.attendance.absent]
      : [missions[locale].started(page.time(row.startedAt)), `${t.work.score} ${score}/${maximum}`];
  const nameTask = (taskId: string): string =>
    words.task(exam.tasks.findIndex(({ id }) => id === taskId) + 1);
  const losses = row.phase === "ended" ? tasks.filter(hasLostPoints) : [];

  return (
    <ExamFrame page={page} exam={exam} subject={page.nameOf(row.student)} facts={facts}>
      {losses.length > 0 && (
        <p className={classNames(shared.note, shared.names)}>
          {words.results.losses}
          {losses.map(({ taskId }) => (
            <a key={taskId} href={`#task-${taskId}`}>
              {nameTask(taskId)}
            </a>
          ))}
        </p>
      )}
      {tasks.map((task) => {
        const name = nameTask(task.taskId);
        return (
          <section
            key={task.taskId}
            id={`task-${task.taskId}`}
            aria-label={name}
            className={styles.answer}
          >
            <h3>
              {name} · <TaskScore locale={locale} task={task} />
              {task.isDropped && ` · ${words.tasks.dropped}`}
            </h3>
            {task.kind === "question" ? (
              <AnsweredQuestion
                id={task.taskId}
                generated={task}
                answer={task.lateAnswer ?? task.answer}
                locale={locale}
              />
            ) : (
              <MissionAnswer page={page} task={task} />
            )}
            <div>
              <TaskScoreDialog page={page} exam={exam} memberId={memberId} task={task} />
            </div>
          </section>
        );
      })}
      <CommentThread page={page} thread={{ examId, memberId }} />
    </ExamFrame>
  );
}

interface MissionProps {
  page: ClassPage;
  task: Extract<TaskWithSolution, { kind: "mission" }>;
}

function MissionAnswer({ page: { locale, base }, task }: MissionProps) {
  const score = replayedScore(task);
  return (
    <>
      <p>
        <strong>{task.title[locale]}</strong>
      </p>
      <p>
        {messages[locale].results.trueCause} · {trueCauses(task, locale)}
      </p>
      {score && <ScoreDetails score={score} causes={task.possibleCauses} locale={locale} />}
      {task.runId && <Link href={`${base}/attempts/${task.runId}`}>{missions[locale].replay}</Link>}
    </>
  );
}
