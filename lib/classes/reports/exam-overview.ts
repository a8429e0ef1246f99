/**
 * The staff's view of an exam: its settings, who is sitting it, and each task's results. A sitting
 * is one student's attempt at the exam, regular or make-up. An exam has an assignment for each
 * section that takes it, or one for the whole class, and that assignment sets its time.
 */
import type { SittingPhase, SolutionPolicy, TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import type { Text } from "@/lib/contract/text";
import type { ExamKind } from "@/lib/db/exam-kinds";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import type { AcceptedLine } from "../model/accepted-lines";
import {
  type ClassRow,
  type Member,
  requireStaff,
  requireStudent,
  type Scope,
} from "../model/access";
import {
  type Assignment,
  assignmentsOfExam,
  getAssignment,
  type ExamAssignment,
  loadAssignments,
} from "../model/assignments";
import { type Exam, requireExam, startedByStudents, type Task } from "../model/exam";
import { computeExamClock, phaseOf } from "../model/exam-clock";
import { hasPaper, mayHaveRuns } from "../model/kinds";
import { roomCodeOf } from "../model/room-code";
import { type ExamWork, loadExamWork } from "../scoring/exam-work";
import { columnOf, loadGradebookAt, loadListedStudents } from "../scoring/gradebook";
import { loadRuns } from "../scoring/mission-runs";
import type { Result } from "../scoring/result";
import { isClosed, releaseSolutionsIfDue } from "../secrecy/exam-solutions";
import { studentsWithout } from "./gaps";

export interface ExamRow {
  readonly student: Member;
  readonly assignment: ExamAssignment;
  readonly result: Result;
  readonly phase: SittingPhase;
  /** Their clock is running, but their page has stopped contacting the server. */
  readonly isOffline: boolean;
  readonly isHandedIn: boolean;
  /** The id of the sitting that counts. */
  readonly sittingId?: string | undefined;
  readonly startedAt?: number | undefined;
  readonly endsAt?: number | undefined;
  /** When their page last contacted the server. */
  readonly seenAt?: number | undefined;
  readonly extraMinutes: number;
  readonly makeUp?:
    | {
        readonly opensAt: number;
        readonly closesAt: number;
        readonly hasStarted: boolean;
        readonly roomCode: string | undefined;
      }
    | undefined;
  /** The task results of the sitting that counts, in order. Empty until the student starts. */
  readonly tasks: TaskResult[];
  /** The sum over the tasks so far. `result` has no score until the exam closes. */
  readonly score: number;
  /**
   * The score with which an instructor has overridden the whole exam, as it was entered. In
   * `result`, it is capped at the exam's current maximum.
   */
  readonly override?: number | undefined;
  /**
   * The lines of output that the student quoted as evidence, but that the mission did not
   * recognize.
   */
  readonly unrecognized: ExamWork["unrecognized"];
}

export interface ExamOverview {
  readonly id: string;
  readonly kind: ExamKind;
  /** The title that the instructor gave it. An exam of a single mission has none. */
  readonly title: string;
  /** That title, or else the mission's. */
  readonly shownTitle: Text;
  readonly timeLimit: number;
  /** Null unless it is a problem set. */
  readonly tries: number | null;
  /** Students must enter a code, which the staff give out in the exam room, to start. */
  readonly needsRoomCode: boolean;
  readonly now: number;
  /** A student has started, so the tasks can no longer change. */
  readonly isLocked: boolean;
  readonly isClosed: boolean;
  readonly solutions: SolutionPolicy;
  readonly areSolutionsShown: boolean;
  /** Whether the solutions are or were shown. */
  readonly wereSolutionsOut: boolean;
  readonly tasks: Task[];
  /** The exam's time slots, one for each of its assignments. */
  readonly times: {
    readonly assignment: ExamAssignment;
    /**
     * The exam is open for longer than its time limit, so each student's clock starts when they do.
     */
    readonly hasOwnClock: boolean;
    readonly roomCode: string | undefined;
  }[];
  readonly rows: ExamRow[];
  /** The students for whom this exam is not scheduled, because only some sections take it. */
  readonly leftOut: Member[];
  /** The unrecognized lines that an instructor has accepted as evidence. */
  readonly acceptedLines: readonly AcceptedLine[];
}

/** A student counts as offline if their page has not contacted the server for this long. */
const offlineAfterMs = 30_000;

function describeProgress(
  exam: Exam,
  { clock, sitting, makeUp, tasks, unrecognized }: ExamWork,
  now: number,
): Omit<ExamRow, "student" | "assignment" | "result"> {
  const phase = phaseOf(clock, now);
  const seenAt = sitting?.seenAt?.getTime();
  return {
    phase,
    isOffline: exam.tries === null && phase === "running" && now - (seenAt ?? 0) > offlineAfterMs,
    isHandedIn: Boolean(sitting?.handedInAt),
    sittingId: sitting?.id,
    startedAt: sitting?.startedAt?.getTime(),
    endsAt: clock.endsAt,
    seenAt,
    extraMinutes: clock.extraMinutes,
    makeUp: makeUp && {
      opensAt: Number(makeUp.opensAt),
      closesAt: Number(makeUp.closesAt),
      hasStarted: makeUp.startedAt !== null,
      roomCode: roomCodeOf(exam, makeUp.id),
    },
    tasks,
    score: scoreOfTasks(tasks),
    unrecognized,
  };
}

/** The overrides of the whole exam, by member id and assignment id. An excuse has no score. */
async function loadOverrides(
  { db }: Scope,
  examId: string,
): Promise<Map<string, number | undefined>> {
  const adjustments = await db.adjustment.findMany({
    where: { assignment: { examId }, undoneAt: null },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  return new Map(
    adjustments.map(({ memberId, assignmentId, hundredths }) => [
      `${memberId} ${assignmentId}`,
      hundredths === null ? undefined : hundredths / 100,
    ]),
  );
}

/**
 * @param columns the assignments that share this exam's place (`item`) in the gradebook. They may
 * include a different exam that another section takes instead
 */
async function loadStudentRows(
  scope: Scope,
  classRow: ClassRow,
  exam: Exam,
  columns: readonly Assignment[],
  listed: readonly Member[],
  now: number,
): Promise<Pick<ExamOverview, "rows" | "leftOut">> {
  const overrides = await loadOverrides(scope, exam.id);
  const rows: ExamRow[] = [];
  const leftOut: Member[] = [];
  // Students are loaded 250 at a time, to limit the memory that a large class takes.
  for (const students of splitIntoBatches(listed, 250)) {
    const runs = columns.some(mayHaveRuns) ? await loadRuns(scope, students) : undefined;
    const findWork = await loadExamWork(scope, classRow, columns, students, runs);
    const gradebook = await loadGradebookAt(scope, classRow, columns, students, now, findWork);
    leftOut.push(...studentsWithout(gradebook, columns[0]?.item ?? ""));
    for (const assignment of assignmentsOfExam(columns, exam.id)) {
      for (const { student, result } of columnOf(gradebook, assignment.id)) {
        const progress = describeProgress(exam, findWork(student.id, assignment, now), now);
        const override = overrides.get(`${student.id} ${assignment.id}`);
        rows.push({ student, assignment, result, ...progress, override });
      }
    }
  }
  rows.sort((a, b) => columns.indexOf(a.assignment) - columns.indexOf(b.assignment));
  return { rows, leftOut };
}

/** One student's row of the overview. */
export async function getExamRow(
  scope: Scope,
  { assignmentId, memberId }: { assignmentId: string; memberId: string },
): Promise<ExamRow> {
  const classRow = await requireStaff(scope);
  const { student } = await requireStudent(scope, { id: memberId });
  const assignment = await getAssignment(scope, assignmentId);
  if (!hasPaper(assignment)) throw new Problem("not-found");

  const exam = await requireExam(scope.db, classRow.id, assignment.exam);
  const { rows } = await loadStudentRows(
    scope,
    classRow,
    exam,
    [assignment],
    [student],
    Date.now(),
  );
  if (!rows[0]) throw new Problem("not-found");
  return rows[0];
}

/**
 * Loads the overview. If it is time to release the solutions, this also stores that release. The
 * page tells the staff that the release is final, so a later change of dates must not undo it.
 */
export async function getExamOverview(scope: Scope, examId: string): Promise<ExamOverview> {
  const { db, classId } = scope;
  const classRow = await requireStaff(scope);
  // An archived class is shown as it was at the time of archiving.
  const now = classRow.archivedAt?.getTime() ?? Date.now();
  const exam = await requireExam(db, classId, examId);
  const classAssignments = await loadAssignments(scope, classId);
  const assignments = assignmentsOfExam(classAssignments, examId);
  const [firstAssignment] = assignments;
  const columns = classAssignments.filter(({ item }) => item === firstAssignment?.item);
  const listed = await loadListedStudents(scope, classId);
  const { rows, leftOut } = await loadStudentRows(scope, classRow, exam, columns, listed, now);
  const showsSolutions = await releaseSolutionsIfDue(db, exam, Date.now());
  return {
    id: exam.id,
    kind: exam.kind,
    title: exam.title,
    shownTitle: firstAssignment?.title ?? { en: exam.title, zh: exam.title },
    timeLimit: firstAssignment?.timeLimit ?? 0,
    tries: exam.tries,
    needsRoomCode: exam.roomSecret !== null,
    now,
    isLocked: (await db.examSitting.count({ where: startedByStudents(examId) })) > 0,
    isClosed: await isClosed(db, examId, now),
    solutions: exam.solutions,
    areSolutionsShown: showsSolutions,
    wereSolutionsOut: showsSolutions || exam.wereSolutionsOut === true,
    tasks: exam.tasks,
    times: assignments.map((assignment) => ({
      assignment,
      hasOwnClock: computeExamClock(assignment, undefined).hasOwnClock,
      roomCode: roomCodeOf(exam, assignment.id),
    })),
    rows,
    leftOut,
    acceptedLines: exam.acceptedLines,
  };
}

/**
 * Returns the code that the staff show in the exam room, and that students enter to start.
 * @param assignmentId the section's assignment. It can be omitted if the exam has only one
 */
export async function getRoomCode(scope: Scope, examId: string, assignmentId?: string) {
  const { id: classId } = await requireStaff(scope);
  const exam = await requireExam(scope.db, classId, examId);
  const [assignment, ...otherAssignments] = await scope.db.assignment.findMany({
    where: { examId, id: assignmentId },
  });
  if (!assignment || otherAssignments.length > 0) throw new Problem("not-found");
  return { title: exam.title, section: assignment.section, code: roomCodeOf(exam, assignment.id) };
}
