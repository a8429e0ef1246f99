/** Stops an edit that has side effects, so that its form can list them and ask. */
import type { Text } from "@/lib/contract/text";
import * as messages from "@/lib/i18n/messages/class-skips";
import { createNamer } from "../basics/namesakes";
import { isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import { isExam } from "../model/kinds";
import { type Gradebook, workOf } from "../scoring/gradebook";
import {
  askToConfirm,
  listAffectedScores,
  mostListed,
  refuseSideEffects,
} from "../scoring/side-effects";
import { loadSolutionViews } from "./solution-views";

/** The students to whom the edit gives more credit for work whose solution they have seen. */
async function listReopenedFor(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<Member[]> {
  const reopens = await loadSolutionViews(site, before);
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  const reopened = before.rows.filter((row) => {
    const edited = workOf(after, rows.get(row.student.id));
    return workOf(before, row).some((was) => {
      const now = edited.find(({ assignment }) => assignment.id === was.assignment.id);
      if (!now || now.result.basis === "override" || now.result.basis === "excused") return false;
      const { latePenalty } = now.assignment;
      return reopens(was.assignment, row.student, {
        dueAt: now.result.dueAt ?? Infinity,
        latePenalty,
      });
    });
  });
  return reopened.map(({ student }) => student);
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

  const students = await listReopenedFor(site, before, after);
  if (students.length === 0) return undefined;
  const nameOf = createNamer(before.rows.map(({ student }) => student));
  const names = students.slice(0, mostListed).map(nameOf);
  const others = students.length - names.length;
  return { en: messages.en.reopened(names, others), zh: messages.zh.reopened(names, others) };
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
