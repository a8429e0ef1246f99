/**
 * Handles a student's requests in an exam: starting it, answering its questions, and handing it in.
 * A sitting is one student's try at an exam, and its paper is the tasks that were drawn for them. A
 * make-up is an additional sitting, and a trial is a sitting in which a staff member tests the
 * exam.
 */
import * as z from "zod";
import { countHere } from "@/lib/auth/rate-limit";
import { examLimits, type ExamStanding, type ExamPaper, type PaperTask } from "@/lib/contract/exam";
import { withoutTitle } from "@/lib/contract/exam-tasks";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue, minuteMs } from "../basics/time";
import { requireActive, requireStillActive, type Scope } from "../model/access";
import { lockExam, pointsOfTasks, requireExam } from "../model/exam";
import { isMakeUp, phaseOf } from "../model/exam-clock";
import { readQuestion } from "../model/json-columns";
import { withImages } from "../model/question-images";
import { checkRoomCode, roomCodeOf } from "../model/room-code";
import { checkAnswer, loadAnswers, storeAnswer } from "./answers";
import { prepareDraws, storeDraws, withTickedKeys } from "./exam-draws";
import { type OwnExam, releaseResultsIfDue, requireOwnExam } from "./own-exam";
import { loadProblemSetStanding, refuse } from "./problem-set-tries";

const id = z.string().max(200);

export const startSchema = z.object({ roomCode: z.string().max(200).default("") });

export const answersSchema = z.object({
  sittingId: id,
  answers: z
    .array(z.object({ taskId: id, option: id, answeredAt: z.number().min(0).max(Date.UTC(9000)) }))
    .max(examLimits.tasks)
    .default([]),
  /** An answer of a problem set to mark now. */
  check: z.object({ taskId: id, option: id }).optional(),
  handIn: z.boolean().optional(),
});

const saveLimit = { name: "exam-answers", attempts: 240, windowMs: minuteMs };

/**
 * The exam page polls every few seconds. To save writes, the time at which the student was last
 * seen is stored at most this often.
 */
const presenceEveryMs = 10_000;

async function recordPresence({ db }: Scope, { exam, sitting, clock }: OwnExam, now: number) {
  if (!sitting || exam.kind === "problem-set" || phaseOf(clock, now) !== "running") return;
  const seenAt = sitting.seenAt?.getTime() ?? 0;
  if (now - seenAt < presenceEveryMs) return;
  await db.examSitting.updateMany({ where: { id: sitting.id }, data: { seenAt: new Date(now) } });
}

function kindOfSitting({ isTrial, sitting }: OwnExam): ExamStanding["kind"] {
  if (isTrial) return "trial";
  return isMakeUp(sitting) ? "make-up" : "regular";
}

/**
 * For an exam that consists of one mission, this returns the ids under which the browser keeps the
 * student's unsent work. It returns undefined for other exams, for make-ups and for trials.
 */
function describeSingleMission(ownExam: OwnExam): ExamStanding["singleMission"] {
  const { me, isTrial, exam, assignment, sitting } = ownExam;
  const isRegular = !isTrial && sitting?.round === 0;
  const [task] = exam.tasks;
  if (exam.kind !== "mission-exam" || !isRegular || !task) return undefined;
  return { taskId: task.id, owner: `${me.id}/${assignment.id}` };
}

async function loadStanding(
  scope: Scope,
  ownExam: OwnExam,
  hasReview: boolean,
  now: number,
): Promise<ExamStanding> {
  const { isTrial, exam, sitting, clock } = ownExam;
  const sittingId = sitting?.startedAt ? sitting.id : undefined;
  return {
    now,
    title: ownExam.assignment.title[scope.viewer.locale],
    phase: phaseOf(clock, now),
    sittingId,
    kind: kindOfSitting(ownExam),
    opensAt: clock.opensAt,
    closesAt: clock.closesAt,
    minutes: clock.minutes,
    hasOwnClock: isTrial || clock.hasOwnClock,
    needsRoomCode: !isTrial && exam.roomSecret !== null,
    endsAt: clock.endsAt,
    isHandedIn: Boolean(sitting?.handedInAt),
    taskCount: exam.tasks.filter(({ isDropped }) => !isDropped).length,
    hasMissions: exam.tasks.some(({ kind, isDropped }) => kind === "mission" && !isDropped),
    points: pointsOfTasks(exam.tasks),
    answers: sittingId ? await loadAnswers(scope.db, sittingId) : {},
    hasReview,
    reviewPolicy: exam.solutions,
    problemSet: await loadProblemSetStanding(scope.db, ownExam, now),
    singleMission: describeSingleMission(ownExam),
  };
}

/**
 * Answers the exam page's regular request for the viewer's status. It also records that the student
 * is online, and releases the solutions if they are due.
 */
export async function getExamStanding(
  scope: Scope,
  examId: string,
  now = Date.now(),
): Promise<ExamStanding> {
  return reportStanding(scope, await requireOwnExam(scope, examId, now), now);
}

async function reportStanding(scope: Scope, ownExam: OwnExam, now: number): Promise<ExamStanding> {
  await recordPresence(scope, ownExam, now);
  const hasReview = await releaseResultsIfDue(scope, ownExam, now);
  return loadStanding(scope, ownExam, hasReview, now);
}

/** Starts a sitting that is ready, and draws its tasks. */
export async function beginSitting(
  scope: Scope,
  ownExam: OwnExam,
  roomCode: string,
  now: number,
): Promise<void> {
  const { db, classId } = scope;
  const { me, isTrial, exam, key, sitting, clock } = ownExam;
  // The room code, which a student enters to start, is derived from this id. Only a make-up has a
  // `sitting` before it starts, so a make-up gets its own code, and other students get their
  // section's.
  const roomId = sitting?.id ?? key.assignmentId;
  const expected = isTrial ? undefined : roomCodeOf(exam, roomId);
  if (expected) await checkRoomCode(db, scope.viewer.id, expected, roomCode, now);
  const rank = await db.classMember.count({
    where: { classId, role: "student", section: me.section, id: { lt: me.id } },
  });
  const earlier = await db.draw.findMany({
    where: key,
    select: { source: true, causes: true, parameters: true },
  });
  // `turn` decides which entry of each task's pool is drawn. For a trial it comes from the clock,
  // so that staff see other tasks each time.
  const turn = isTrial ? Math.floor(now / 1000) : rank;
  const prepared = await prepareDraws(scope.examContent, exam, turn, earlier);
  const started = { startedAt: new Date(now), seenAt: new Date(now) };
  const window = isTrial ? { opensAt: new Date(now), closesAt: new Date(clock.closesAt) } : {};
  await db.$transaction(async (tx) => {
    await lockExam(tx, exam.id);
    const round = sitting?.round ?? 0;
    const row = await tx.examSitting.findFirst({ where: { ...key, round } });
    // Another tab has started it.
    if (row?.startedAt) return;
    // An instructor may have replaced the tasks, or corrected a key, while the paper was prepared.
    const { tasks } = await requireExam(tx, classId, exam.id);
    const hasSameTasks = exam.tasks.every((task, index) => task.id === tasks[index]?.id);
    // A regular sitting has no row yet, so then both ids are undefined.
    const isSameSitting = row?.id === sitting?.id;
    if (!isSameSitting || !hasSameTasks) throw new Problem("exam-changed");
    const stored = row
      ? await tx.examSitting.update({ where: { id: row.id }, data: started })
      : await tx.examSitting.create({ data: { ...key, round, ...window, ...started } });
    await storeDraws(tx, { ...key, sittingId: stored.id }, withTickedKeys(prepared, tasks));
  });
}

async function loadPaper(scope: Scope, ownExam: OwnExam, now: number): Promise<ExamPaper> {
  const draws = await scope.db.draw.findMany({
    where: { sittingId: ownExam.sitting?.id ?? "" },
    select: { taskId: true, source: true, question: true },
  });
  const drawsByTask = new Map(draws.map((draw) => [draw.taskId, draw]));
  const tasks: PaperTask[] = [];
  for (const [index, { id: taskId, points, isDropped }] of ownExam.exam.tasks.entries()) {
    const draw = drawsByTask.get(taskId);
    if (!draw || isDropped) continue;
    const task = { id: taskId, number: index + 1, points };
    if (draw.question !== null) {
      const question = await withImages(scope, draw.source, readQuestion(draw.question));
      tasks.push({ ...task, kind: "question", question });
      continue;
    }
    const mission = await scope.examContent?.mission(draw.source);
    if (!mission) continue;
    const isNamed = ownExam.exam.kind === "mission-exam";
    const shown = isNamed ? mission : withoutTitle(mission, task.number);
    tasks.push({ ...task, kind: "mission", mission: shown });
  }
  // A paper is loaded only while its clock runs, when there are no results yet.
  const hasReview = false;
  return { standing: await loadStanding(scope, ownExam, hasReview, now), tasks };
}

const refusals = { waiting: "exam-not-open", missed: "exam-missed", ended: "exam-over" } as const;

function refuseInPhase({ exam }: OwnExam, phase: keyof typeof refusals): Problem {
  if (exam.kind !== "problem-set") return new Problem(refusals[phase]);
  return refuse(refusals[phase], phase === "waiting" ? "waiting" : "closed");
}

/** Starts the viewer's sitting, or continues it. Only the start needs the room code. */
export async function startExam(
  scope: Scope,
  examId: string,
  { roomCode }: z.infer<typeof startSchema>,
  now = Date.now(),
): Promise<ExamPaper> {
  const ownExam = await requireOwnExam(scope, examId, now);
  requireActive(ownExam.me.class);
  const phase = phaseOf(ownExam.clock, now);
  if (phase === "running") return loadPaper(scope, ownExam, now);
  if (phase !== "ready") throw refuseInPhase(ownExam, phase);
  await beginSitting(scope, ownExam, roomCode, now);
  return loadPaper(scope, await requireOwnExam(scope, examId, now), now);
}

/**
 * Stores the student's choices, and ends the sitting if they hand in. Sending the same again
 * changes nothing.
 */
export async function saveAnswers(
  scope: Scope,
  examId: string,
  { sittingId, answers, check, handIn }: z.infer<typeof answersSchema>,
  now = Date.now(),
): Promise<ExamStanding> {
  const ownExam = await requireOwnExam(scope, examId, now);
  requireActive(ownExam.me.class);
  countHere(saveLimit, scope.viewer.id, now);
  if (ownExam.sitting?.id !== sittingId || !ownExam.sitting.startedAt)
    throw refuseInPhase(ownExam, "ended");
  // An answer that was given too late throws, and ends the loop. The oldest answers are stored
  // first, so that all those given in time are saved before that.
  for (const answer of answers.toSorted((a, b) => a.answeredAt - b.answeredAt))
    await storeAnswer(scope.db, ownExam, answer, now);
  if (check) await checkAnswer(scope.db, ownExam, check, now);
  await requireStillActive(scope);
  if (!handIn || !canHandIn(ownExam, now)) return reportStanding(scope, ownExam, now);

  await scope.db.examSitting.updateMany({
    where: { id: sittingId, handedInAt: ownExam.sitting.handedInAt },
    data: { handedInAt: new Date(now) },
  });
  return getExamStanding(scope, examId, now);
}

/** A problem set is handed in by its due date. Only late answers and a trial need the button. */
function canHandIn({ isTrial, clock }: OwnExam, now: number): boolean {
  if (phaseOf(clock, now) !== "running") return false;
  return isTrial || clock.onTimeDueAt === undefined || isPastDue(now, clock.onTimeDueAt);
}

/** Deletes the trial sitting of an instructor or assistant, so that they can sit the exam again. */
export async function discardTrial(scope: Scope, examId: string): Promise<ExamStanding> {
  const { me, isTrial, key } = await requireOwnExam(scope, examId, Date.now());
  if (!isTrial) throw new Problem("forbidden");
  requireActive(me.class);
  await scope.db.examSitting.deleteMany({ where: key });
  return getExamStanding(scope, examId);
}
