import * as z from "zod";
import { digestText } from "@/lib/contract/text-digest";
import { id, questionText, sectionId, text } from "./text";

const quizOption = z
  .strictObject({
    id: id
      .optional()
      .describe("With an id, a reader's saved answer survives a rewording of the option."),
    text: questionText.describe("The option, in Markdown."),
    correct: z.boolean().optional().describe("`true` on each correct option."),
    explanation: questionText
      .optional()
      .describe("Why it is right or wrong, in Markdown. It is shown after checking."),
  })
  .transform((option) => ({ ...option, id: option.id ?? digestText(option.text.en).slice(0, 8) }));

/** The string comes first, so that a key is read from its typed text, as a student's answer is. */
const writtenNumber = z.union([z.string(), z.number()]).transform(String);

const quizQuestion = z.strictObject({
  id: id.describe("Stable id within the lesson."),
  section: sectionId.optional().describe("The id of the heading or fold that a review links to."),
  repeats: id
    .optional()
    .describe(
      "The id of a prediction in the lesson that asks the same. The lesson then leaves this question out, except for readers who have answered it. Exams can still ask it.",
    ),
  kind: z
    .enum(["single", "multiple", "number"])
    .optional()
    .describe(
      "`single` (the default): exactly one correct option. `multiple`: at least one; the reader is told that several may be right. `number` is implied by `answer`.",
    ),
  examOnly: z
    .boolean()
    .optional()
    .describe("`true` keeps it for exams, and out of the lesson, the review and the export."),
  prompt: questionText.describe(
    "The question, in Markdown. It may have code blocks, formulas and images. Write `|` before a text of several lines.",
  ),
  // A stored answer has at most 20 options.
  options: z.array(quizOption).min(2).max(20).default([]).describe("The options to choose from."),
  keepOrder: z
    .boolean()
    .optional()
    .describe(
      '`true` shows the options as they are written. Otherwise they are shuffled, unless one says "all of the above" or similar.',
    ),
  answer: writtenNumber
    .optional()
    .describe("The right number, for a question without options. The student types it."),
  tolerance: writtenNumber
    .optional()
    .describe("How far off the student's number may be, such as `0.5` or `2%`. The default is 0."),
  unit: text.optional().describe("The number's unit. The student may type it, or leave it out."),
  explanation: questionText
    .optional()
    .describe("Explains the right answer, in Markdown. It is shown after checking."),
});

/** content/<module>/<lesson>/quiz.yaml */
export const quizSchema = z.strictObject({
  questions: z.array(quizQuestion).min(1).describe("Questions in the order asked."),
});

export type Quiz = z.output<typeof quizSchema>;
export type WrittenQuestion = Quiz["questions"][number];
