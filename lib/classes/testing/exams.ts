/** Fixtures for the tests of exams. Not part of the product. */
import type { SavedRun } from "@/lib/contract/assigned-mission";
import type { ExamStanding, ExamPaper, PaperTask } from "@/lib/contract/exam";
import type { Question } from "@/lib/contract/generated-question";
import type { Mission } from "@/lib/contract/mission";
import type { MissionResult } from "@/lib/contract/mission-score";
import { type Recording, recordingFile } from "@/lib/contract/recording";
import type { Database } from "@/lib/db";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { gradeKey, reportOf } from "@/lib/progress/testing";
import { examSchema, saveExam } from "../actions/exams";
import { withWholeClassCovered } from "../actions/whole-class-work";
import { minuteMs, toLocalTime } from "../basics/time";
import { requireMember, type Scope } from "../model/access";
import { requireExam } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { examItem } from "../model/item";
import { saveTaskRun, startTask } from "../work/mission-tasks";
import { saveAnswers, startExam } from "../work/sitting";
import { mission, runOf, submitRecording } from "./missions";
import { withQuiz, type WrittenQuestion } from "./quiz";

const text = (en: string) => ({ en, zh: en });

const missions = ["outage", "leak", "storm", "drift"].map((id): Mission => ({
  ...mission,
  id,
  title: text(`The secret of the ${id}`),
  possibleCauses: mission.causes.map((cause) => ({ id: cause.id, label: text(cause.id) })),
}));

const options = ["a", "b", "c"];

/** Four missions, and two generators that ask for the remainder of a number divided by three. */
const generatedContent: ExamContent = {
  mission: async (id) => missions.find((each) => each.id === id),
  generators: async () => ["remainder", "modulo"].map((id) => ({ id, lesson: "intro" })),
  async generate(_id, seed) {
    const number = seed % 1_000_000;
    return {
      question: {
        given: [],
        prompt: text(String(number)),
        options: options.map((id, remainder) => ({ id, text: text(String(remainder)) })),
      },
      solution: { answer: options[number % 3]!, reasons: { a: text("The secret reason") } },
    };
  },
};

export const quiz: readonly WrittenQuestion[] = [
  { id: "intro/one", prompt: "Which one?", options: ["X", "Y", "Z"], key: ["X"] },
  {
    id: "intro/some",
    prompt: "Which ones?",
    options: ["X", "Y", "Z"],
    key: ["X", "Y"],
    several: true,
  },
];

export const examContent: ExamContent = withQuiz(generatedContent, quiz);

export const optionFor = ({ prompt }: Question, isRight: boolean): string =>
  options[(Number(prompt.en) + (isRight ? 0 : 1)) % 3]!;

/** 40 points. */
export const fourTasks = [
  { kind: "mission", points: 20, pool: ["outage", "leak", "storm"] },
  { kind: "mission", points: 10, pool: ["storm", "drift"] },
  { kind: "question", points: 6, pool: ["remainder", "modulo"] },
  { kind: "question", points: 4, pool: ["remainder", "modulo"] },
];

/** Saves an exam. By default, it has {@link fourTasks}, opens now, gives everybody one hour, and then releases its solutions. */
export async function examOf(teacher: Scope, changes: object = {}) {
  const { db, classId } = teacher;
  const opens = toLocalTime(Date.now(), (await requireMember(teacher)).class.timeZone);
  const settings = {
    title: "Midterm",
    timeLimit: 60,
    times: [{ opens }],
    tasks: fourTasks,
    solutions: "after-make-ups",
    ...changes,
  };
  const { id: examId } = await withWholeClassCovered(saveExam)(teacher, examSchema.parse(settings));
  const { id } = await db.assignment.findFirstOrThrow({ where: { examId } });
  const { tasks } = await requireExam(db, classId, examId);
  return { examId, assignmentId: id, taskIds: tasks.map((task) => task.id), settings };
}

/** A wall-clock time in the zone of `newClass`, some minutes from now. */
export const inMinutes = (minutes: number): string =>
  toLocalTime(Date.now() + minutes * minuteMs, "Asia/Shanghai");

export const sit = (student: Scope, examId: string, roomCode = ""): Promise<ExamPaper> =>
  startExam(student, examId, { roomCode });

export function answer(
  student: Scope,
  examId: string,
  { standing, tasks }: ExamPaper,
  index: number,
  isRight: boolean,
  answeredAt = Date.now(),
): Promise<ExamStanding> {
  const task = tasks[index];
  if (task?.kind !== "question") throw new Error(`Task ${index} is not a question.`);
  const answers = [{ taskId: task.id, option: optionFor(task.question, isRight), answeredAt }];
  return saveAnswers(student, examId, { sittingId: standing.sittingId ?? "", answers });
}

/** Answers a question with the options that have these texts. */
export function choose(
  student: Scope,
  examId: string,
  { standing }: ExamPaper,
  { id: taskId, question }: Extract<PaperTask, { kind: "question" }>,
  texts: readonly string[],
): Promise<ExamStanding> {
  const chosen = question.options.filter(({ text }) => texts.includes(text.en));
  const answers = [{ taskId, option: chosen.map(({ id }) => id).join(), answeredAt: Date.now() }];
  return saveAnswers(student, examId, { sittingId: standing.sittingId ?? "", answers });
}

/**
 * Saves an attempt at a mission. {@link replayAll} understands the commands `fix`, `half` (one of
 * two goals), `diagnose`, `misdiagnose`, `crash`, and `quote <line>` (the right cause with a line
 * that is not recognized).
 */
export async function play(
  student: Scope,
  examId: string,
  task: Pick<PaperTask, "id"> | undefined,
  lines: readonly string[],
  changes: Partial<SavedRun<Recording>> = {},
): Promise<void> {
  const key = { examId, taskId: task?.id ?? "" };
  const { seed } = await startTask(student, key);
  const run = runOf(seed, lines, { key: `run-${seed}`, playedAt: Date.now(), ...changes });
  await saveTaskRun(student, key, run, () => submitRecording(student, run.recording));
}

function resultOfLines(lines: readonly string[]): MissionResult {
  const isComplete = lines.includes("fix");
  const goals = [isComplete || lines.includes("half"), isComplete];
  const named = lines.findLast((line) => line.endsWith("diagnose"));
  const quoted = lines.findLast((line) => line.startsWith("quote "))?.slice("quote ".length);
  return {
    goals: goals.map((isReached) => ({ points: 1, isReached })),
    reviewPoints: 0,
    isComplete,
    diagnosis: named
      ? { verdict: named === "diagnose" ? "shown" : "wrong", cause: named }
      : quoted
        ? { verdict: "unsupported", cause: "selector", line: quoted }
        : { verdict: "missing" },
  };
}

/** Grades every waiting recording of an exam's task by the commands that {@link play} lists. */
export async function replayAll(db: Database): Promise<void> {
  const run = { draw: { assignment: { item: { startsWith: examItem("") } } } };
  const waiting = await db.submission.findMany({
    where: {
      grade: null,
      OR: [{ missionRuns: { some: run } }, { finalReplays: { some: { run } } }],
    },
    select: { id: true },
  });
  for (const { id } of waiting) {
    const job = await claimSubmission(db, "test/1/a/0", 3_600_000, new Date(), Infinity, { id });
    if (!job) continue;
    const { inputs } = JSON.parse(job.files[recordingFile]!) as Recording;
    const lines = inputs.flatMap((input) => (input.type === "run" ? input.lines : []));
    const result = resultOfLines(lines);
    const verdict = result.isComplete ? "passed" : "failed";
    const test = { id: "replay", group: "replay", hidden: false, virtualMs: 0, realMs: 0 };
    const report = lines.includes("crash")
      ? reportOf(job, { verdict: "error", stop: { code: "infrastructure" } })
      : reportOf(job, { verdict, tests: [{ ...test, logs: [], status: verdict, result }] });
    await recordGrade(db, gradeKey, job, report);
  }
}
