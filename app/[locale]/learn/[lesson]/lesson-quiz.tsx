import type { Lesson, QuizQuestion } from "@/lib/content";
import type { RichText } from "@/lib/contract/rich-text";
import { messages } from "@/lib/i18n/messages";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { renderText } from "@/lib/ui/quiz/rich-text";
import { langOf, UntranslatedNotice } from "../../_content/untranslated";
import { RememberedQuiz } from "./remembered-quiz.client";

/** The questions at the lesson's end. Their texts are rendered here; the island only knows which are right. */
export function LessonQuiz({ lesson }: { lesson: Lesson }) {
  const { heading, intro, ...strings } = messages[lesson.locale].lesson.quiz;
  const markup = (question: QuizQuestion, text: string | RichText) => {
    const rendered = renderText(text, lesson.locale);
    return question.original ? <span lang={langOf(question)}>{rendered}</span> : rendered;
  };
  return (
    <section id="quiz" className={styles.quiz}>
      <h2>{heading}</h2>
      <p className={styles.intro}>{intro}</p>
      <UntranslatedNotice
        text={lesson.quiz.find(({ original }) => original) ?? {}}
        locale={lesson.locale}
      />
      <RememberedQuiz
        lesson={lesson.id}
        questions={lesson.quiz.map((question) => ({
          id: question.id,
          several: question.kind === "multiple",
          isRepeat: question.isRepeat,
          prompt: markup(question, question.prompt),
          options: question.options.map((option) => ({
            id: option.id,
            correct: option.correct,
            text: markup(question, option.text),
            explanation: markup(question, option.explanation),
          })),
        }))}
        strings={strings}
      />
    </section>
  );
}
