/**
 * An instructor's changes to an exam.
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
import { ofExamKind } from "@/lib/db/exam-kinds";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { sectionKey } from "../basics/sections";
import { minuteMs, parseEditedTime } from "../basics/time";
import { reasonSchema } from "../history/entries";
import { addExamEntry, type ExamValues, formatTimes, pairValues } from "../history/exam-entries";
import { requireEditable, requireInstructor, requireStaff, type Scope } from "../model/access";
import type { StoredAssignment } from "../model/assignment-rows";
import { appliesTo } from "../model/audience";
import { listMissingEntries } from "../model/available-entries";
import type { Item } from "../model/catalog";
import {
  type Exam,
  loadExams,
  lockExam,
  missionItems,
  pointsOfTasks,
  requireExam,
  startedByStudents,
  toTaskRows,
} from "../model/exam";
import type { QuestionSource } from "../model/exam-content";
import { rulesOf } from "../model/exam-rules";
import { examItem, lessonItem, parseItem, problemSetItem } from "../model/item";
import { newRoomSecret } from "../model/room-code";
import type { Terms } from "../model/terms";
import type { FormValues } from "../model/terms-form";
import { recordSolutionsOut } from "../secrecy/exam-solutions";
import { listSecretQuestions } from "../secrecy/secret-questions";
import { findSourceConflicts } from "../secrecy/source-conflicts";
import { refuse } from "../work/problem-set-tries";
import { shiftExtensions } from "./assignments";
import { parseDates, problemSetSchema } from "./problem-set-terms";

const id = z.string().max(200);
/** A form sends "true" or "false". */
const flag = z.union([z.boolean(), z.stringbool()]);

/**
 * Local times in the class's time zone. Without `closes`, the exam closes one time limit after
 * `opens`, so all students take it at the same time.
 */
export const windowSchema = z.object({
  opens: z.string().max(40),
  closes: z.string().max(40).default(""),
});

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
  /** Only for a new exam. {@link setSolutionPolicy} changes it later. */
  solutions: z.enum(solutionPolicies).optional(),
  times: z.array(windowSchema.extend({ section: id.overwrite(visibleText).default("") })).max(200),
  tasks: z.array(taskSchema).max(examLimits.tasks),
});
export type ExamInput = z.infer<typeof examSchema>;

export const examIdSchema = z.object({ examId: id });
export const decisionSchema = examIdSchema.extend(reasonSchema.shape);
export const solutionsSchema = decisionSchema.extend({
  solutions: z.enum(solutionPolicies),
});
export const dropTaskSchema = decisionSchema.extend({ taskId: id, dropped: flag });

/**
 * Reads the opening and closing time of a section or a make-up.
 * @param stored the times before the edit
 */
export function parseWindow(
  { opens, closes }: z.infer<typeof windowSchema>,
  timeLimit: number,
  timeZone: string,
  stored?: { readonly opensAt: Date | null; readonly dueAt: Date | null },
): { opensAt: Date; dueAt: Date } {
  const opensAt = parseEditedTime(opens, stored?.opensAt?.getTime(), timeZone);
  const earliest = new Date(opensAt.getTime() + timeLimit * minuteMs);
  const dueAt = closes ? parseEditedTime(closes, stored?.dueAt?.getTime(), timeZone) : earliest;
  if (dueAt < earliest) throw new Problem("exam-closes-early");
  return { opensAt, dueAt };
}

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

function checkSections(times: ExamInput["times"]): void {
  const keys = new Set(times.map(({ section }) => sectionKey(section)));
  const repeatsSection = keys.size < times.length;
  // An empty section is the whole class.
  const mixesClassAndSections = keys.has("") && keys.size > 1;
  if (keys.size === 0 || repeatsSection || mixesClassAndSections)
    throw new Problem("exam-sections-invalid");
}

/** The terms that all sections have in common. */
type SharedTerms = Pick<Terms, "timeLimit" | "lateDays" | "latePenalty">;

function resolveSharedTerms({ timeLimit, problemSet }: ExamInput): SharedTerms {
  if (problemSet) return { timeLimit: null, ...resolveLateRule(problemSet) };
  if (timeLimit === undefined) throw new Problem("bad-request");
  return { timeLimit, lateDays: null, latePenalty: 100 };
}

/** One section's times, with its stored assignment if it already has the exam. */
interface SectionPlan {
  readonly section: string;
  readonly opensAt: Date | null;
  readonly dueAt: Date;
  readonly row: StoredAssignment | undefined;
}

function planSections(
  times: ExamInput["times"],
  { timeLimit }: SharedTerms,
  stored: readonly StoredAssignment[],
  timeZone: string,
): SectionPlan[] {
  return times.map(({ section, ...window }) => {
    const row = stored.find((each) => sectionKey(each.section) === sectionKey(section));
    const dates =
      timeLimit === null
        ? parseDates(window, timeZone, row)
        : parseWindow(window, timeLimit, timeZone, row);
    return { section, row, ...dates };
  });
}

/**
 * Returns the warnings about the exam's missions. A mission can ask students to fix a lab's
 * reference solution, and this throws if they could not open that solution during the exam.
 */
async function checkMissions(
  scope: Scope,
  sections: readonly SectionPlan[],
  tasks: readonly TaskInput[],
  timeZone: string,
): Promise<readonly Text[]> {
  const planned = sections.flatMap(({ row, ...times }) =>
    missionItems(tasks).map((item) => ({ ...times, id: row?.id, item, isExam: true })),
  );
  const { warnings, refusal } = await findSourceConflicts(scope, planned, timeZone);
  if (refusal) throw refusal;
  return warnings;
}

/** Room codes are derived from a secret. An exam that has one keeps it, so its codes stay valid. */
function chooseRoomSecret(needsRoomCode: boolean, before: Exam | undefined): string | null {
  if (!needsRoomCode) return null;
  return before?.roomSecret ?? newRoomSecret();
}

/** Creates an exam or changes it. Its tasks are fixed once a student has started. */
export async function saveExam(
  scope: Scope,
  input: ExamInput,
): Promise<{ id: string; warnings: readonly Text[] }> {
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
  const warnings = await checkMissions(scope, sections, tasks, timeZone);

  const roomSecret = chooseRoomSecret(input.needsRoomCode && !problemSet, before);
  const secretIds = await listSecretQuestions(scope.examContent, tasks, before?.secretQuestions);
  const solutions = input.solutions ?? (problemSet ? "after-close" : defaultSolutionPolicy);
  const tries = problemSet?.tries ?? null;
  return db.$transaction(async (tx) => {
    const data = { title, roomSecret, tries, secretQuestions: JSON.stringify(secretIds) };
    // The update also locks the exam.
    const { id: examId } = before
      ? await tx.exam.update({ where: { id: before.id }, data })
      : await tx.exam.create({ data: { ...data, classId, solutions } });
    if (hasNewTasks) await replaceTasks(tx, examId, tasks);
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
    return { id: examId, warnings };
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

/** Gives each section its assignment of the exam, and deletes those of the other sections. */
async function storeSections(
  tx: Queryable,
  exam: { classId: string; examId: string; category: string | null | undefined },
  shared: SharedTerms,
  sections: readonly SectionPlan[],
): Promise<void> {
  const { classId, examId, category } = exam;
  // Extra time in an exam keeps its length. An extension of a problem set keeps its date.
  const isTimed = shared.timeLimit !== null;
  const keptIds = sections.flatMap(({ row }) => row?.id ?? []);
  const extraTimes = await removeSections(tx, { examId, id: { notIn: keptIds } });
  const { tasks } = await requireExam(tx, classId, examId);
  for (const { row, section, opensAt, dueAt } of sections) {
    const terms: FormValues = {
      ...shared,
      opensAt,
      dueAt,
      points: pointsOfTasks(tasks),
      partialCredit: false,
      withholdReference: false,
    };
    if (row) {
      await tx.assignment.update({ where: { id: row.id }, data: { ...terms, section } });
      if (isTimed) await shiftExtensions(tx, row.id, Number(dueAt) - Number(row.dueAt));
      continue;
    }
    const extensions = extraTimes
      .filter(({ member }) => appliesTo({ section }, member))
      .map(({ member, until, ms }) => ({
        memberId: member.id,
        dueAt: isTimed ? new Date(Number(dueAt) + ms) : until,
      }));
    const item = isTimed ? examItem(examId) : problemSetItem(examId);
    const data = { ...terms, classId, section, examId, item, category };
    await tx.assignment.create({ data: { ...data, extensions: { create: extensions } } });
  }
}

async function replaceTasks(
  tx: Queryable,
  examId: string,
  tasks: readonly TaskInput[],
): Promise<void> {
  const started = await tx.examSitting.count({ where: startedByStudents(examId) });
  if (started > 0) throw new Problem("exam-started");
  // Staff can try out an exam. Their sittings refer to the old tasks, so they are deleted too.
  await tx.examSitting.deleteMany({
    where: { assignment: { examId }, member: { role: { not: "student" } } },
  });
  await tx.examTask.deleteMany({ where: { examId } });
  await tx.examTask.createMany({ data: toTaskRows(tasks).map((row) => ({ ...row, examId })) });
}

/**
 * Deletes the exam's assignments for the sections that no longer take it. It throws if one of them
 * has a student's sitting, an override or an excuse. It returns the students' extra time in those
 * sections, so that the caller can give it to them again in a section that replaces theirs.
 */
async function removeSections(
  tx: Queryable,
  where: { examId: string; id: { notIn: string[] } },
): Promise<{ member: { id: string; section: string }; until: Date; ms: number }[]> {
  const hasSitting = { sittings: { some: { member: { role: "student" } } } };
  const hasDecision = { adjustments: { some: { undoneAt: null } } };
  const inUse = await tx.assignment.count({ where: { ...where, OR: [hasSitting, hasDecision] } });
  if (inUse > 0) throw new Problem("exam-started");
  const extensions = await tx.extension.findMany({
    where: { assignment: where },
    include: { member: true, assignment: true },
  });
  await tx.assignment.deleteMany({ where });
  // An extension that was left in a student's former section no longer applies.
  return extensions
    .filter(({ member, assignment }) => appliesTo(assignment, member))
    .map(({ member, assignment, dueAt }) => ({
      member,
      until: dueAt,
      ms: Number(dueAt) - Number(assignment.dueAt),
    }));
}

/** Takes a task out of every student's score and out of the maximum, or puts it back. */
export async function dropTask(
  scope: Scope,
  { examId, taskId, dropped, reason }: z.infer<typeof dropTaskSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  await requireExam(scope.db, classId, examId);
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const where = { id: taskId, examId };
    const { count } = await tx.examTask.updateMany({ where, data: { isDropped: dropped } });
    if (count === 0) throw new Problem("not-found");
    const { tasks } = await requireExam(tx, classId, examId);
    const points = pointsOfTasks(tasks);
    if (points === 0) throw new Problem("exam-last-task");
    await tx.assignment.updateMany({ where: { examId }, data: { points } });
    const values = { task: String(tasks.findIndex((task) => task.id === taskId) + 1) };
    await addExamEntry(tx, scope, {
      examId,
      reason,
      kind: dropped ? "drop-task" : "restore-task",
      values,
    });
  });
}

/**
 * Sets when students may see the exam's solutions. This also works in an archived class, because an
 * instructor may want to hide the solutions before a later term reuses the questions.
 */
export async function setSolutionPolicy(
  scope: Scope,
  { examId, solutions, reason }: z.infer<typeof solutionsSchema>,
): Promise<void> {
  const { id: classId } = await requireInstructor(scope);
  const exam = await requireExam(scope.db, classId, examId);
  await recordSolutionsOut(scope.db, exam);
  // Without `holdsAllLateWork`, as in exams from before release 1.1, late work waits for a review
  // only if it would raise the score. A student who sees it waiting learns that the answer is
  // right. So any policy that can keep the solutions hidden after the exam closes turns the flag
  // on.
  const data = solutions === "after-close" ? { solutions } : { solutions, holdsAllLateWork: true };
  await scope.db.$transaction(async (tx) => {
    await tx.exam.update({ where: { id: examId }, data });
    await addExamEntry(tx, scope, { examId, reason, kind: `solutions-${solutions}` });
  });
}

/** Replaces the codes of all sections and make-ups. Students who have started are not affected. */
export async function replaceRoomCode(
  scope: Scope,
  { examId }: z.infer<typeof examIdSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const { kind } = await requireExam(scope.db, classId, examId);
  // An exam of a single mission can be started through the API for assigned missions, whose
  // requests have no field for a room code. So such an exam cannot have one.
  if (kind !== "exam") throw new Problem("not-found");
  await scope.db.exam.update({ where: { id: examId }, data: { roomSecret: newRoomSecret() } });
}

/**
 * Copies a class's exams without their dropped tasks, with new room codes and hidden solutions.
 * A problem set's solutions appear after its new due date. Returns each copy's id by the original's.
 */
export async function copyExams(
  tx: Queryable,
  fromClassId: string,
  classId: string,
): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  for (const exam of await loadExams(tx, fromClassId)) {
    const tasks = exam.tasks.filter(({ isDropped }) => !isDropped);
    const copy = await tx.exam.create({
      data: {
        classId,
        title: exam.title,
        ...(exam.kind === "problem-set" ? { tries: exam.tries } : ofExamKind(exam.kind)),
        ...rulesOf(exam),
        solutions: exam.kind === "problem-set" ? "after-close" : "withheld",
        secretQuestions: JSON.stringify(exam.secretQuestions),
        roomSecret: exam.roomSecret === null ? null : newRoomSecret(),
        tasks: { create: toTaskRows(tasks) },
      },
    });
    ids.set(exam.id, copy.id);
  }
  return ids;
}
