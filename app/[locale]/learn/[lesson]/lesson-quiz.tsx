import type { Lesson } from "@/lib/content";
import { messages } from "@/lib/i18n/messages";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { UntranslatedNotice } from "../../_content/untranslated";
import { renderQuizText } from "./quiz-text";
import { RememberedQuiz } from "./remembered-quiz.client";

/**
 * The questions at the lesson's end. The page is the same for everybody, also during an exam, so it
 * has none of their answers.
 */
export function LessonQuiz({ lesson }: { lesson: Lesson }) {
  const { heading, intro, ...strings } = messages[lesson.locale].lesson.quiz;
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
        locale={lesson.locale}
        questions={lesson.quiz.map((question) => ({
          id: question.id,
          several: question.kind === "multiple",
          isRepeat: question.isRepeat,
          prompt: renderQuizText(question, question.prompt, lesson.locale),
          number: question.key && { unit: question.key.number?.unit?.[lesson.locale] },
          options: question.options.map((option) => ({
            id: option.id,
            text: renderQuizText(question, option.text, lesson.locale),
          })),
        }))}
        strings={strings}
      />
    </section>
  );
}
