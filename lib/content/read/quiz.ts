import { joinOptions } from "@/lib/contract/chosen-options";
import type { QuizDraft } from "@/lib/contract/generator";
import { readNumberKey } from "@/lib/contract/numeric-answer";
import { textInLocale, type EmbeddedImages, type QuestionText } from "@/lib/contract/rich-text";
import { toText } from "@/lib/contract/text";
import { locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { findAnswerProblem } from "../check/quiz-answer";
import { checkAnswerLengths } from "../check/quiz-length";
import { hashText } from "../document/outline";
import { quizSchema, type Quiz, type WrittenQuestion } from "../schema/quiz";
import type { ExamQuestion, QuizQuestion } from "../model/types";
import { parseYaml, type ParsedYaml } from "../files/yaml";

/**
 * Reads quiz.yaml's text: one file for both languages, so that a translation cannot disagree about what is right.
 * @param sections the ids of the lesson's headings and folds, if they are known
 * @param predictions the same for its predictions
 */
export function parseQuiz(
  source: string,
  file: string,
  sections?: readonly string[],
  predictions?: readonly string[],
): Pick<ParsedYaml<Quiz>, "value" | "issues" | "lineOf"> {
  const parsed = parseYaml(quizSchema, source, { file });
  const { lineOf } = parsed;
  if (!parsed.value) return { issues: parsed.issues, lineOf };

  const issues: ContentIssue[] = [];
  const questions = new Set<string>();
  parsed.value.questions.forEach((question, q) => {
    const path = ["questions", q, "id"];
    if (questions.has(question.id)) {
      issues.push(
        errorAt("id-duplicate", file, lineOf(path), `duplicate question id "${question.id}"`),
      );
    }
    questions.add(question.id);

    const options = new Set<string>();
    question.options.forEach((option, o) => {
      if (options.has(option.id)) {
        issues.push(
          errorAt(
            "id-duplicate",
            file,
            lineOf(["questions", q, "options", o, "id"]),
            `the option "${option.text.en}" has the same id or text as an earlier one`,
          ),
        );
      }
      options.add(option.id);
    });

    const problem = findAnswerProblem(question);
    if (problem)
      issues.push(errorAt("quiz-answer", file, lineOf(path), `"${question.id}" ${problem}`));
  });
  if (issues.length > 0) return { issues, lineOf };

  // It is only a warning, because a remix may drop a heading and keep the built-in quiz.
  const unknown = parsed.value.questions.flatMap(({ section }, q) => {
    if (section === undefined || !sections || sections.includes(section)) return [];
    const line = lineOf(["questions", q, "section"]);
    return warningAt("reference-unknown", file, line, `the lesson has no heading "${section}"`);
  });
  // A question is asked as usual if the prediction that it repeats is gone.
  parsed.value.questions.forEach((question, q) => {
    const { repeats } = question;
    if (repeats === undefined || !predictions || predictions.includes(repeats)) return;
    const line = lineOf(["questions", q, "repeats"]);
    unknown.push(
      warningAt("reference-unknown", file, line, `the lesson has no prediction "${repeats}"`),
    );
    delete question.repeats;
  });

  const lengthIssues = checkAnswerLengths(parsed.value, file, lineOf);
  return { value: parsed.value, issues: [...parsed.issues, ...unknown, ...lengthIssues], lineOf };
}

/** Matches an option such as "all of the above", which makes sense only in the written order. */
export const refersToOthers =
  /\b(all|both|none|neither) of the above\b|以上(都|皆|全|均|选项|答案)/i;

const keepsOrder = ({ keepOrder, options }: WrittenQuestion): boolean =>
  keepOrder ?? options.some(({ text }) => refersToOthers.test(`${text.en} ${text.zh}`));

/** The options with their explanations. The question's own belongs to a right option. */
function listOptions({ options, explanation }: WrittenQuestion): WrittenQuestion["options"] {
  const unexplained = options.find((option) => option.correct && !option.explanation);
  return options.map((option) => (option === unexplained ? { ...option, explanation } : option));
}

/** Undefined for a question with options. */
function findNumber({ answer, tolerance, unit }: WrittenQuestion) {
  const key = answer === undefined ? "answer" : readNumberKey({ answer, tolerance }, unit);
  return typeof key === "string" ? undefined : { ...key, unit: unit && toText(unit) };
}

/** The order depends only on ids, so it is the same in each language and on each visit. */
function shuffleOptions(question: WrittenQuestion, lesson: string) {
  const options = listOptions(question);
  if (keepsOrder(question)) return options;
  const rank = (option: { id: string }) => hashText(`${lesson}/${question.id}/${option.id}`);
  return [...options].sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

/** The quiz without its questions for exams only. Undefined if it has no others. */
export function publicQuiz(quiz: Quiz): Quiz | undefined {
  const questions = quiz.questions.filter(({ examOnly }) => !examOnly);
  return questions.length > 0 ? { questions } : undefined;
}

const omitSource = ({ en, zh, rich, digests }: QuestionText): QuestionText => ({
  en,
  zh,
  ...(rich && { rich, digests }),
});

/** A quiz's questions as an exam asks them. */
export function examQuestionsOf(
  { questions }: Quiz,
  lesson: string,
  images?: ReadonlyMap<string, EmbeddedImages>,
): ExamQuestion[] {
  return questions.map((question) => ({
    id: `${lesson}/${question.id}`,
    lesson,
    ...(question.examOnly && { examOnly: true }),
    images: images?.get(question.id) ?? {},
    draft: toDraft(question),
  }));
}

function toDraft(question: WrittenQuestion): QuizDraft {
  const { kind, explanation } = question;
  const asked = { given: [], prompt: omitSource(question.prompt) };
  const number = findNumber(question);
  if (number) return { ...asked, ...number, reason: explanation && omitSource(explanation) };

  const options = listOptions(question);
  return {
    ...asked,
    ...(kind === "multiple" && { several: true }),
    answer: joinOptions(options.flatMap((option) => (option.correct ? option.id : []))),
    options: options.map((option) => ({
      value: option.id,
      text: omitSource(option.text),
      reason: option.explanation && omitSource(option.explanation),
    })),
    keepOrder: keepsOrder(question),
  };
}

function describeNumber(question: WrittenQuestion, locale: Locale): Partial<QuizQuestion> {
  const number = findNumber(question);
  if (!number) return {};
  const { answer, tolerance, unit } = number;
  return {
    kind: "number",
    key: { answer: `${answer}`, number: { tolerance, unit } },
    ...(question.explanation && { explanation: textInLocale(question.explanation, locale) }),
  };
}

export function quizFor(
  quiz: Quiz,
  lesson: string,
  locale: Locale,
  languages: Languages = locales,
): QuizQuestion[] {
  // The language of a plain string is guessed from its script. A course with one language needs no guess.
  const other = languages.find((each) => each !== locale);
  return quiz.questions.map((question) => ({
    id: question.id,
    kind: question.kind ?? "single",
    prompt: textInLocale(question.prompt, locale),
    ...(other && question.prompt.only === other && { original: other }),
    ...(question.section && { section: question.section }),
    ...(question.repeats && { isRepeat: true }),
    ...(keepsOrder(question) && { keepsOrder: true }),
    options: shuffleOptions(question, lesson).map((option) => ({
      id: option.id,
      text: textInLocale(option.text, locale),
      correct: option.correct ?? false,
      explanation: option.explanation ? textInLocale(option.explanation, locale) : "",
    })),
    ...describeNumber(question, locale),
  }));
}
