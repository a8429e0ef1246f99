/**
 * Creates and edits an exam.
 *
 * An exam is a list of tasks. Each task has a pool of entries (missions or questions), from which
 * each student gets one. Each section that takes the exam has an assignment with its own times. A
 * sitting is one student's try at the exam, and a make-up is an additional sitting. A room code is
 * a code that students must enter to start. A problem set is saved here too.
 */
import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import {
  defaultSolutionPolicy,
  examLimits,
  solutionPolicies,
  taskKinds,
} from "@/lib/contract/exam";
import { hasEnoughEntries } from "@/lib/contract/exam-pools";
import { resolveLateRule } from "@/lib/contract/late-rule";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { reasonSchema } from "../history/entries";
import { addExamEntry, type ExamValues, formatTimes, pairValues } from "../history/exam-entries";
import { requireEditable, requireStaff, type Scope } from "../model/access";
import { listMissingEntries } from "../model/available-entries";
import type { Item } from "../model/catalog";
import { type Exam, requireExam, startedByStudents } from "../model/exam";
import type { QuestionSource } from "../model/exam-content";
import { lessonItem, parseItem } from "../model/item";
import { newRoomSecret } from "../model/room-code";
import { listSecretQuestions } from "../secrecy/secret-questions";
import { refuse } from "../work/problem-set-tries";
import { type EarlierKeys, listTickedKeys, loadEarlierKeys, toCorrectedRows } from "./earlier-keys";
import {
  checkSections,
  planSections,
  type SharedTerms,
  storeSections,
  windowSchema,
} from "./exam-sections";
import { problemSetSchema } from "./problem-set-terms";

const id = z.string().max(200);
/** A form sends "true" or "false". */
const flag = z.union([z.boolean(), z.stringbool()]);

const taskSchema = z.object({
  kind: z.enum(taskKinds),
  /** The number of entries that each student gets. Each becomes a task with these points. */
  count: z.coerce.number().int().min(1).max(examLimits.tasks).default(1),
  points: z.coerce.number().int().min(1).max(examLimits.taskPoints),
  pool: z
    .array(id)
    .max(examLimits.pool)
    .transform((ids) => [...new Set(ids)]),
});

export const examSchema = reasonSchema.extend({
  /** Missing for a new exam. */
  examId: id.optional(),
  title: z.string().overwrite(visibleText),
  /** An exam needs it. */
  timeLimit: z.coerce.number().int().min(1).max(1440).optional(),
  /** Makes it a problem set, which has no time limit and no room code. */
  problemSet: problemSetSchema.optional(),
  needsRoomCode: flag.default(false),
  /** Only for a new exam. `setSolutionPolicy` changes it later. */
  solutions: z.enum(solutionPolicies).optional(),
  times: z.array(windowSchema.extend({ section: id.overwrite(visibleText).default("") })).max(200),
  tasks: z.array(taskSchema).max(examLimits.tasks),
});
export type ExamInput = z.infer<typeof examSchema>;

/**
 * Lists the missions and questions that a pool can have. A fixed question's title is its prompt. A
 * generator without a title gets that of its lesson.
 */
export async function listTaskSources(
  scope: Scope,
): Promise<{ missions: Item[]; generators: (QuestionSource & { title: Text })[] }> {
  await requireStaff(scope);
  const { items } = scope.catalog;
  const generators = (await scope.examContent?.generators()) ?? [];
  return {
    missions: [...items.values()].filter(({ id }) => parseItem(id).kind === "mission"),
    generators: generators.flatMap((each) => {
      const lesson = items.get(lessonItem(each.lesson));
      return lesson ? { ...each, title: each.prompt ?? each.title ?? lesson.title } : [];
    }),
  };
}

type TaskInput = Omit<ExamInput["tasks"][number], "count">;

/**
 * "Ask 10 of these 13" is stored as ten tasks with the same pool. If a problem set asks all of a
 * pool, each question gets its own task, so that it has one number for everybody and can be dropped.
 */
function expandPools({ tasks, problemSet }: ExamInput): TaskInput[] {
  return tasks.flatMap(({ count, ...task }) =>
    problemSet && count === task.pool.length
      ? task.pool.map((entry) => ({ ...task, pool: [entry] }))
      : Array.from({ length: count }, () => task),
  );
}

async function checkPools({ examContent }: Scope, input: ExamInput): Promise<void> {
  const { tasks, problemSet } = input;
  if (problemSet && tasks.some(({ kind }) => kind !== "question"))
    throw refuse("exam-tasks-invalid", "onlyQuestions");
  if (tasks.length === 0 || tasks.some(({ pool }) => pool.length === 0))
    throw new Problem("exam-tasks-invalid");
  const missing = await listMissingEntries(examContent, tasks);
  if (missing.length > 0) throw new Problem("exam-tasks-invalid");
  if (!hasEnoughEntries(expandPools(input))) throw new Problem("exam-too-few-questions");
}

/** Sorts each pool, so that two tasks compare as equal if only the order of their pools differs. */
const normalizeTasks = (tasks: readonly TaskInput[]) =>
  tasks.map(({ kind, points, pool }) => ({ kind, points, pool: pool.toSorted() }));

function resolveSharedTerms({ timeLimit, problemSet }: ExamInput): SharedTerms {
  if (problemSet) return { timeLimit: null, ...resolveLateRule(problemSet) };
  if (timeLimit === undefined) throw new Problem("bad-request");
  return { timeLimit, lateDays: null, latePenalty: 100 };
}

/** Room codes are derived from a secret. An exam that has one keeps it, so its codes stay valid. */
function chooseRoomSecret(needsRoomCode: boolean, before: Exam | undefined): string | null {
  if (!needsRoomCode) return null;
  return before?.roomSecret ?? newRoomSecret();
}

/** Creates an exam or changes it. Its tasks are fixed once a student has started. */
export async function saveExam(scope: Scope, input: ExamInput): Promise<{ id: string }> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const { db } = scope;
  const { title, problemSet, reason } = input;
  const kind = problemSet ? "problem-set" : "exam";
  const terms = resolveSharedTerms(input);
  const tasks = expandPools(input);
  if (title === "" || title.length > examLimits.title) throw new Problem("exam-title-invalid");
  if (tasks.length > examLimits.tasks) throw new Problem("exam-too-many-tasks");
  checkSections(input.times);
  const before = input.examId ? await requireExam(db, classId, input.examId) : undefined;
  const hasNewTasks =
    !before || !isDeepStrictEqual(normalizeTasks(before.tasks), normalizeTasks(tasks));
  if (hasNewTasks) await checkPools(scope, input);
  // An exam of a single mission is edited as an assignment, and no exam changes its kind.
  if (before && before.kind !== kind) throw new Problem("not-found");

  const stored = before ? await db.assignment.findMany({ where: { examId: before.id } }) : [];
  const sections = planSections(input.times, terms, stored, timeZone);

  const roomSecret = chooseRoomSecret(input.needsRoomCode && !problemSet, before);
  const secretIds = await listSecretQuestions(scope.examContent, tasks, before?.secretQuestions);
  const solutions = input.solutions ?? (problemSet ? "after-close" : defaultSolutionPolicy);
  const tries = problemSet?.tries ?? null;
  const earlierKeys = await loadEarlierKeys(scope, hasNewTasks ? tasks : []);
  const keys = new Map([...earlierKeys, ...listTickedKeys(before?.tasks ?? [])]);
  return db.$transaction(async (tx) => {
    const data = { title, roomSecret, tries, secretQuestions: JSON.stringify(secretIds) };
    // The update also locks the exam.
    const { id: examId } = before
      ? await tx.exam.update({ where: { id: before.id }, data })
      : await tx.exam.create({ data: { ...data, classId, solutions } });
    if (hasNewTasks) await replaceTasks(tx, examId, tasks, keys);
    const category = stored[0]?.category;
    await storeSections(tx, { classId, examId, category }, terms, sections);

    const settings = describeSettings(tries, terms, sections, timeZone);
    const earlier = before && describeSettings(before.tries, stored[0] ?? terms, stored, timeZone);
    await addExamEntry(tx, scope, {
      examId,
      reason,
      kind: `${before ? "edit" : "create"}-${kind}`,
      values: earlier ? pairValues(earlier, settings) : settings,
    });
    return { id: examId };
  });
}

/** The settings as the history shows them. */
function describeSettings(
  tries: number | null,
  { timeLimit, lateDays, latePenalty }: SharedTerms,
  sections: Parameters<typeof formatTimes>[0],
  timeZone: string,
): ExamValues {
  const times = formatTimes(sections, timeZone);
  if (tries === null) return { minutes: String(timeLimit), times };
  return {
    times,
    tries: String(tries),
    lateDays: String(lateDays),
    latePenalty: String(latePenalty),
  };
}

async function replaceTasks(
  tx: Queryable,
  examId: string,
  tasks: readonly TaskInput[],
  keys: EarlierKeys,
): Promise<void> {
  const started = await tx.examSitting.count({ where: startedByStudents(examId) });
  if (started > 0) throw new Problem("exam-started");
  // Staff can try out an exam. Their sittings refer to the old tasks, so they are deleted too.
  await tx.examSitting.deleteMany({
    where: { assignment: { examId }, member: { role: { not: "student" } } },
  });
  await tx.examTask.deleteMany({ where: { examId } });
  const data = toCorrectedRows(tasks, keys).map((row) => ({ ...row, examId }));
  await tx.examTask.createMany({ data });
}
