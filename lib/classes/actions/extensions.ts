/** Gives students later due dates for homework. The history names only those whose date has moved. */
import { group, groups } from "d3-array";
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-skips";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { createNamer, type Namer } from "../basics/namesakes";
import { addDays, parseLocalTime } from "../basics/time";
import { addEntries, nameAssignment, type NewEntry, reasonSchema } from "../history/entries";
import {
  listedStudents,
  type Member,
  requireEditable,
  requireStudent,
  type Scope,
} from "../model/access";
import { type Assignment, getAssignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { isExam } from "../model/kinds";
import type { WithSkipped } from "../model/skipped";
import { loadAnswerViews } from "./answer-views";

const id = z.string().max(200);
const ids = z.array(id).default([]);

export const extendSchema = reasonSchema.extend({ assignmentId: id, memberId: id, due: id });

const changeSchema = z.discriminatedUnion("mode", [
  z.object({ mode: z.literal("days"), days: z.coerce.number().int().min(1).max(365) }),
  z.object({ mode: z.literal("until"), due: z.string().max(40) }),
  z.object({ mode: z.literal("remove") }),
]);
type Change = z.infer<typeof changeSchema>;

export const extendManySchema = z.intersection(
  reasonSchema.extend({ assignmentIds: ids, memberIds: ids }),
  changeSchema,
);

/** One student's new due date in one assignment. Null removes their extension. */
interface Move {
  readonly memberId: string;
  readonly assignment: Assignment;
  readonly until: Date | null;
}

/** A student whose date in a chosen piece of work stays as it is. */
interface Skip {
  readonly student: Member;
  readonly title: Text;
  readonly reason: keyof typeof messages.en.reasons;
}

/** Gives one student a later due date; an empty `due` takes it back. */
export async function extend(
  scope: Scope,
  { assignmentId, memberId, due, reason }: z.infer<typeof extendSchema>,
): Promise<void> {
  const { timeZone } = await requireEditable(scope);
  const assignment = await getAssignment(scope, assignmentId);
  const { student } = await requireStudent(scope, { id: memberId });
  if (!appliesTo(assignment, student)) throw new Problem("not-found");

  const change: Change = due === "" ? { mode: "remove" } : { mode: "until", due };
  const until = requireLaterDate(change, assignment, timeZone);
  const stored = await scope.db.extension.findFirst({ where: { assignmentId, memberId } });
  if (stored?.dueAt.getTime() === until?.getTime()) return;
  const comesAfterAnswers = await loadAnswerViews(scope, [assignment]);
  if (until && comesAfterAnswers(assignment, student, until.getTime()))
    throw new Problem("extension-after-answers");
  const entry = { ...describeChange(change, "extend"), reason };
  await storeMoves(scope, [{ memberId, assignment, until }], entry);
}

/**
 * Extends each chosen assignment for each chosen student, or names the student as skipped. Days
 * count from the assignment's own due date, and a student who already has more time keeps it. Exams
 * are skipped, because an extension would reopen an exam for days. The caller has locked the class.
 */
export async function extendMany(
  scope: Scope,
  input: z.infer<typeof extendManySchema>,
): Promise<WithSkipped & { skippedExams: string[] }> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const { db } = scope;
  const all = await loadAssignments(scope, classId);
  const named = requireChosen(all, input.assignmentIds);
  const chosen = named.filter((each) => !isExam(each));
  const skippedExams = named.filter(isExam).map(({ id }) => id);
  if (chosen.length === 0 && skippedExams.length > 0) throw new Problem("exam-not-extended");
  const listed = await db.classMember.findMany({ where: { classId, ...listedStudents } });
  const students = requireChosen(listed, input.memberIds);
  for (const assignment of chosen) requireLaterDate(input, assignment, timeZone);
  if (chosen.length === 0) throw new Problem("nothing-chosen");
  if (students.length === 0) throw new Problem("nobody-chosen");

  const stored = await db.extension.findMany({ where: { assignment: { classId } } });
  const extensions = new Map(
    stored.map(({ assignmentId, memberId, dueAt }) => [`${assignmentId} ${memberId}`, dueAt]),
  );
  const comesAfterAnswers = await loadAnswerViews(scope, all);
  const moves: Move[] = [];
  const skips: Skip[] = [];
  for (const [item, ticked] of group(chosen, (each) => each.item)) {
    const ofItem = all.filter((each) => each.item === item && !isExam(each));
    const dates = new Map(ofItem.map((each) => [each, findNewDate(input, each, timeZone)]));
    const title = ticked.length === 1 ? nameAssignment(ticked[0]!) : ticked[0]!.title;
    for (const student of students) {
      const assignment = findOwnAssignment(ofItem, ticked, student);
      if (!assignment) {
        skips.push({ student, title, reason: "unassigned" });
        continue;
      }
      const until = dates.get(assignment) ?? null;
      const extension = extensions.get(`${assignment.id} ${student.id}`);
      const isTooLate = until !== null && comesAfterAnswers(assignment, student, until.getTime());
      const reason = isTooLate
        ? "hasSeenAnswers"
        : findSkipReason(input, assignment, extension, until);
      if (reason) skips.push({ student, title, reason });
      else moves.push({ memberId: student.id, assignment, until });
    }
  }

  await storeMoves(scope, moves, { ...describeChange(input, "extend-many"), reason: input.reason });
  return { skipped: describeSkips(skips, createNamer(listed)), skippedExams };
}

/**
 * A student who has changed sections may have kept their former section's assignment. Ticking that
 * of their present section means them too.
 */
function findOwnAssignment(
  ofItem: readonly Assignment[],
  ticked: readonly Assignment[],
  student: Member,
): Assignment | undefined {
  const own = ofItem.find((each) => appliesTo(each, student));
  const { section } = student;
  return ticked.some((each) => each === own || appliesTo(each, { section })) ? own : undefined;
}

function findSkipReason(
  { mode }: Change,
  { dueAt }: Assignment,
  extension: Date | undefined,
  until: Date | null,
): Skip["reason"] | undefined {
  if (mode === "remove") return extension ? undefined : "hasNone";
  const current = Math.max(dueAt ?? Infinity, extension?.getTime() ?? 0);
  return until && until.getTime() > current ? undefined : "hasTime";
}

/** Returns null if the change removes extensions, or the assignment has no due date. */
function findNewDate(change: Change, { dueAt }: Assignment, timeZone: string): Date | null {
  if (change.mode === "remove" || dueAt === null) return null;
  if (change.mode === "until") return parseLocalTime(change.due, timeZone);
  return new Date(addDays(dueAt, change.days, timeZone));
}

/** Like {@link findNewDate}, but throws if the change cannot extend the assignment. */
function requireLaterDate(change: Change, assignment: Assignment, timeZone: string): Date | null {
  if (change.mode === "remove") return null;
  const until = findNewDate(change, assignment, timeZone);
  if (!until || until.getTime() <= Number(assignment.dueAt)) throw new Problem("extension-early");
  return until;
}

function describeChange(change: Change, kind: "extend" | "extend-many"): NewEntry {
  switch (change.mode) {
    case "remove":
      return { kind: "unextend" };
    case "days":
      return { kind, values: [{ field: "days", after: String(change.days) }] };
    case "until":
      return { kind, values: [{ field: "due", after: change.due.replace("T", " ") }] };
  }
}

/** Stores the new dates, and gives each student an entry in the history that lists their own. */
function storeMoves(scope: Scope, moves: readonly Move[], entry: NewEntry): Promise<void> {
  const entries = groups(moves, ({ memberId }) => memberId).map(([memberId, own]) => ({
    ...entry,
    memberId,
    titles: own.map(({ assignment }) => nameAssignment(assignment)),
  }));
  return scope.db.$transaction(async (tx) => {
    for (const [assignmentId, ofAssignment] of group(moves, ({ assignment }) => assignment.id)) {
      for (const batch of splitIntoBatches(ofAssignment, 250))
        await replaceExtensions(tx, assignmentId, batch);
    }
    await addEntries(tx, scope, entries);
  });
}

async function replaceExtensions(
  tx: Queryable,
  assignmentId: string,
  moves: readonly Move[],
): Promise<void> {
  const memberIds = moves.map(({ memberId }) => memberId);
  await tx.extension.deleteMany({ where: { assignmentId, memberId: { in: memberIds } } });
  const data = moves.flatMap(({ memberId, until }) =>
    until ? { assignmentId, memberId, dueAt: until } : [],
  );
  await tx.extension.createMany({ data });
}

function describeSkips(skips: readonly Skip[], nameOf: Namer): Text[] {
  return groups(skips, ({ title, reason }) => `${reason} ${title.en}`).map(([, alike]) => {
    const { title, reason } = alike[0]!;
    const names = alike.map(({ student }) => nameOf(student));
    const describe = (locale: Locale): string =>
      messages[locale].extension(title[locale], messages[locale].reasons[reason], names);
    return { en: describe("en"), zh: describe("zh") };
  });
}

/** Returns the chosen rows. Throws `not-found` if one of the ids is unknown. */
function requireChosen<Row extends { id: string }>(
  rows: readonly Row[],
  chosen: readonly string[],
): Row[] {
  const wanted = new Set(chosen);
  const found = rows.filter(({ id }) => wanted.has(id));
  if (found.length < wanted.size) throw new Problem("not-found");
  return found;
}
