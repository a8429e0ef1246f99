import type { ReactNode } from "react";
import { ScoreDetails } from "@/cluster/ui/mission-page/diagnosis/score-details";
import type { Member } from "@/lib/classes/model/access";
import { describeTyped } from "@/lib/classes/reports/answer-tally";
import { splitOptions } from "@/lib/contract/chosen-options";
import type { TaskWithSolution } from "@/lib/contract/exam";
import { describeNumberKey } from "@/lib/contract/marking";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import * as missions from "@/lib/i18n/messages/class-missions";
import { markup, renderQuestionText } from "@/lib/ui/question-generators/markup";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import shared from "../../../../../_parts/classes.module.css";
import { examPath, type ExamProps } from "../../../_staff/frame";
import { AnswerText } from "../../../_staff/option-tally";
import styles from "../../../_staff/staff.module.css";
import { replayedScore, TaskScore, trueCauses } from "../../../_staff/task-score";
import { TaskScoreDialog } from "../../../_staff/task-score-dialog";

interface Props extends ExamProps {
  student: Member;
  task: TaskWithSolution;
  /** The title of the mission or generator that the student drew. */
  title: string;
}

/** The right answer, and the student's. For a mission, these are causes. */
function answersOf(task: TaskWithSolution, locale: Locale): Record<"right" | "given", ReactNode> {
  if (task.kind === "question" && task.question.number) {
    const typed = task.lateAnswer ?? task.answer;
    const { unit } = task.question.number;
    return {
      right: task.isKeyInDoubt ? "–" : describeNumberKey(task.solution)[locale],
      given: typed ? <AnswerText locale={locale} {...describeTyped(typed, unit)} /> : "–",
    };
  }
  if (task.kind === "question") {
    const textOf = (answer: string | undefined) => {
      const chosen = task.question.options.filter(({ id }) => splitOptions(answer).includes(id));
      const texts = chosen.map(({ text }) => {
        // The page would hold a copy of each image for every student.
        const hasImages = Object.keys(text.images ?? {}).length > 0;
        return hasImages ? markup(text[locale]) : renderQuestionText(text, locale);
      });
      if (texts.length < 2) return texts[0] ?? "–";
      return (
        <ul>
          {chosen.map(({ id }, index) => (
            <li key={id}>{texts[index]}</li>
          ))}
        </ul>
      );
    };
    const key = task.isKeyInDoubt ? undefined : task.solution.answer;
    return { right: textOf(key), given: textOf(task.lateAnswer ?? task.answer) };
  }
  const score = replayedScore(task);
  const causes = task.possibleCauses;
  return {
    right: trueCauses(task, locale),
    given: score ? <ScoreDetails score={score} causes={causes} locale={locale} /> : "–",
  };
}

export function ResultRow({ page, exam, student, task, title }: Props): ReactNode {
  const { locale, base } = page;
  const { right, given } = answersOf(task, locale);
  const [label, href] = task.runId
    ? [missions[locale].replay, `${base}/attempts/${task.runId}`]
    : [messages[locale].results.paper, `${examPath({ page, exam })}/students/${student.id}`];
  return (
    <tr>
      <th scope="row" className={styles.name}>
        <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link>
        <small>{student.section}</small>
      </th>
      <td className={styles.prose}>
        {right}
        <small>{markup(title)}</small>
      </td>
      <td className={styles.prose}>{given}</td>
      <td className={styles.points}>
        <TaskScore locale={locale} task={task} />
      </td>
      <td className={shared.tight}>
        <LinkButton
          kind="quiet"
          size="small"
          href={href}
          aria-label={`${label} · ${page.nameOf(student)}`}
        >
          {label}
        </LinkButton>
        <TaskScoreDialog page={page} exam={exam} memberId={student.id} task={task} />
      </td>
    </tr>
  );
}
