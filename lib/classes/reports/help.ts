/** Finds the students who need help, and the tests that stop them. */
import { group, median } from "d3-array";
import type { Assignment } from "../model/assignments";
import { isLabWork, isMission } from "../model/kinds";
import { columnOf, type Gradebook, workOf } from "../scoring/gradebook";
import { fulfills } from "../scoring/result";
import type { Attempt } from "../scoring/summary";
import type { LabWork } from "./lab-work";

/** Students who are stuck, most recently active first, and once for each lab. */
export function stuckStudents(book: Gradebook) {
  const all = book.assignments.flatMap((assignment) =>
    columnOf(book, assignment.id).flatMap(({ result: { stuck, blocker, attemptId }, ...rest }) =>
      stuck && blocker && !rest.student.leftAt ? { ...rest, assignment, blocker, attemptId } : [],
    ),
  );
  const once = new Map(all.map((each) => [each.attemptId, each]));
  return [...once.values()].sort((a, b) => (b.lastSeen ?? 0) - (a.lastSeen ?? 0));
}

/** Students with overdue labs. Those with the most labs that they never submitted come first. */
export function overdueStudents(book: Gradebook) {
  return book.rows
    .flatMap((row) => {
      const overdue = workOf(book, row).filter(
        ({ assignment, result }) =>
          (isLabWork(assignment) || isMission(assignment)) &&
          !assignment.leftOut &&
          result.basis === "overdue",
      );
      if (overdue.length === 0 || row.student.leftAt) return [];
      const missing = overdue.filter(({ result }) => result.attempts === 0);
      return {
        student: row.student,
        lastSeen: row.lastSeen,
        missing: missing.map(({ assignment }) => assignment),
        unfinished: overdue.length - missing.length,
      };
    })
    .sort((a, b) => b.missing.length - a.missing.length || b.unfinished - a.unfinished);
}

/** The attempts before the assignment was done. Experiments after a pass are not trouble. */
export function beforePass(
  attempts: readonly Attempt[],
  assignment: Assignment,
): readonly Attempt[] {
  const pass = attempts.findIndex((attempt) => fulfills(attempt, assignment));
  return pass < 0 ? attempts : attempts.slice(0, pass);
}

/** Which test stops how many students, and for how long: until their next attempt gets past it. */
export function blockingTests({ students, assignment, now }: LabWork) {
  const stops = students.flatMap(({ attempts, result }) => {
    const spent = new Map<string, number>();
    for (const [index, { blocker, at }] of beforePass(attempts, assignment).entries())
      if (blocker)
        spent.set(blocker, (spent.get(blocker) ?? 0) + (attempts[index + 1]?.at ?? now) - at);
    return [...spent].map(([test, ms]) => ({ test, ms, still: result.blocker?.test === test }));
  });
  return [...group(stops, ({ test }) => test)]
    .map(([test, list]) => ({
      test,
      now: list.filter(({ still }) => still).length,
      ever: list.length,
      medianMs: median(list, ({ ms }) => ms) ?? 0,
    }))
    .sort((a, b) => b.now - a.now || b.ever - a.ever);
}
