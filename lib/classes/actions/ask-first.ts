/** Stops an edit that has side effects, so that its form can list them and ask. */
import { resolveLateRule } from "@/lib/contract/late-rule";
import * as messages from "@/lib/i18n/messages/class-skips";
import { Problem } from "@/lib/i18n/problem";
import { createNamer } from "../basics/namesakes";
import { dayMs } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import { type Gradebook, workOf } from "../scoring/gradebook";
import { describeChanges, listAffectedScores, refuseSideEffects } from "../scoring/side-effects";
import { loadSolutionViews } from "./solution-views";

type AssignedWork = ReturnType<typeof workOf>[number];

const dueAtOf = ({ result }: AssignedWork): number => result.dueAt ?? Infinity;

/** The time up to which the work earns any points. */
function closingOf(work: AssignedWork): number {
  const { lateDays, latePenalty } = work.assignment;
  const rule = resolveLateRule({ lateDays: lateDays ?? Infinity, latePenalty });
  return dueAtOf(work) + rule.lateDays * dayMs;
}

/** The students to whom the edit gives more time for work whose solution they have seen. */
async function listReopenedFor(
  site: ClassSite,
  before: Gradebook,
  after: Gradebook,
): Promise<Member[]> {
  const hasSeenSolution = await loadSolutionViews(site, before);
  const rows = new Map(after.rows.map((row) => [row.student.id, row]));
  const reopened = before.rows.filter((row) => {
    const edited = workOf(after, rows.get(row.student.id));
    return workOf(before, row).some((was) => {
      const now = edited.find(({ assignment }) => assignment.id === was.assignment.id);
      if (!now || now.result.basis === "override" || now.result.basis === "excused") return false;
      const hasMoreTime = dueAtOf(now) > dueAtOf(was) || closingOf(now) > closingOf(was);
      return hasMoreTime && hasSeenSolution(was.assignment, row.student, closingOf(now));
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

  const names = students.map(createNamer(before.rows.map(({ student }) => student)));
  const text = { en: messages.en.reopened(names), zh: messages.zh.reopened(names) };
  throw new Problem(
    "scores-would-change",
    describeChanges(listAffectedScores(before, after)),
    text,
  );
}
