/** Stops an edit that has side effects, so that its form can list them and ask. */
import * as messages from "@/lib/i18n/messages/class-skips";
import { Problem } from "@/lib/i18n/problem";
import { createNamer } from "../basics/namesakes";
import type { ClassSite, Member } from "../model/access";
import { type Gradebook, workOf } from "../scoring/gradebook";
import { listAffectedScores, refuseSideEffects } from "../scoring/side-effects";
import { loadSolutionViews } from "./solution-views";

const mostListed = 20;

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

/** Throws `scores-would-change` if the edit lowers a score, or reopens work whose solution is out. */
export async function refuseUnconfirmedEdit(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<void> {
  const students = await listReopenedFor(site, before, after);
  if (students.length === 0) return refuseSideEffects(before, after);

  const nameOf = createNamer(before.rows.map(({ student }) => student));
  const names = students.slice(0, mostListed).map(nameOf);
  const others = students.length - names.length;
  const text = { en: messages.en.reopened(names, others), zh: messages.zh.reopened(names, others) };
  const changes = listAffectedScores(before, after);
  // With a trend among the details, the form would show that in place of the text.
  const details = { count: changes.length, changes: changes.slice(0, mostListed) };
  throw new Problem("scores-would-change", details, text);
}
