import { getTranslations } from "next-intl/server";
import type { Lesson, QuizQuestion } from "@/lib/content";
import type { RichText } from "@/lib/contract/rich-text";
import styles from "@/lib/ui/lesson/lesson.module.css";
import { renderText } from "@/lib/ui/quiz/rich-text";
import { langOf, UntranslatedNotice } from "../../_content/untranslated";
import { RememberedQuiz } from "./remembered-quiz.client";

/** The questions at the lesson's end. Their texts are rendered here; the island only knows which are right. */
export async function LessonQuiz({ lesson }: { lesson: Lesson }) {
  const t = await getTranslations({ locale: lesson.locale, namespace: "lesson.quiz" });
  // Filled in by the island, which knows the numbers.
  const raw = (key: "number" | "score") => t.raw(key) as string;
  const markup = (question: QuizQuestion, text: string | RichText) => {
    const rendered = renderText(text, lesson.locale);
    return question.original ? <span lang={langOf(question)}>{rendered}</span> : rendered;
  };
  return (
    <section id="quiz" className={styles.quiz}>
      <h2>{t("heading")}</h2>
      <p className={styles.intro}>{t("intro")}</p>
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
        strings={{
          number: raw("number"),
          score: raw("score"),
          several: t("several"),
          check: t("check"),
          again: t("again"),
          choose: t("choose"),
          right: t("right"),
          wrong: t("wrong"),
          optionRight: t("optionRight"),
          optionWrong: t("optionWrong"),
          missed: t("missed"),
          notKept: t("notKept"),
        }}
      />
    </section>
  );
}
