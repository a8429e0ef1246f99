import * as z from "zod";
import { id, questionText, sectionId } from "./text";

const quizOption = z.strictObject({
  id: id.describe(
    "Stable id within the question. A stored answer is a set of these ids, so options may be reordered and reworded freely.",
  ),
  text: questionText.describe("The option, in Markdown."),
  correct: z.boolean().optional().describe("`true` on each correct option."),
  explanation: questionText.describe(
    "Why it is right or wrong, in Markdown. It is shown after checking.",
  ),
});

const quizQuestion = z.strictObject({
  id: id.describe("Stable id within the lesson."),
  section: sectionId.optional().describe("The id of the heading or fold that a review links to."),
  repeats: id
    .optional()
    .describe(
      "The id of a prediction in the lesson that asks the same. The lesson then leaves this question out, except for readers who have answered it. Exams can still ask it.",
    ),
  kind: z
    .enum(["single", "multiple"])
    .optional()
    .describe(
      "`single` (the default): exactly one correct option. `multiple`: at least one; the reader is told that several may be right.",
    ),
  examOnly: z
    .boolean()
    .optional()
    .describe("`true` keeps it for exams, and out of the lesson, the review and the export."),
  prompt: questionText.describe(
    "The question, in Markdown. It may have code blocks, formulas and images. Write `|` before a text of several lines.",
  ),
  options: z
    .array(quizOption)
    .min(2)
    .max(6)
    .describe('The page shuffles them, unless one says "all of the above" or similar.'),
});

const mostInLesson = 12;

/** content/<module>/<lesson>/quiz.yaml */
export const quizSchema = z.strictObject({
  questions: z
    .array(quizQuestion)
    .min(1)
    .refine(
      (questions) => questions.filter(({ examOnly }) => !examOnly).length <= mostInLesson,
      `can have at most ${mostInLesson} questions that are not \`examOnly\``,
    )
    .describe(
      `Questions in the order asked: up to ${mostInLesson}, and any number for exams only.`,
    ),
});

export type Quiz = z.output<typeof quizSchema>;
