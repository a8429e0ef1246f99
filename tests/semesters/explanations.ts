/** Checks that the student's own work, a deadline or an entry explains each change of a score. */
import { expect } from "vitest";
import { dayMs, isPastDue } from "@/lib/classes/basics/time";
import { listChanges, listScoreChanges } from "@/lib/classes/history/list";
import type { Scope } from "@/lib/classes/model/access";
import { labIdOf } from "@/lib/classes/model/kinds";
import { type Gradebook, workOf } from "@/lib/classes/scoring/gradebook";
import { keyOf, type Student } from "./semester";

const ownWork = [
  "submit",
  "finish",
  "abandon",
  "sitExam",
  "sendExamLate",
  "handIn",
  "answerSet",
  "checkSet",
  "handInSet",
];

function listCells(book: Gradebook) {
  return book.rows.flatMap((row) =>
    workOf(book, row).map(({ assignment, result }) => {
      const { userId } = row.student;
      let score = `${result.score}/${result.maximum}`;
      const isEntered = result.basis === "override" || result.status === "marked";
      if (!result.counts) score = result.score > 0 || isEntered ? `(${score})` : "";
      if (result.basis === "excused") score = "excused";
      return {
        key: `${keyOf(row.student)} ${assignment.item}`,
        userId,
        memberId: row.student.id,
        score,
        assignment,
        result,
      };
    }),
  );
}

/** The recorded changes of scores, oldest first. */
export async function listRecorded(teacher: Scope) {
  const changeIds = (await listChanges(teacher)).map(({ id }) => id);
  const scores = await listScoreChanges(teacher, { changeIds });
  return scores.filter(({ item }) => item !== "total");
}

/** The cells with a student's own submission that has been queued or graded since `book`. */
async function listGradedCells({ db }: Scope, book: Gradebook): Promise<string[]> {
  const createdAt = { gte: new Date(book.now) };
  const run = { include: { draw: true } };
  const submissions = await db.submission.findMany({
    where: { OR: [{ createdAt }, { grade: { createdAt } }], regradeOf: { none: { copied: true } } },
    include: { missionRuns: run, finalReplays: { include: { run } } },
  });
  return submissions.flatMap(({ userId, lab, missionRuns, finalReplays }) => {
    const runs = [...missionRuns, ...finalReplays.map((replay) => replay.run)];
    const played = runs.map(({ draw }) => draw.assignmentId);
    const graded = book.assignments.filter(
      (each) => labIdOf(each) === lab || played.includes(each.id),
    );
    return graded.map(({ item }) => `${userId} ${item}`);
  });
}

interface Transition {
  readonly step: string;
  readonly student: Student;
  readonly before: Gradebook;
  readonly after: Gradebook;
  /** The ids of the changes that earlier steps recorded. This step's are added. */
  readonly seen: Set<string>;
}

/** Applies the step's entries to the earlier gradebook, which must then equal the later one. */
export async function expectScoresExplained(
  teacher: Scope,
  { step, student, before, after, seen }: Transition,
): Promise<void> {
  const recorded = (await listRecorded(teacher)).filter(({ id }) => !seen.has(id));
  if ([...ownWork, "wait"].includes(step)) expect(recorded).toEqual([]);
  const graded = step === "grade" ? await listGradedCells(teacher, before) : [];
  const was = listCells(before);
  const is = listCells(after);
  const replayed = new Map(was.map(({ key, score }) => [key, score]));
  // The student continues in a new roster entry, which had no scores.
  if (step === "undoMatch")
    for (const { key, userId } of was) if (userId === student.viewer.id) replayed.delete(key);
  for (const change of recorded) {
    seen.add(change.id);
    const row = after.rows.find((each) => each.student.id === change.memberId);
    if (!row) continue;
    const key = `${keyOf(row.student)} ${change.item}`;
    if (step === "grade") {
      const [entry] = await listChanges(teacher, { id: change.changeId });
      expect(entry?.kind, "an entry that grading added").toMatch(/^regrade/);
    }
    if (graded.includes(key)) continue;
    expect(change.before, `the entry's earlier score of ${key}`).toBe(replayed.get(key) ?? "");
    replayed.set(key, change.after);
  }

  const hasPassed = (at: number | null) => !isPastDue(before.now, at) && isPastDue(after.now, at);
  for (const { key, userId, memberId, assignment, result } of [...was, ...is]) {
    // A new account has no earlier scores, and a deleted one continues under another key.
    const isInBoth = [before, after].every(({ rows }) =>
      rows.some((row) => key.startsWith(`${keyOf(row.student)} `)),
    );
    if (!isInBoth) continue;
    if (ownWork.includes(step) && userId === student.viewer.id) continue;
    if (graded.includes(key)) continue;
    const earlier = was.find((each) => each.key === key)?.result ?? result;
    const extension =
      step === "wait" &&
      (await teacher.db.extension.findFirst({
        where: { assignmentId: assignment.id, memberId },
      }));
    const times = [
      assignment.opensAt,
      assignment.dueAt,
      earlier.dueAt,
      assignment.lateDays && Number(earlier.dueAt) + assignment.lateDays * dayMs,
      extension ? Number(extension.dueAt) : null,
    ];
    if (times.some(hasPassed)) continue;
    const score = is.find((each) => each.key === key)?.score ?? "";
    expect(score, `an unexplained score of ${key}`).toBe(replayed.get(key) ?? "");
  }
}
