/**
 * An instructor says who the students are that joined with the class's code, and can undo a match.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import { index } from "d3-array";
import * as z from "zod";
import { newId } from "@/lib/db/sql";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { emailKeyOf, indexPeople, numberKeyOf } from "../basics/person";
import { addEntries, checkReason, newestFirst, reasonSchema } from "../history/entries";
import { recordScores } from "../history/record";
import { answerOwners, mergeBatchSize, mergeEntries } from "../members/merge-entries";
import { splitEntry } from "../members/split-entry";
import {
  confirmedStudents,
  isOccupied,
  type Member,
  requireEditable,
  requireInstructor,
  type Scope,
} from "../model/access";
import { columnsFor, entriesThatAre } from "../model/entry-status";
import { loadMemberColumns, personColumns } from "../model/member-pages";
import { removeMember, requireEntry } from "./members";

/** The most students that one request decides about. */
export const maxDecisions = 1_000;

const id = z.string().max(200);

export const confirmSchema = reasonSchema.extend({
  decisions: z
    .array(
      z.object({
        memberId: id,
        /** The free roster entry that is the student's, or the one that they made. Null removes the student. */
        entryId: id.nullable(),
        /** Needed only if both entries have sat one exam. The other one's answers do not count. */
        answersOf: z.enum(answerOwners).optional(),
      }),
    )
    .max(maxDecisions),
});
type ConfirmInput = z.infer<typeof confirmSchema>;
export type Decision = ConfirmInput["decisions"][number];

const studentsToMatch = (classId: string) => ({
  classId,
  role: "student",
  ...entriesThatAre.listedOrWaiting,
});

const columnsToMatch = {
  ...personColumns,
  userId: true,
  joinedAt: true,
  isUnconfirmed: true,
  isWaiting: true,
} as const;

export type StudentToMatch = Pick<Member, keyof typeof columnsToMatch>;

/** The class's students, and those who wait to be admitted. */
export async function listStudentsToMatch(scope: Scope): Promise<StudentToMatch[]> {
  await requireInstructor(scope);
  return loadMemberColumns(scope.db, studentsToMatch(scope.classId), columnsToMatch);
}

/** What is known about the account of a roster entry, apart from what it typed to join. */
export interface Holder {
  readonly account: { readonly name: string; readonly email: string } | null;
  readonly wasRemoved: boolean;
}

export async function loadHolders(
  scope: Scope,
  memberIds: readonly string[],
): Promise<Map<string, Holder>> {
  const { id: classId } = await requireInstructor(scope);
  const holders = new Map<string, Holder>();
  for (const batch of splitIntoBatches(memberIds, 500)) {
    const members = await scope.db.classMember.findMany({
      where: { classId, id: { in: batch } },
      select: {
        id: true,
        user: { select: { name: true, email: true } },
        classChanges: { where: { kind: "remove-member" }, select: { id: true } },
      },
    });
    for (const each of members)
      holders.set(each.id, { account: each.user, wasRemoved: each.classChanges.length > 0 });
  }
  return holders;
}

/** Those of the same students that these decisions name. */
async function loadNamedEntries(
  { db, classId }: Scope,
  decisions: readonly Decision[],
): Promise<Member[]> {
  const ids = new Set(
    decisions.flatMap(({ memberId, entryId }) => [memberId, entryId ?? memberId]),
  );
  const members: Member[] = [];
  for (const batch of splitIntoBatches([...ids], 500)) {
    const where = { ...studentsToMatch(classId), id: { in: batch } };
    members.push(...(await db.classMember.findMany({ where, omit: { ltiScores: true } })));
  }
  return members;
}

const isMatch = ({ memberId, entryId }: Decision): boolean =>
  entryId !== null && entryId !== memberId;

/** Returns each decision's student. Throws if one of the decisions cannot be made. */
async function checkDecisions(scope: Scope, decisions: readonly Decision[]): Promise<Member[]> {
  const byId = index(await loadNamedEntries(scope, decisions), (student) => student.id);
  const used = new Set<string>();
  function use(entryId: string, fits: (member: Member) => boolean): Member {
    const member = byId.get(entryId);
    if (!member || !fits(member)) throw new Problem("match-outdated", { reason: member?.name });
    if (used.has(entryId)) throw new Problem("match-twice", { reason: member.name });
    used.add(entryId);
    return member;
  }

  const decided = decisions.map((decision) => {
    if (!isMatch(decision)) return use(decision.memberId, (member) => member.isUnconfirmed);
    const entry = use(decision.entryId!, () => true);
    if (entry.userId !== null) throw new Problem("match-taken", { reason: entry.name });
    return use(decision.memberId, isOccupied);
  });

  const added = decided.filter((student, at) => decisions[at]!.entryId === student.id);
  if (added.length > 0) await refuseDuplicates(scope, added);
  return decided;
}

/** Imports find a student by address or ID, so two confirmed students must not share one. */
async function refuseDuplicates({ db, classId }: Scope, added: readonly Member[]): Promise<void> {
  const confirmed = await db.classMember.findMany({
    where: { ...studentsToMatch(classId), isUnconfirmed: false },
    select: { email: true, studentNumber: true },
  });
  const everybody = [...confirmed, ...added];
  const byEmail = indexPeople(everybody, emailKeyOf);
  const byNumber = indexPeople(everybody, numberKeyOf);
  const duplicate = added.find((each) => byEmail(each).length > 1 || byNumber(each).length > 1);
  if (duplicate) throw new Problem("member-exists", { reason: duplicate.name });
}

/**
 * Matches students with roster entries, confirms them as they are, or removes them. If it is
 * interrupted between two batches, the remaining students are still unconfirmed.
 */
export async function confirmStudents(
  scope: Scope,
  { decisions, reason }: ConfirmInput,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  checkReason(reason);
  if (decisions.length === 0) throw new Problem("nobody-chosen");
  await checkDecisions(scope, decisions);

  for (const batch of splitIntoBatches(decisions, mergeBatchSize)) {
    const memberIds = batch.map(({ memberId }) => memberId);
    const mergedInto = new Map(batch.filter(isMatch).map((each) => [each.memberId, each.entryId!]));
    await recordScores(scope, { classId, memberIds, mergedInto }, async (inside) => {
      // Somebody may have taken an entry before the class was locked.
      const students = await checkDecisions(inside, batch);
      const { db, viewer } = inside;
      const origin = { classId, viewer, reason };
      const answersOf = new Map(batch.map((each) => [each.memberId, each.answersOf]));
      await mergeEntries(db, mergedInto, {
        ...origin,
        kind: "match",
        instructor: viewer,
        answersOf,
      });

      const confirmed = students.filter((each, at) => batch[at]!.entryId === each.id);
      await confirmAsTheyAre(inside, confirmed, reason);
      const removed = students.filter((_, at) => batch[at]!.entryId === null);
      for (const student of removed) await turnAway(inside, student, reason);
    });
    await yieldToRequests();
  }
}

async function confirmAsTheyAre(
  scope: Scope,
  students: readonly Member[],
  reason: string,
): Promise<void> {
  const { db } = scope;
  const where = { id: { in: students.map((student) => student.id) } };
  await db.classMember.updateMany({
    where: { ...where, joinedAt: null },
    data: { joinedAt: new Date() },
  });
  await db.classMember.updateMany({
    where: { ...where, ...entriesThatAre.waiting },
    data: columnsFor("joined"),
  });
  await db.classMember.updateMany({ where, data: { isUnconfirmed: false } });
  const kind = "confirm-student" as const;
  const entries = students.map((student) => ({ kind, reason, memberId: student.id }));
  await addEntries(db, scope, entries);
}

async function turnAway(scope: Scope, student: Member, reason: string): Promise<void> {
  const { db } = scope;
  const where = { id: student.id };
  if (!student.isWaiting) {
    await removeMember(scope, { memberId: student.id });
    await addEntries(db, scope, [{ kind: "remove-member", reason, memberId: student.id }]);
  } else if (student.joinedAt) {
    // The hidden entry has work from an earlier time in the class.
    await db.classMember.update({ where, data: { isWaiting: false } });
  } else {
    await db.classMember.delete({ where });
  }
}

export const undoMatchSchema = reasonSchema.extend({ memberId: id });

/** Takes a roster entry away from its account, which gets a new one of its own. */
export async function undoMatch(
  scope: Scope,
  { memberId, reason }: z.infer<typeof undoMatchSchema>,
): Promise<{ id: string }> {
  const classRow = await requireEditable(scope);
  const entry = await requireEntry(scope, memberId);
  if (entry.role !== "student") throw new Problem("not-found");
  checkReason(reason);

  const newEntryId = newId();
  const memberIds = [entry.id, newEntryId];
  const affected = { classId: classRow.id, memberIds, freedId: entry.id };
  await recordScores(scope, affected, async ({ db }) => {
    await splitEntry(db, classRow, entry.id, newEntryId);
    const kind = "undo-match" as const;
    const entries = memberIds.map((entryId) => ({ kind, reason, memberId: entryId }));
    await addEntries(db, scope, entries);
  });
  return { id: newEntryId };
}

/** The history's entries that an instructor can undo: the latest match of each student. */
export async function listUndoableMatches(scope: Scope): Promise<Set<string>> {
  await requireInstructor(scope);
  const member = { ...confirmedStudents, joinedAt: { not: null } };
  const changes = await scope.db.classChange.findMany({
    where: { classId: scope.classId, match: { isNot: null }, member },
    select: { id: true, memberId: true },
    orderBy: newestFirst,
  });
  const latest = new Map(changes.toReversed().map((change) => [change.memberId, change.id]));
  return new Set(latest.values());
}
