/**
 * Counts how many students chose each option of an exam's question. Students get the options in
 * different orders, so the options are matched by their wording. A question's key is the list of
 * its right options.
 *
 * Only the fixed questions from the lessons' quizzes are counted. Generated questions have
 * different options for each student, so ./common-mistakes.ts groups their answers.
 */
import { group } from "d3-array";
import { splitOptions } from "@/lib/contract/chosen-options";
import type { TaskResult } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { Question, Solution } from "@/lib/contract/generated-question";
import { type AnswerKey, describeNumberKey, isRightAnswer } from "@/lib/contract/marking";
import { formatNumber } from "@/lib/contract/number-key";
import { readAnswer } from "@/lib/contract/numeric-answer";
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Text } from "@/lib/contract/text";
import type { Scope } from "../model/access";
import { isSameText } from "../model/compare-questions";
import {
  findShownSolution,
  generateToday,
  loadVariants,
  type QuestionVariant,
  tryParseDrawnQuestion,
  wasDrawnByStudent,
} from "../model/drawn-questions";
import { correctNewPaper, findTasksWith } from "../model/exam";
import { withImages } from "../model/question-images";
import {
  fingerprintOption,
  parseOptionId,
  sharesFingerprint,
  toOptionId,
} from "../model/ticked-key";
import type { ExamOverview, ExamRow } from "./exam-overview";

export interface OptionTally {
  /** Identifies the option when an instructor corrects the key (the request `correct-entry`). */
  readonly id: string;
  readonly text: QuestionText;
  /** The number of students who had the option, and the number who chose it. */
  offered: number;
  chosen: number;
  /**
   * Whether the option is right. It is `mixed` if it was right for some students and wrong for
   * others, and undefined if there is no key to show.
   */
  verdict: "right" | "wrong" | "mixed" | undefined;
  /** Set for a typed answer that is ambiguous or no number. `text` is then the student's own. */
  readonly isUnreadable?: boolean;
}

/** A question has more than one wording if the course edits its prompt between two sittings. */
export interface WordingTally {
  readonly prompt: QuestionText;
  readonly several: boolean;
  /** Set for a numeric question. Its `options` are then the key, and each wrong number. */
  readonly number?: { readonly unit?: Text | undefined; readonly key: AnswerKey | undefined };
  /** The most chosen come first. */
  readonly options: OptionTally[];
  /** The number of students whose result is final, and the number of them who chose nothing. */
  students: number;
  unanswered: number;
}

/** One variant of a question, with the final answers of the students who had it. */
export interface Paper {
  readonly question: Question;
  readonly key: Solution | undefined;
  readonly answers: readonly (string | undefined)[];
}

/**
 * Whether only an instructor can still change a task's result. A problem set runs for days, so its
 * answers are counted as they stand.
 */
export function isFinalResult(phase: ExamRow["phase"], { state, tries }: TaskResult): boolean {
  if (state === "graded") return phase === "ended" || tries !== undefined;
  return phase === "ended" && state === "unanswered";
}

/**
 * Returns the tallies by question id. `sources` are ids, and those that are not a quiz's questions
 * are skipped. The tallies also list the options that appear only in the course's current version,
 * or in an attempt that a make-up has replaced. An instructor who corrects the key can then mark
 * those as right too.
 */
export async function tallyAnswers(
  scope: Scope,
  exam: ExamOverview,
  sources: readonly string[],
): Promise<Map<string, WordingTally[]>> {
  const tallies = new Map<string, WordingTally[]>();
  for (const [source, papers] of await loadPapers(scope, exam, sources.filter(isFixedQuestion)))
    tallies.set(source, await withImages(scope, source, tallyPapers(papers)));
  return tallies;
}

/** Loads the papers of these questions, by question id. */
export async function loadPapers(
  scope: Scope,
  exam: ExamOverview,
  questions: readonly string[],
): Promise<Map<string, Paper[]>> {
  const tasks = questions.flatMap((source) => findTasksWith(exam.tasks, "question", source));
  const taskIds = [...new Set(tasks.map(({ id }) => id))];
  const readable = await loadVariants(scope.db, taskIds, questions, tryParseDrawnQuestion);
  const variants = readable.filter(wasDrawnByStudent);
  const variantsBySource = group(variants, ({ source }) => source);
  const finalResults = indexFinalResults(exam.rows);

  const papers = new Map<string, Paper[]>();
  for (const source of questions) {
    const drawn = variantsBySource.get(source) ?? [];
    papers.set(source, await listPapers(scope, exam, source, drawn, finalResults));
  }
  return papers;
}

/** The final results in the sittings that count, by `<sitting id> <task id>`. */
function indexFinalResults(rows: readonly ExamRow[]): Map<string, TaskResult> {
  const results = new Map<string, TaskResult>();
  for (const { sittingId, phase, tasks } of rows) {
    for (const task of tasks)
      if (isFinalResult(phase, task)) results.set(`${sittingId} ${task.taskId}`, task);
  }
  return results;
}

/**
 * Lists a question's papers, starting with the one that has the most answers. The last paper of a
 * quiz's question is the one that the course has today, and has no answers.
 */
async function listPapers(
  { examContent }: Scope,
  { tasks }: ExamOverview,
  source: string,
  variants: readonly QuestionVariant[],
  finalResults: ReadonlyMap<string, TaskResult>,
): Promise<Paper[]> {
  const today = isFixedQuestion(source) ? await generateToday(examContent, source) : undefined;
  // An instructor's correction applies to every task that has the question, so any task will do.
  const [task] = findTasksWith(tasks, "question", source);
  const correction = task?.repairs.get(source)?.correction;
  const papers = variants.map((variant): Paper => {
    const results = variant.draws.flatMap(
      ({ sittingId, taskId }) => finalResults.get(`${sittingId} ${taskId}`) ?? [],
    );
    const key = findShownSolution(variant, source, correction, today);
    return { question: variant.question, key, answers: results.map(({ answer }) => answer) };
  });
  papers.sort((a, b) => b.answers.length - a.answers.length);
  if (!today) return papers;

  const next = { ...today, corrected: correctNewPaper(tasks, source, today) };
  const key = findShownSolution(next, source, correction, today);
  return [...papers, { question: today.question, key, answers: [] }];
}

function tallyPapers(papers: readonly Paper[]): WordingTally[] {
  const wordings: WordingTally[] = [];
  for (const paper of papers) {
    const { prompt, several = false } = paper.question;
    const key = paper.key && { answer: paper.key.answer, number: paper.key.number };
    const number = paper.question.number && { ...paper.question.number, key };
    let wording = wordings.find(
      (each) => isSameText(each.prompt, prompt) && !each.number === !number,
    );
    if (!wording) {
      wording = { prompt, several, number, options: [], students: 0, unanswered: 0 };
      wordings.push(wording);
    }
    wording.students += paper.answers.length;
    wording.unanswered += paper.answers.filter((answer) => !answer).length;
    if (number) addNumbers(wording, paper);
    else addChoices(wording, paper);
  }
  for (const { options } of wordings)
    options.sort((a, b) => b.chosen - a.chosen || a.text.en.localeCompare(b.text.en));
  return wordings;
}

function addChoices(wording: WordingTally, { question, key, answers }: Paper): void {
  const choices = answers.map(splitOptions);
  for (const { id, text } of question.options) {
    const verdict = judgeOption(id, key);
    const fingerprints = fingerprintOption(question.prompt, text);
    let tally = wording.options.find((each) =>
      sharesFingerprint(parseOptionId(each.id), fingerprints),
    );
    if (!tally) {
      tally = { id: toOptionId(fingerprints), text, offered: 0, chosen: 0, verdict };
      wording.options.push(tally);
    }
    tally.offered += choices.length;
    tally.chosen += choices.filter((ids) => ids.includes(id)).length;
    // A paper without answers has scored nobody, so its key must not make the verdict `mixed`.
    if (verdict === undefined || choices.length === 0) continue;
    const keysDisagree = tally.verdict !== undefined && tally.verdict !== verdict;
    tally.verdict = keysDisagree ? "mixed" : verdict;
  }
}

/** Returns the number with its unit, or the text as it was typed if it has no clear value. */
export function describeTyped(
  typed: string,
  unit: Text | undefined,
): Pick<OptionTally, "text" | "isUnreadable"> {
  const { value } = readAnswer(typed, unit);
  if (value === undefined) return { text: { en: typed, zh: typed }, isUnreadable: true };
  return { text: { en: formatNumber(value, unit?.en), zh: formatNumber(value, unit?.zh) } };
}

function addNumbers({ options }: WordingTally, { question, key, answers }: Paper): void {
  function count(row: Pick<OptionTally, "text" | "verdict" | "isUnreadable">, chosen: number) {
    const id = `${row.verdict} ${row.text.en}`;
    const tally = options.find((each) => each.id === id);
    if (tally) tally.chosen += chosen;
    else options.push({ ...row, id, offered: answers.length, chosen });
  }

  const given = answers.flatMap((answer) => answer || []);
  const others = given.filter((answer) => !key || !isRightAnswer(key, answer));
  if (key) count({ text: describeNumberKey(key), verdict: "right" }, given.length - others.length);
  for (const answer of others)
    count({ ...describeTyped(answer, question.number?.unit), verdict: key && "wrong" }, 1);
}

function judgeOption(id: string, key: Solution | undefined): "right" | "wrong" | undefined {
  if (!key) return undefined;
  return splitOptions(key.answer).includes(id) ? "right" : "wrong";
}
