/**
 * Computes when a student may take an exam, and when their time ends. A sitting is one student's
 * attempt at an exam: the regular one, a make-up, or a trial by the staff.
 */
import type { SittingPhase } from "@/lib/contract/exam";
import { dayMs, dueMinuteMs, isPastDue, minuteMs } from "../basics/time";

type Time = Date | number | null;

/**
 * The times of an exam's assignment. A problem set has `lateDays` in place of a time limit, and may
 * have no opening time.
 */
interface ExamTiming {
  readonly kind: string;
  readonly opensAt: Time;
  readonly dueAt: Time;
  readonly timeLimit: number | null;
  readonly lateDays: number | null;
}

export interface SittingTimes {
  /** Set for a make-up or trial sitting, in place of the assignment's times. */
  readonly opensAt: Date | null;
  readonly closesAt: Date | null;
  readonly startedAt: Date | null;
  readonly handedInAt: Date | null;
  /** The time between the end of the sitting and the extra time that resumed it. */
  readonly pausedSeconds: number;
  /** When the student first opened the solutions. */
  readonly reviewedAt: Date | null;
}

/** One student's times. All include their extra time. */
export interface ExamClock {
  readonly opensAt: number;
  readonly closesAt: number;
  readonly minutes: number;
  readonly extraMinutes: number;
  /** The exam is open for longer than its time limit, so the clock starts when the student does. */
  readonly hasOwnClock: boolean;
  /** If an exam of a single mission is postponed, a student who has started waits, and starts over. */
  readonly movesWithOpening: boolean;
  /** The end of their work, once they have started. */
  readonly endsAt: number | undefined;
  /**
   * The due date to pass to `isPastDue`, which accepts work for one more minute after a due date. A
   * student who has handed in must not get that minute, so for them this is one minute before they
   * handed in.
   */
  readonly dueAt: number;
  /** Only for a problem set: the student's due date. Work between it and `closesAt` is late. */
  readonly onTimeDueAt?: number;
}

/** The due date with which `isPastDue` is true from the millisecond after a sitting has stopped. */
const dueAtStop = (stoppedAt: number): number => stoppedAt + 1 - dueMinuteMs;

/** A problem set runs until the last day on which it takes late answers. */
function computeProblemSetClock(
  timing: ExamTiming,
  extension: Time | undefined,
  sitting: SittingTimes | undefined,
): ExamClock {
  const trialEnd = sitting?.closesAt?.getTime();
  const onTimeDueAt = trialEnd ?? Math.max(Number(timing.dueAt), Number(extension ?? 0));
  const closesAt = onTimeDueAt + Number(timing.lateDays) * dayMs;

  // Students hand in only late answers. A later due date lets them work on.
  const handedInAt = sitting?.handedInAt?.getTime() ?? Infinity;
  const isHandInValid = trialEnd !== undefined || isPastDue(handedInAt, onTimeDueAt);
  const reviewedAt = sitting?.reviewedAt?.getTime() ?? Infinity;
  const stoppedAt = Math.min(isHandInValid ? handedInAt : Infinity, reviewedAt);
  return {
    opensAt: Number(sitting?.opensAt ?? timing.opensAt),
    closesAt,
    minutes: 0,
    extraMinutes: 0,
    hasOwnClock: false,
    movesWithOpening: false,
    endsAt: sitting?.startedAt ? Math.min(closesAt + dueMinuteMs, stoppedAt) : undefined,
    dueAt: Math.min(closesAt, dueAtStop(stoppedAt)),
    onTimeDueAt,
  };
}

/**
 * Computes one student's times.
 * @param extension the student's own due date. Its distance from the assignment's is
 * their extra time
 */
export function computeExamClock(
  timing: ExamTiming,
  extension: Time | undefined,
  sitting?: SittingTimes,
): ExamClock {
  if (timing.lateDays !== null) return computeProblemSetClock(timing, extension, sitting);

  const extraMs = extension ? Math.max(0, Number(extension) - Number(timing.dueAt)) : 0;
  const limitMs = Number(timing.timeLimit) * minuteMs;
  const opensAt = Number(sitting?.opensAt ?? timing.opensAt);
  const closing = Number(sitting?.closesAt ?? timing.dueAt);
  const startedAt = sitting?.startedAt?.getTime();
  const movesWithOpening = timing.kind === "mission-exam";

  // Until the student starts, the time limit does not run, and only the closing ends their time.
  let runsFrom = startedAt ?? Infinity;
  if (movesWithOpening) runsFrom = Math.max(runsFrom, opensAt);
  const pausedMs = 1000 * (sitting?.pausedSeconds ?? 0);
  const timeUpAt = Math.min(runsFrom + limitMs, closing) + extraMs + pausedMs;

  // Time that is added after the student has seen the solutions must not reopen their sitting.
  const stop = sitting?.handedInAt ?? sitting?.reviewedAt;
  const stoppedAt = stop?.getTime() ?? Infinity;
  return {
    opensAt,
    closesAt: Math.max(closing + extraMs, timeUpAt),
    minutes: Math.round((limitMs + extraMs) / minuteMs),
    extraMinutes: Math.round(extraMs / minuteMs),
    hasOwnClock: closing > opensAt + limitMs,
    movesWithOpening,
    endsAt: startedAt === undefined ? undefined : Math.min(timeUpAt, stoppedAt),
    dueAt: Math.min(timeUpAt, dueAtStop(stoppedAt)),
  };
}

/** The relations that a query must include for {@link computeSittingClock}. */
export const withSittingTerms = {
  assignment: { include: { extensions: true } },
} as const;

interface SittingRow extends SittingTimes {
  readonly memberId: string;
  readonly assignment: ExamTiming & {
    readonly extensions: readonly { readonly memberId: string; readonly dueAt: Date }[];
  };
}

export function computeSittingClock({ assignment, ...sitting }: SittingRow): ExamClock {
  const extension = assignment.extensions.find(({ memberId }) => memberId === sitting.memberId);
  return computeExamClock(assignment, extension?.dueAt, sitting);
}

export function phaseOf(clock: ExamClock, now: number): SittingPhase {
  const { opensAt, closesAt, endsAt, movesWithOpening } = clock;
  const hasStarted = endsAt !== undefined;
  if (!hasStarted) {
    if (now < opensAt) return "waiting";
    const isOver = clock.onTimeDueAt === undefined ? now >= closesAt : isPastDue(now, closesAt);
    return isOver ? "missed" : "ready";
  }
  // The exam was moved to a later time after the student had started.
  if (movesWithOpening && now < opensAt) return "waiting";
  return now < endsAt ? "running" : "ended";
}

interface SittingRoles<Sitting> {
  /** A make-up that the student has neither started nor missed. */
  readonly planned: Sitting | undefined;
  /** The sitting that decides the score: the latest that has started, or else the planned one. */
  readonly counted: Sitting | undefined;
  /** The sitting on the student's page. A make-up interrupts a running one only once it is open. */
  readonly current: Sitting | undefined;
}

/**
 * Picks the sittings that matter now, for a student who may have make-ups.
 * @param sittings one student's, oldest first
 */
export function classifySittings<Sitting extends SittingTimes & { hidesEarlierScore: boolean }>(
  timing: ExamTiming,
  extension: Time | undefined,
  sittings: readonly Sitting[],
  now: number,
): SittingRoles<Sitting> {
  const isOver = (each: Sitting) => isPastDue(now, computeExamClock(timing, extension, each).dueAt);
  const started = sittings.findLast(({ startedAt }) => startedAt !== null);
  const planned = sittings.findLast((each) => each.startedAt === null && !isOver(each));
  if (planned === undefined) return { planned, counted: started, current: started };
  if (started === undefined) return { planned, counted: planned, current: planned };

  // A planned make-up normally counts only once it starts. One that was scheduled before release
  // 1.1 has `hidesEarlierScore`, and counts at once.
  const counted = planned.hidesEarlierScore ? planned : started;
  const isMakeUpOpen = now >= Number(planned.opensAt);
  const current = isMakeUpOpen || isOver(started) ? planned : started;
  return { planned, counted, current };
}

/** The regular sitting is round 0. */
export const isMakeUp = (sitting: { readonly round: number } | undefined): boolean =>
  sitting !== undefined && sitting.round > 0;
