/** Lists a student's unfinished assignments in the order in which they should do them. */
import { sort } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { OpenWork } from "@/lib/contract/classwork";
import type { SittingPhase } from "@/lib/contract/exam";
import { dayMs } from "../basics/time";
import type { ClassSite, Membership } from "../model/access";
import type { Assignment } from "../model/assignments";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { isExam, isLabWork } from "../model/kinds";
import { isOpen } from "../scoring/result";
import { canStillEarn } from "../scoring/stage-progress";
import { type Agenda, loadOwnWork } from "./agenda";

/** `phase` is that of the student's running or latest sitting, if the work is an exam and they have one. */
type Entry = Agenda["work"][number] & { readonly phase: SittingPhase | undefined };

async function loadEntries(
  site: ClassSite,
  seats: readonly Membership[],
  now: number,
): Promise<Entry[]> {
  const work = await loadOwnWork(site, seats);
  const sittings = await site.db.examSitting.findMany({
    where: { memberId: { in: seats.map(({ id }) => id) } },
    include: withSittingTerms,
    orderBy: { round: "desc" },
  });

  return work.map((entry) => {
    const own = sittings.filter(({ assignmentId }) => assignmentId === entry.assignment.id);
    const phases = own.map((sitting) => phaseOf(computeSittingClock(sitting), now));
    // A make-up interrupts a running sitting only once it opens.
    const isStillRunning = phases[0] === "waiting" && phases.includes("running");
    return { ...entry, phase: isStillRunning ? "running" : phases[0] };
  });
}

/** A column that is marked by hand has no page for students, so it is no step. */
function identifyStep(assignment: Assignment): Pick<OpenWork, "kind" | "id"> | undefined {
  switch (assignment.kind) {
    case "lesson":
      return { kind: "lesson", id: assignment.lesson };
    case "lab":
    case "stage":
      return { kind: "lab", id: assignment.lab };
    case "break-it":
      return { kind: "break-it", id: assignment.breakIt };
    case "mission":
      return { kind: "mission", id: assignment.mission };
    case "exam":
    case "mission-exam":
      return { kind: "exam", id: assignment.exam };
    case "manual":
      return undefined;
  }
}

function isUnfinished({ assignment, result }: Entry, now: number): boolean {
  return !result.settled && !assignment.leftOut && isOpen(assignment, now);
}

function isDue({ assignment, result, phase, class: { timeZone } }: Entry, now: number): boolean {
  if (phase) return phase === "ready" || phase === "running";

  // The student has handed it in, and the server or an instructor has yet to decide.
  if (result.hold) return false;

  return canStillEarn(assignment, result, now, timeZone);
}

/** An exam cannot be handed in late, so on its last day it comes before overdue homework. */
function isPressingExam({ assignment, result, phase }: Entry, now: number): boolean {
  if (!isExam(assignment)) return false;
  return phase === "running" || Number(result.dueAt) - now < dayMs;
}

/** @param seats the viewer's memberships in active classes */
export async function listOpenWork(
  site: ClassSite,
  viewer: Viewer,
  seats: readonly Membership[],
): Promise<OpenWork[]> {
  const now = Date.now();
  const all = await loadEntries(site, seats, now);
  const byUrgency = sort(
    all.filter((entry) => isUnfinished(entry, now)),
    (entry) => !isPressingExam(entry, now),
    ({ result }) => result.dueAt ?? Infinity,
    // The exercise shows its lab's code, so it follows a lab that is due at the same time.
    ({ assignment }) => assignment.kind === "break-it",
  );

  const latest = await site.db.submission.groupBy({
    by: ["lab"],
    where: { userId: viewer.id },
    _max: { createdAt: true },
  });

  return byUrgency.flatMap((entry): OpenWork | [] => {
    const { assignment } = entry;
    const step = identifyStep(assignment);
    if (!step) return [];

    const work = {
      ...step,
      assignment: assignment.id,
      title: assignment.title,
      // The link names no assignment, because a lab's later part needs the code of its earlier ones.
      path: assignment.path,
      isDue: isDue(entry, now),
    };
    if (!isLabWork(assignment)) return work;

    const { lab, assignedStages: stages } = assignment;
    const submittedAt = latest.find((each) => each.lab === lab)?._max.createdAt?.getTime() ?? 0;
    return { ...work, code: { lab, stages, submittedAt } };
  });
}
