/** The questions that wait for the staff, and the code that one was asked with. */
import { groups } from "d3-array";
import * as grading from "@/lib/i18n/messages/grading";
import { Problem } from "@/lib/i18n/problem";
import { unpackFiles } from "@/lib/progress/files";
import { requireMember, requireStudent, type Scope } from "../model/access";
import type { CatalogLab } from "../model/catalog";
import type { Gradebook } from "../scoring/gradebook";
import { listPassedStages } from "../scoring/passed-stages";
import type { Attempt } from "../scoring/summary";
import { loadAttempts } from "../scoring/visible-attempts";
import { type Conversation, groupIntoThreads, listComments, loadComments } from "./threads";

/**
 * The threads that wait for a reply. Those about the same failure form a group, and the group
 * that has waited longest comes first.
 * @param book the class's, which only its staff can load
 */
export async function listWaitingQuestions(
  scope: Scope,
  book: Gradebook,
): Promise<Conversation[][]> {
  const comments = await loadComments(scope, book.assignments, {});
  const waiting = groupIntoThreads(comments)
    .filter((thread) => thread.waiting.length > 0 && !thread.last.member.leftAt)
    .sort((a, b) => Number(a.waiting[0]!.createdAt) - Number(b.waiting[0]!.createdAt));
  const keyOf = ({ last: { id, request } }: Conversation): string =>
    request?.test ? JSON.stringify([request.lab, request.test, request.fingerprint]) : id;
  return groups(waiting, keyOf).map(([, alike]) => alike);
}

/** Those of these threads whose student has submitted code since, and whose latest such code passes the test. */
export async function listPassedSince(
  scope: Scope,
  book: Gradebook,
  threads: readonly Conversation[],
): Promise<Conversation[]> {
  const aboutTests = threads.filter(({ last }) => last.request?.test);
  const askers = new Set(aboutTests.map(({ last }) => last.memberId));
  const students = book.rows.flatMap(({ student }) => (askers.has(student.id) ? student : []));
  const attempts = await loadAttempts(scope, book.class, students);
  return aboutTests.filter(({ comments, last: { request, member } }) => {
    const lab = scope.catalog.labs.get(request!.lab);
    const latest = attempts.get(member.userId ?? "")?.findLast((each) => each.lab === lab?.id);
    const isLater = latest !== undefined && latest.at > comments[0]!.createdAt.getTime();
    return isLater && passesTest(latest, lab!, request!.test);
  });
}

function passesTest(attempt: Attempt, lab: CatalogLab, test: string): boolean {
  const stage = lab.groups.find(({ id }) => id === lab.tests.find((it) => it.id === test)?.group);
  if (!stage) return false;
  if (listPassedStages([stage], [attempt]).length > 0) return true;
  // A stage's symptoms list all of its failed tests, unless the run was stopped.
  const symptoms = attempt.failures.find((each) => each.stage === stage.id)?.symptoms;
  const isStopped = Object.values(symptoms ?? {}).some((digest) =>
    Object.hasOwn(grading.en.stop, digest),
  );
  return symptoms !== undefined && !isStopped && !(test in symptoms);
}

/** Loads a question from a lab, for its student or the staff. */
export async function getQuestion(scope: Scope, id: string) {
  await requireMember(scope);
  const row = await scope.db.helpRequest.findFirst({ where: { id, classId: scope.classId } });
  if (!row) throw new Problem("not-found");
  const { student } = await requireStudent(scope, { userId: row.userId });
  const comments = await listComments(scope, { memberId: student.id, requestId: id });
  if (comments.length === 0) throw new Problem("not-found");
  return { ...row, files: unpackFiles(row.files), student, comments };
}

export type Question = Awaited<ReturnType<typeof getQuestion>>;
