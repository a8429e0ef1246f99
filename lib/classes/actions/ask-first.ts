/** Stops an edit that has side effects, so that its form can list them and ask. */
import type { Text } from "@/lib/contract/text";
import * as messages from "@/lib/i18n/messages/class-skips";
import { createNamer } from "../basics/namesakes";
import { isPastDue } from "../basics/time";
import type { ClassSite } from "../model/access";
import { isExam } from "../model/kinds";
import { type Gradebook, workOf } from "../scoring/gradebook";
import {
  askToConfirm,
  listAffectedScores,
  mostListed,
  refuseSideEffects,
} from "../scoring/side-effects";
import { loadAnswerViews } from "./answer-views";

/** Names the students who would get more time for a problem set whose answers they have seen. */
async function describeReopenedSet(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<Text | undefined> {
  const comesAfterAnswers = await loadAnswerViews(site, before.assignments);
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  const reopened = before.rows.filter((row) => {
    const edited = workOf(after, rows.get(row.student.id));
    return workOf(before, row).some((was) => {
      const now = edited.find(({ assignment }) => assignment.id === was.assignment.id)?.result;
      if (!now || now.basis === "override" || now.basis === "excused") return false;
      const hasMoreTime = (now.dueAt ?? Infinity) > (was.result.dueAt ?? Infinity);
      return hasMoreTime && comesAfterAnswers(was.assignment, row.student, now.dueAt);
    });
  });
  if (reopened.length === 0) return undefined;

  const nameOf = createNamer(before.rows.map(({ student }) => student));
  const names = reopened.slice(0, mostListed).map(({ student }) => nameOf(student));
  const others = reopened.length - names.length;
  return { en: messages.en.reopenedSet(names, others), zh: messages.zh.reopenedSet(names, others) };
}

/** Warns if the edit opens an exam again after a student has read its solutions. */
async function describeReopenedExam(
  { db }: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<Text | undefined> {
  const formerEnds = new Map(before.assignments.map(({ id, dueAt }) => [id, dueAt]));
  const reopened = after.assignments.filter(isExam).filter(({ id, dueAt }) => {
    const wasOpen = formerEnds.has(id) && !isPastDue(after.now, formerEnds.get(id) ?? null);
    return !wasOpen && !isPastDue(after.now, dueAt);
  });
  const assignment = { classId: after.class.id, item: { in: reopened.map(({ item }) => item) } };
  const readers = await db.examSitting.count({ where: { assignment, reviewedAt: { not: null } } });
  return readers > 0 ? { en: messages.en.reopenedExam, zh: messages.zh.reopenedExam } : undefined;
}

/** Throws `scores-would-change` if the edit lowers a score, or reopens a paper whose answers are out. */
export async function refuseUnconfirmedEdit(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<void> {
  const warning =
    (await describeReopenedExam(site, before, after)) ??
    (await describeReopenedSet(site, before, after));
  if (warning) throw askToConfirm(listAffectedScores(before, after), warning);
  refuseSideEffects(before, after);
}
