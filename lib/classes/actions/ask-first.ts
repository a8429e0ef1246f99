/** Stops an edit that has side effects, so that its form can list them and ask. */
import type { Text } from "@/lib/contract/text";
import * as messages from "@/lib/i18n/messages/class-skips";
import { createNamer } from "../basics/namesakes";
import { isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import { isExam, labIdOf } from "../model/kinds";
import { type Gradebook, workOf } from "../scoring/gradebook";
import {
  askToConfirm,
  listAffectedScores,
  mostListed,
  refuseSideEffects,
} from "../scoring/side-effects";
import { loadAnswerViews } from "./answer-views";

type Work = ReturnType<typeof workOf>[number];

/** The students who have work for which `isReopened` is true, unless the staff has set its score. */
function listReopenedFor(
  before: Gradebook,
  after: Gradebook,
  isReopened: (was: Work, now: Work, student: Member) => boolean,
): Member[] {
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  const reopened = before.rows.filter((row) => {
    const edited = workOf(after, rows.get(row.student.id));
    return workOf(before, row).some((was) => {
      const now = edited.find(({ assignment }) => assignment.id === was.assignment.id);
      if (!now || now.result.basis === "override" || now.result.basis === "excused") return false;
      return isReopened(was, now, row.student);
    });
  });
  return reopened.map(({ student }) => student);
}

const hasMoreTime = (was: Work, now: Work): boolean =>
  (now.result.dueAt ?? Infinity) > (was.result.dueAt ?? Infinity);

/**
 * Whether a copy of a withheld solution, made after its due date, now earns more. It does not matter
 * whether a view was recorded, because a student can also read the solution while signed out.
 */
function creditsCopy(was: Work, now: Work, time: number): boolean {
  const { assignment, result } = was;
  if (!assignment.withholdReference || isExam(assignment) || !labIdOf(assignment)) return false;
  if (!isPastDue(result.doneAt ?? time, result.dueAt)) return false;
  if (now.assignment.latePenalty < assignment.latePenalty) return true;
  return hasMoreTime(was, now) && assignment.latePenalty > 0;
}

/** Whether the edit opens an exam again after a student has read its solutions. */
async function reopensReleasedExam(
  { db }: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<boolean> {
  const formerEnds = new Map(before.assignments.map(({ id, dueAt }) => [id, dueAt]));
  const reopened = after.assignments.filter(isExam).filter(({ id, dueAt }) => {
    const wasOpen = formerEnds.has(id) && !isPastDue(after.now, formerEnds.get(id) ?? null);
    return !wasOpen && !isPastDue(after.now, dueAt);
  });
  const assignment = { classId: after.class.id, item: { in: reopened.map(({ item }) => item) } };
  return (await db.examSitting.count({ where: { assignment, reviewedAt: { not: null } } })) > 0;
}

async function describeReopening(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<Text | undefined> {
  if (await reopensReleasedExam(site, before, after))
    return { en: messages.en.reopenedExam, zh: messages.zh.reopenedExam };

  const comesAfterAnswers = await loadAnswerViews(site, before.assignments);
  const nameOf = createNamer(before.rows.map(({ student }) => student));
  const studentsByMessage = {
    reopenedLab: listReopenedFor(before, after, (was, now) => creditsCopy(was, now, before.now)),
    reopenedSet: listReopenedFor(
      before,
      after,
      (was, now, student) =>
        hasMoreTime(was, now) && comesAfterAnswers(now.assignment, student, now.result.dueAt),
    ),
  };
  for (const message of ["reopenedLab", "reopenedSet"] as const) {
    const students = studentsByMessage[message];
    if (students.length === 0) continue;
    const names = students.slice(0, mostListed).map(nameOf);
    const others = students.length - names.length;
    return { en: messages.en[message](names, others), zh: messages.zh[message](names, others) };
  }
  return undefined;
}

/** Throws `scores-would-change` if the edit lowers a score, or reopens work whose solution is out. */
export async function refuseUnconfirmedEdit(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<void> {
  const warning = await describeReopening(site, before, after);
  if (warning) throw askToConfirm(listAffectedScores(before, after), warning);
  refuseSideEffects(before, after);
}
