/** Finds the students who need help, and the tests that block them. */
import { group, median, sum } from "d3-array";
import type { Member } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { isLabWork, isMission } from "../model/kinds";
import { findFirstFailure } from "../scoring/failures";
import { columnOf, type Gradebook, workOf } from "../scoring/gradebook";
import { fulfills, type Result } from "../scoring/result";
import type { Attempt, Blocker } from "../scoring/summary";
import type { LabWork } from "./lab-work";

export interface BlockedStudent {
  readonly student: Member;
  readonly assignment: Assignment;
  readonly blocker: Blocker;
  readonly isStuck: boolean;
  /** The student's latest attempt at the lab. */
  readonly attemptId: string;
}

/** The test that blocks a student now. Every count of blocked students uses this. */
export function findBlocker(student: Member, result: Result): Blocker | undefined {
  return result.isBlocked && !student.leftAt ? result.blocker : undefined;
}

/** Has a row for each student and assignment. Those who have been blocked longest come first. */
export function listBlockedStudents(book: Gradebook): BlockedStudent[] {
  const blocked = book.rows.flatMap((row) =>
    workOf(book, row).flatMap(({ assignment, result }) => {
      const { student } = row;
      const blocker = findBlocker(student, result);
      const { attemptId = "", stuck: isStuck } = result;
      return blocker ? { student, assignment, blocker, isStuck, attemptId } : [];
    }),
  );
  return blocked.sort((a, b) => a.blocker.since - b.blocker.since);
}

export interface OverdueStudent {
  readonly student: Member;
  readonly lastSeen: number | null;
  /** The overdue assignments for which the student has submitted nothing. */
  readonly missing: readonly Assignment[];
  /** The number of overdue assignments that the student has submitted, but not passed. */
  readonly unfinished: number;
}

/** Attempts belong to a whole lab. They count for a part if they have code for its stages. */
function hasSubmitted(assignment: Assignment, { attempts, stageCount, blocker }: Result): boolean {
  const isPart =
    assignment.kind === "stage" || (assignment.kind === "lab" && assignment.selectedStages);
  if (!isPart) return attempts > 0;
  return blocker !== undefined || (stageCount?.passed ?? 0) > 0;
}

/**
 * Lists the students with overdue labs or missions. Those with the most missing work come first.
 */
export function listOverdueStudents(book: Gradebook): OverdueStudent[] {
  const students = book.rows.flatMap((row) => {
    const overdue = workOf(book, row).filter(({ assignment, result }) => {
      const isLabOrMission = isLabWork(assignment) || isMission(assignment);
      return isLabOrMission && !assignment.leftOut && result.basis === "overdue";
    });
    if (overdue.length === 0 || row.student.leftAt) return [];
    const missing = overdue.filter(({ assignment, result }) => !hasSubmitted(assignment, result));
    return {
      student: row.student,
      lastSeen: row.lastSeen,
      missing: missing.map(({ assignment }) => assignment),
      unfinished: overdue.length - missing.length,
    };
  });
  return students.sort(
    (a, b) => b.missing.length - a.missing.length || b.unfinished - a.unfinished,
  );
}

export interface LabTrouble {
  /** The assignments of the same work: one for the class, or one for each section. */
  readonly assignments: readonly Assignment[];
  /** The number of students whom one of its tests blocks now. */
  readonly blocked: number;
  /** The number of attempts by all students. */
  readonly attempts: number;
}

/** Lists the assigned work in labs, starting with the work that blocks the most students now. */
export function rankLabsByTrouble(book: Gradebook): LabTrouble[] {
  const byItem = group(book.assignments.filter(isLabWork), ({ item }) => item);
  const labs = [...byItem.values()].map((assignments) => {
    const cells = assignments.flatMap(({ id }) => columnOf(book, id));
    const present = cells.filter(({ student }) => !student.leftAt);
    const blocked = cells.filter(({ student, result }) => findBlocker(student, result)).length;
    return { assignments, blocked, attempts: sum(present, ({ result }) => result.attempts) };
  });
  return labs.sort((a, b) => b.blocked - a.blocked || b.attempts - a.attempts);
}

/**
 * A student who experiments after finishing an assignment needs no help, so those attempts are left
 * out.
 */
export function listAttemptsBeforePass(
  attempts: readonly Attempt[],
  assignment: Assignment,
): readonly Attempt[] {
  const passIndex = attempts.findIndex((attempt) => fulfills(attempt, assignment));
  return passIndex < 0 ? attempts : attempts.slice(0, passIndex);
}

export interface BlockingTest {
  readonly test: string;
  /** The number of students whom it blocks now. */
  readonly now: number;
  /** The number of students whom it has blocked at any time. */
  readonly ever: number;
  /** The median of the times for which it has blocked each of them. */
  readonly medianMs: number;
}

/**
 * A test blocks a student from an attempt in which it is the first failure within the assigned
 * stages, until their next attempt. A stage that they have not begun blocks nobody.
 */
export function listBlockingTests({ students, now }: LabWork): BlockingTest[] {
  const blocks = students.flatMap(({ student, assignment, attempts, result }) => {
    const stages = listAssignedStages(assignment);
    const msByTest = new Map<string, number>();
    const beforePass = listAttemptsBeforePass(attempts, assignment);
    for (const [index, attempt] of beforePass.entries()) {
      const failure = findFirstFailure(attempt, stages);
      if (!failure?.isBegun) continue;
      const until = attempts[index + 1]?.at ?? now;
      msByTest.set(failure.test, (msByTest.get(failure.test) ?? 0) + until - attempt.at);
    }
    const blocker = findBlocker(student, result);
    // After a re-grade, a test can block a student whose attempt had passed.
    if (blocker && !msByTest.has(blocker.test)) msByTest.set(blocker.test, now - blocker.since);
    return [...msByTest].map(([test, ms]) => ({ test, ms, isCurrent: test === blocker?.test }));
  });
  const tests = [...group(blocks, ({ test }) => test)].map(([test, ofTest]) => ({
    test,
    now: ofTest.filter(({ isCurrent }) => isCurrent).length,
    ever: ofTest.length,
    medianMs: median(ofTest, ({ ms }) => ms) ?? 0,
  }));
  return tests.sort((a, b) => b.now - a.now || b.ever - a.ever);
}
