/** Fixtures for the tests of a class's history. */
import { onTestFinished, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { listChanges, listScoreChanges } from "@/lib/classes/history/list";
import { requireMember, type Scope } from "@/lib/classes/model/access";
import { attempt, enroll, newClass } from "@/lib/classes/testing";
import type { Database } from "@/lib/db";

/** A class in which Ada and Bob have 15 of a lab's 30 points. */
export async function createClass(db: Database) {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const teacher = await newClass(db);
  const ada = await enroll(teacher);
  const bob = await enroll(teacher);
  const homework = { item: "lab:queue", points: 30, partialCredit: true };
  const { id: assignmentId } = await actions.assign(teacher, homework);
  for (const student of [ada, bob]) await attempt(student, "2020-02-01", { "two.a": "" });
  return { db, teacher, ada, bob, assignmentId };
}

/** A student's view of the history, oldest first. */
export async function readRecord(student: Scope): Promise<string[]> {
  const only = { memberId: (await requireMember(student)).id };
  const entries = await listChanges(student, only);
  const scores = await listScoreChanges(student, only);
  return entries.toReversed().map(({ id, kind, reason }) => {
    const own = scores.filter(({ changeId }) => changeId === id);
    return [kind, ...own.map(({ before, after }) => `${before}>${after}`), reason].join(" ").trim();
  });
}
