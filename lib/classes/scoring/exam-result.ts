/** Turns a student's work in an exam into the gradebook's cell. */
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { isPastDue } from "../basics/time";
import type { ExamAssignment } from "../model/assignments";
import { phaseOf } from "../model/exam-clock";
import type { ExamWork } from "./exam-work";
import { missionWork } from "./mission-runs";
import { type ClassClock, type Result, resultOf, type Work } from "./result";
import { isInTime } from "./task-results";

/** The instructor's override or excuse, and when the student first opened a withheld solution. */
type Circumstances = Pick<Work, "adjustment" | "openedReferenceAt">;

/** In an exam of a single mission, the student sees the verdict at once. So a pass counts at once too. */
function singleMissionResult(
  assignment: ExamAssignment,
  { clock: { dueAt }, sitting, tasks, runs }: ExamWork,
  { adjustment, openedReferenceAt }: Circumstances,
  classClock: ClassClock,
): Result {
  const deadline = { dueAt, acceptedUntil: sitting?.acceptedUntil ?? null };
  // Late work that an instructor has accepted counts as if it had arrived at the due time.
  const accepted = runs.map((run) =>
    isPastDue(run.receivedAt, dueAt) && isInTime(run.receivedAt, deadline)
      ? { ...run, receivedAt: dueAt }
      : run,
  );
  const terms = { ...assignment, dueAt };
  const [task] = tasks;
  const isDecidedByStaff = task?.isSet === true || task?.correction !== undefined;
  const work = {
    ...missionWork(accepted, { dueAt, isExam: true }, classClock.now),
    adjustment: adjustment ?? (isDecidedByStaff ? scoreOfTasks(tasks) : undefined),
    openedReferenceAt,
  };
  return resultOf(terms, work, classClock);
}

/** The states of a task in which its score is not final. The first that applies is reported. */
const holds = ["verifying", "unverified", "offline"] as const;

const resultsByKind = { exam: resultOfTasks, "mission-exam": singleMissionResult };

/** The gradebook's cell for an exam. A make-up sets its dates at once, but its score only when it starts. */
export function examResult(
  assignment: ExamAssignment,
  work: ExamWork,
  circumstances: Circumstances,
  classClock: ClassClock,
): Result {
  const { makeUp } = work;
  const computeResult = resultsByKind[assignment.kind];
  const result = computeResult(assignment, work, circumstances, classClock);
  const { opensAt, closesAt } = (makeUp ?? work).clock;
  return {
    ...result,
    dueAt: closesAt,
    extended: closesAt !== assignment.dueAt,
    ...(makeUp && { makeUpOpensAt: opensAt }),
    ...(makeUp?.startedAt === null && { settled: circumstances.adjustment !== undefined }),
  };
}

/** Students see this result too, so it has no score until the exam has closed for their section and for them. */
function resultOfTasks(
  assignment: ExamAssignment,
  { clock, tasks }: ExamWork,
  { adjustment }: Circumstances,
  classClock: ClassClock,
): Result {
  const { now } = classClock;
  const unstarted = resultOf({ ...assignment, dueAt: clock.closesAt }, { adjustment }, classClock);
  if (clock.endsAt === undefined) return unstarted;

  const hasEnded = phaseOf(clock, now) === "ended";
  const isFinal = isPastDue(now, clock.closesAt) && isPastDue(now, assignment.dueAt);
  const waitsFor = holds.find((each) =>
    tasks.some((task) => !task.isDropped && task.state === each),
  );
  const earned = isFinal && waitsFor !== "verifying" ? scoreOfTasks(tasks) : 0;
  const started: Result = {
    ...unstarted,
    status: adjustment === "excused" ? "excused" : hasEnded ? "done" : "started",
    earned,
    attempts: 1,
    settled: hasEnded || unstarted.settled,
    doneAt: hasEnded ? clock.endsAt : undefined,
  };
  if (adjustment !== undefined) return started;
  if (isFinal && !waitsFor) return { ...started, basis: "work", counts: true, score: earned };
  const pending: Result = { ...started, basis: "pending", counts: false, score: earned };
  if (!isFinal) return pending;
  return {
    ...pending,
    hold: waitsFor,
    status: waitsFor === "verifying" ? "started" : "review",
  };
}
