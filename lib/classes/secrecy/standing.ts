/** Loads a viewer's standing: their classes, their assignments and their passes. */
import type { Viewer } from "@/lib/auth/viewer";
import { missionLab } from "@/lib/contract/mission";
import { isPastDue } from "../basics/time";
import { type ClassRow, type ClassSite, isStaff, type Membership } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import { computeSittingClock, phaseOf, withSittingTerms } from "../model/exam-clock";
import { missionItem, parseItem } from "../model/item";
import { isMission, labIdOf, mayWithhold } from "../model/kinds";
import { selectEntriesOf } from "../model/own-entries";
import { loadWorkOfEntry } from "../scoring/own-work";
import { isOpen, type Result } from "../scoring/result";
import { canStillEarn } from "../scoring/stage-progress";
import type { OwnWork, Standing } from "./decide";

/** One of a student's assignments, with their result. */
export interface AssignedWork {
  readonly assignment: Assignment;
  readonly result: Result;
}

/** With partial credit, a stage that was added after the pass can still earn points. */
export function hasPassed({
  assignment: { partialCredit, stages },
  result,
}: AssignedWork): boolean {
  const lacksStage = partialCredit && result.stagesPassed < stages.length;
  return result.doneAt !== undefined && !lacksStage;
}

/** Whether handing in the solution now would earn the student points. */
export function couldEarnPoints(work: AssignedWork, now: number, timeZone: string): boolean {
  const { assignment, result } = work;
  const isDecided = result.basis === "override" || result.basis === "excused";
  return !isDecided && !hasPassed(work) && canStillEarn(assignment, result, now, timeZone);
}

function findState(work: AssignedWork): OwnWork["state"] {
  const { withholdReference, releasedAt } = work.assignment;
  const { result } = work;
  // An upgrade keeps a solution open to the students whose own due date had passed.
  const wasOpen = releasedAt !== null && isPastDue(releasedAt.getTime(), result.dueAt);
  if (!withholdReference || wasOpen) return "released";
  return hasPassed(work) ? "passed" : "held";
}

function describeWork(
  work: AssignedWork,
  { id, archivedAt, timeZone }: ClassRow,
  now: number,
): OwnWork[] {
  const { assignment } = work;
  if (!mayWithhold(assignment)) return [];
  const state = archivedAt ? "released" : findState(work);
  const isWholeLab = assignment.kind === "lab" && !assignment.selectedStages;
  // A pass of a whole lab does not cover the stages that the lab has gained since it was assigned.
  const isWhole = isMission(assignment) || (isWholeLab && state !== "passed");
  const stages = isWhole ? undefined : listAssignedStages(assignment);
  const canEarn = state === "held" && couldEarnPoints(work, now, timeZone);
  return [{ id: assignment.lab, classId: id, stages, state, canEarn }];
}

/** The missions that the student has drawn, and whether they are sitting that exam now. */
async function loadDraws({ db }: ClassSite, entries: readonly Membership[], now: number) {
  if (entries.length === 0) return [];
  const draws = await db.draw.findMany({
    where: { memberId: { in: entries.map(({ id }) => id) }, question: null },
    select: { source: true, sitting: { include: withSittingTerms } },
  });
  return draws.map(({ source, sitting }) => ({
    mission: source,
    isSitting: sitting !== null && phaseOf(computeSittingClock(sitting), now) === "running",
  }));
}

/** @param loadedWork the viewer's work in some classes, by the class's id, if the caller has it */
export async function loadStanding(
  site: ClassSite,
  viewer: Viewer,
  now: number,
  loadedWork?: ReadonlyMap<string, readonly AssignedWork[]>,
): Promise<Standing> {
  const { db, catalog } = site;
  const sourceLabsOf = (item: string) => catalog.items.get(item)?.sourceLabs ?? [];
  const [entries, passes, taught] = await Promise.all([
    db.classMember.findMany({ where: selectEntriesOf(viewer), include: { class: true } }),
    db.labPass.findMany({ where: { userId: viewer.id }, select: { lab: true } }),
    listTaught(site, viewer),
  ]);
  const listed = entries.filter(({ removedAt }) => removedAt === null);
  const active = listed.filter((entry) => entry.class.archivedAt === null);
  // An entry that has only the viewer's e-mail address restricts them, and grants nothing.
  const joined = listed.filter((entry) => !isStaff(entry) && entry.userId !== null);

  const work: OwnWork[] = [];
  const studied = new Set<string | undefined>();
  const given = new Set<string>();
  const toFix = new Map<string, "homework" | "exam">();
  for (const entry of joined) {
    const isArchived = entry.class.archivedAt !== null;
    // Archiving ends a class's holds, so its work matters only for an author's lab.
    if (isArchived && !site.heldLabs?.size) continue;
    for (const each of loadedWork?.get(entry.classId) ?? (await loadWorkOfEntry(site, entry))) {
      const { assignment } = each;
      work.push(...describeWork(each, entry.class, now));
      if (!isArchived) studied.add(labIdOf(assignment));
      // Otherwise a student could get another class's solution by joining a class that is further on.
      const wasDueBeforeJoining = (assignment.dueAt ?? Infinity) < Number(entry.joinedAt);
      if (isArchived || wasDueBeforeJoining) continue;
      for (const id of [labIdOf(assignment) ?? [], sourceLabsOf(assignment.item)].flat())
        given.add(id);
      if (assignment.kind === "mission" && isOpen(assignment, now))
        for (const lab of sourceLabsOf(assignment.item)) toFix.set(lab, "homework");
    }
  }

  const drawing = joined.filter((entry) => active.includes(entry));
  for (const { mission, isSitting } of await loadDraws(site, drawing, now)) {
    const labs = sourceLabsOf(missionItem(mission));
    for (const id of [missionLab(mission), ...labs]) given.add(id);
    if (isSitting) for (const lab of labs) toFix.set(lab, "exam");
  }

  const hasStaffAccount = viewer.role !== "student";
  return {
    hasStaffAccount,
    isStaff: hasStaffAccount || active.some(isStaff),
    teaches: new Set([...taught].filter((id) => !studied.has(id))),
    classIds: active.filter((entry) => !isStaff(entry)).map(({ classId }) => classId),
    entryIds: entries.filter((entry) => !isStaff(entry)).map(({ id }) => id),
    passed: new Set(passes.map(({ lab }) => lab)),
    work,
    given,
    toFix,
  };
}

/** Only a policy that restricts every student's account needs this, and an author's hidden tests. */
async function listTaught(site: ClassSite, viewer: Viewer): Promise<Set<string>> {
  const { db, references = "always", catalog } = site;
  const hasClosedTests = [...catalog.labs.values()].some((lab) => lab.hiddenTests === "closed");
  if (references === "always" && !hasClosedTests) return new Set();
  const members = { some: { userId: viewer.id, role: { not: "student" } } };
  const where = { class: { archivedAt: null, members } };
  const rows = await db.assignment.groupBy({ by: ["item"], where });
  return new Set(rows.flatMap(({ item }) => labIdOf(parseItem(item)) ?? []));
}
