/** Lists a student's unfinished assignments in the order in which they should do them. */
import { sort } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { Classwork, LabCode, OpenWork } from "@/lib/contract/classwork";
import type { SittingPhase } from "@/lib/contract/exam";
import { toStageReference } from "@/lib/contract/split-stages";
import { listEditablePaths } from "@/lib/contract/stage-code";
import { loadAccountCode } from "@/lib/progress/account-code";
import { dayMs } from "../basics/time";
import type { ClassSite, Membership } from "../model/access";
import type { Assignment } from "../model/assignments";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { hasPaper, isExam, isLabWork } from "../model/kinds";
import { isOpen } from "../scoring/result";
import { type Agenda, loadOwnWork, type OwnWork } from "./agenda";
import { isWorkDue, putEarlierPartsFirst } from "./due-work";

/** `phase` is that of the student's running or latest sitting, if the work is an exam and they have one. */
type Entry = Agenda["work"][number] & { readonly phase: SittingPhase | undefined };

async function loadEntries(
  site: ClassSite,
  memberships: readonly Membership[],
  work: OwnWork,
  now: number,
): Promise<Entry[]> {
  const sittings = work.some(({ assignment }) => hasPaper(assignment))
    ? await site.db.examSitting.findMany({
        where: { memberId: { in: memberships.map(({ id }) => id) } },
        include: withSittingTerms,
        orderBy: { round: "desc" },
      })
    : [];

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
    case "problem-set":
      return { kind: "problem-set", id: assignment.exam };
    case "manual":
      return undefined;
  }
}

function isUnfinished({ assignment, result }: Entry, now: number): boolean {
  return !result.settled && !assignment.leftOut && isOpen(assignment, now);
}

function isDue(entry: Entry, now: number): boolean {
  const { phase } = entry;
  return phase ? phase === "ready" || phase === "running" : isWorkDue(entry, now);
}

/** An exam cannot be handed in late, so on its last day it comes before overdue homework. */
function isPressingExam({ assignment, result, phase }: Entry, now: number): boolean {
  if (!isExam(assignment)) return false;
  return phase === "running" || Number(result.dueAt) - now < dayMs;
}

/** @param memberships a student's memberships in active classes */
export async function listOpenWork(
  site: ClassSite,
  memberships: readonly Membership[],
  ownWork?: OwnWork,
): Promise<OpenWork[]> {
  const now = Date.now();
  const work = ownWork ?? (await loadOwnWork(site, memberships));
  const all = await loadEntries(site, memberships, work, now);
  const byUrgency = sort(
    all.filter((entry) => isUnfinished(entry, now)),
    (entry) => !isPressingExam(entry, now),
    ({ result }) => result.dueAt ?? Infinity,
    // The exercise shows its lab's code, so it follows a lab that is due at the same time.
    ({ assignment }) => assignment.kind === "break-it",
  );

  return putEarlierPartsFirst(site.catalog, byUrgency, now).flatMap((entry): OpenWork | [] => {
    const { assignment } = entry;
    const step = identifyStep(assignment);
    if (!step) return [];

    const open = {
      ...step,
      assignment: assignment.id,
      title: assignment.title,
      // The link names no assignment, because a lab's page leads to its due parts in this order.
      path: assignment.path,
      isDue: isDue(entry, now),
      dueAt: entry.result.dueAt ?? undefined,
    };
    if (!isLabWork(assignment)) return open;

    return { ...open, code: { lab: assignment.lab, stages: assignment.assignedStages } };
  });
}

/** Describes the viewer's code in each lab in which some of this work is due. */
export async function loadDueCode(
  { db, catalog }: ClassSite,
  viewer: Viewer,
  work: readonly OpenWork[],
): Promise<Classwork["labs"]> {
  const ids = new Set(work.flatMap(({ isDue, code }) => (isDue && code ? code.lab : [])));
  const labs = [...ids].flatMap((id) => catalog.labs.get(id) ?? []);
  const accountCode = await loadAccountCode(db, viewer, labs);

  const entries = labs.map((lab): [string, LabCode] => [
    lab.id,
    {
      ...accountCode.get(lab.id)!,
      version: lab.version,
      stages: lab.groups.map(toStageReference),
      paths: listEditablePaths(lab),
    },
  ]);
  return Object.fromEntries(entries);
}
