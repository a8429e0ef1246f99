/**
 * Some missions (troubleshooting exercises) ask students to fix a bug in a lab's reference
 * solution, so they have to show that solution, or "reference". The site's policy or the class may
 * be withholding the same reference, and students then cannot do the mission. This file finds such
 * conflicts.
 *
 * The exercise "Break it" shows a reference too. While a class withholds the reference, it opens on
 * each student's verified stages, so the class has to assign the stages that a bug needs.
 */
import { isNeverShown } from "@/lib/config/references";
import { listMissingStages } from "@/lib/contract/break-it-stages";
import { selectStages } from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { Problem } from "@/lib/i18n/problem";
import { dayMs, dueMinuteMs } from "../basics/time";
import { requireStaff, type Scope } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo, type Audience } from "../model/audience";
import type { CatalogLab } from "../model/catalog";
import { withPoolsExpanded } from "../model/exam";
import { findSelectedIds, labItem, missionItem, parseItem } from "../model/item";
import { isExam, labIdOf } from "../model/kinds";

/** An assignment that is stored, or about to be. */
export interface PlannedAssignment extends Audience {
  /** Missing for a new assignment. */
  readonly id?: string | undefined;
  readonly item: string;
  readonly opensAt?: Date | null | undefined;
  readonly dueAt: Date | null;
  readonly isExam: boolean;
  readonly withholdReference?: boolean | undefined;
}

interface Extension {
  readonly assignmentId: string;
  readonly dueAt: Date;
  readonly member: { readonly id: string; readonly name: string; readonly section: string };
}

/**
 * The reason for which students cannot open a reference that a mission needs:
 * - `never`, `afterPass`: the site's policy shows it never, or only after the lab is passed
 * - `withheld`: the class withholds it for as long as the mission is open
 * - `delayed`: the class withholds it for the first part of that time, and leaves too little of it
 * - `extended`: some students' extensions of the lab keep it withheld from them
 * - `unassigned`: it is `withheld`, and "Break it" needs the stages with these numbers
 */
type Obstacle =
  | { readonly kind: "never" | "afterPass" | "withheld" }
  | { readonly kind: "unassigned"; readonly stages: readonly number[] }
  | { readonly kind: "delayed"; readonly until: number }
  | { readonly kind: "extended"; readonly students: readonly Extension["member"][] };

interface Conflict {
  /** The assignment that needs the reference of `lab`. */
  readonly mission: PlannedAssignment;
  readonly lab: string;
  readonly obstacle: Obstacle;
  /** The assignments that withhold the lab's reference, if they are the obstacle. */
  readonly withholding: readonly PlannedAssignment[];
}

/** A term's plan leaves a week between a lab and a mission. Their times of day may differ. */
const enoughForHomeworkMs = 6 * dayMs;

const isBreakIt = ({ item }: PlannedAssignment): boolean => parseItem(item).kind === "break-it";

const shareStudents = (assignment: Audience, { section }: Audience): boolean =>
  section === "" || appliesTo(assignment, { section });

const dueOf = ({ dueAt }: Pick<PlannedAssignment, "dueAt">): number => dueAt?.getTime() ?? Infinity;

/**
 * Compares a mission's dates with those of the assignments that withhold its reference. As in
 * `loadReferenceAccess`, they withhold it from the whole class, whatever their section.
 */
function findClassObstacles(
  mission: PlannedAssignment,
  withholding: readonly PlannedAssignment[],
  extensions: readonly Extension[],
  now: number,
): Obstacle[] {
  const start = Math.max(now, mission.opensAt?.getTime() ?? now);
  // If no assignment withholds the reference, this is -Infinity.
  const until = Math.max(...withholding.map(dueOf));
  const isWithheldAtStart = until + dueMinuteMs > start;
  const isWithheldAtEnd = until >= dueOf(mission);
  if (isWithheldAtStart && isWithheldAtEnd) return [{ kind: "withheld" }];

  const obstacles: Obstacle[] = [];
  const leavesTime = !mission.isExam && dueOf(mission) - until >= enoughForHomeworkMs;
  if (isWithheldAtStart && !leavesTime) obstacles.push({ kind: "delayed", until });
  const students = listExtendedStudents(mission, withholding, extensions, start);
  if (students.length > 0) obstacles.push({ kind: "extended", students });
  return obstacles;
}

/**
 * The students whose extension of the lab withholds its reference for too long.
 * @param start the time from which they can work on the mission
 */
function listExtendedStudents(
  mission: PlannedAssignment,
  withholding: readonly PlannedAssignment[],
  extensions: readonly Extension[],
  start: number,
): Extension["member"][] {
  function endsTooLate({ member, dueAt }: Extension): boolean {
    // An exam needs the reference from its start. Homework needs it only before its due date.
    if (mission.isExam) return dueAt.getTime() + dueMinuteMs > start;
    const missionExtension = extensions.find(
      (each) => each.assignmentId === mission.id && each.member.id === member.id,
    );
    return dueAt.getTime() >= dueOf(missionExtension ?? mission);
  }
  const withholdingIds = withholding.map(({ id }) => id);
  const late = extensions
    .filter(({ assignmentId }) => withholdingIds.includes(assignmentId))
    .filter(({ member }) => appliesTo(mission, member))
    .filter(endsTooLate);
  const membersById = new Map(late.map(({ member }) => [member.id, member]));
  return [...membersById.values()];
}

/** Of a class's obstacles, the one that the assigned stages of the lab do not get around. */
function findBreakItObstacles(
  lab: CatalogLab | undefined,
  obstacles: readonly Obstacle[],
  assignments: readonly PlannedAssignment[],
): Obstacle[] {
  if (!lab || !obstacles.some(({ kind }) => kind === "withheld")) return [];
  const assigned = assignments.flatMap(({ item }) => {
    if (labIdOf(parseItem(item)) !== lab.id) return [];
    const ids = findSelectedIds(item);
    return ids ? selectStages(lab.groups, ids) : lab.groups;
  });
  const isAssigned = (id: string): boolean => assigned.some((stage) => stage.id === id);
  const stages = listMissingStages(lab, lab.breakIt?.stagesByBug ?? [], isAssigned);
  return stages.length > 0 ? [{ kind: "unassigned", stages }] : [];
}

/** Whether an assignment's due date has passed for everyone, including those with an extension. */
function isFinished(
  assignment: PlannedAssignment,
  extensions: readonly Extension[],
  now: number,
): boolean {
  const own = extensions.filter(({ assignmentId }) => assignmentId === assignment.id);
  const lastDue = Math.max(dueOf(assignment), ...own.map(dueOf));
  return lastDue + dueMinuteMs <= now;
}

/** Checks each reference that an unfinished assignment needs. */
function findConflicts(
  { catalog, references = "always" }: Scope,
  assignments: readonly PlannedAssignment[],
  extensions: readonly Extension[],
  now: number,
): Conflict[] {
  function checkReference(mission: PlannedAssignment, lab: string): Conflict[] {
    const isInCourse = catalog.items.has(labItem(lab));
    if (isNeverShown(references, isInCourse))
      return [{ mission, lab, obstacle: { kind: "never" }, withholding: [] }];
    const withholding = assignments.filter(
      ({ item, withholdReference }) => withholdReference && labIdOf(parseItem(item)) === lab,
    );
    const ofClass = findClassObstacles(mission, withholding, extensions, now);
    const obstacles = isBreakIt(mission)
      ? findBreakItObstacles(
          catalog.labs.get(lab),
          ofClass,
          assignments.filter((each) => shareStudents(each, mission)),
        )
      : ofClass;
    const conflicts = obstacles.map((obstacle): Conflict => ({
      mission,
      lab,
      obstacle,
      withholding,
    }));
    if (references === "after-pass")
      conflicts.push({ mission, lab, obstacle: { kind: "afterPass" }, withholding: [] });
    return conflicts;
  }

  const unfinished = assignments.filter((each) => !isFinished(each, extensions, now));
  return unfinished.flatMap((mission) => {
    const neededLabs = catalog.items.get(mission.item)?.sourceLabs ?? [];
    return neededLabs.flatMap((lab) => checkReference(mission, lab));
  });
}

/** The extensions of the students who are still in the class, by name. */
function loadExtensions({ db, classId }: Scope): Promise<Extension[]> {
  return db.extension.findMany({
    where: { assignment: { classId }, member: { leftAt: null } },
    select: {
      assignmentId: true,
      dueAt: true,
      member: { select: { id: true, name: true, section: true } },
    },
    orderBy: { member: { name: "asc" } },
  });
}

/** The class's conflicts as they are, and as they would be with the `changes`. */
async function loadConflicts(scope: Scope, changes: readonly PlannedAssignment[]) {
  const { db, classId } = scope;
  const rows = await withPoolsExpanded(db, classId, await loadAssignmentRows(db, classId));
  const stored = rows.map((row): PlannedAssignment => ({ ...row, isExam: isExam(row) }));
  const untouched = stored.filter((row) => !changes.some(({ id }) => id === row.id));
  const planned = [...untouched, ...changes];
  const needsReference = planned.some(({ item }) => scope.catalog.items.get(item)?.sourceLabs);
  const extensions = needsReference ? await loadExtensions(scope) : [];
  const now = Date.now();
  return {
    before: findConflicts(scope, stored, extensions, now),
    after: findConflicts(scope, planned, extensions, now),
  };
}

function describeObstacle(
  { mission, obstacle }: Conflict,
  locale: Locale,
  timeZone: string,
): string {
  const words = wordsFor(mission, locale);
  if (obstacle.kind === "unassigned") return breakIt[locale].staff.unassigned(obstacle.stages);
  if (obstacle.kind === "delayed") {
    const format = { timeZone, dateStyle: "medium", timeStyle: "short" } as const;
    return words.delayed(new Date(obstacle.until).toLocaleString(locale, format));
  }
  if (obstacle.kind === "extended")
    return words.extended(obstacle.students.map(({ name }) => name));
  return words[obstacle.kind];
}

/** "Break it" has its own wording for some of the messages. */
function wordsFor(assignment: PlannedAssignment, locale: Locale) {
  return { ...messages[locale].staff, ...(isBreakIt(assignment) && breakIt[locale].staff) };
}

function describeConflicts(
  { catalog }: Scope,
  conflicts: readonly Conflict[],
  timeZone: string,
): Text[] {
  function textOf(conflict: Conflict, locale: Locale): string {
    const { mission, lab } = conflict;
    const missionTitle = catalog.items.get(mission.item)?.title[locale] ?? mission.item;
    const labTitle = catalog.labs.get(lab)?.title[locale] ?? lab;
    const needs = wordsFor(mission, locale).needs(missionTitle, labTitle);
    const reason = describeObstacle(conflict, locale, timeZone);
    return [needs, reason].join(locale === "zh" ? "" : " ");
  }
  const texts = conflicts.map((each) => ({ en: textOf(each, "en"), zh: textOf(each, "zh") }));
  // Several sections can have the same mission, so equal texts are listed once.
  const distinct = new Map(texts.map((text) => [text.en, text]));
  return [...distinct.values()];
}

function concernsMember({ obstacle }: Conflict, memberId: string): boolean {
  return obstacle.kind === "extended" && obstacle.students.some(({ id }) => id === memberId);
}

/**
 * The warnings about the missions that are not yet due: all, or only those about one
 * mission or one student's extensions.
 */
export async function listSourceWarnings(
  scope: Scope,
  only: { mission?: string; memberId?: string } = {},
): Promise<Text[]> {
  const { timeZone, archivedAt } = await requireStaff(scope);
  if (archivedAt) return [];
  const { mission, memberId } = only;
  let { before: conflicts } = await loadConflicts(scope, []);
  if (mission) conflicts = conflicts.filter((each) => each.mission.item === missionItem(mission));
  if (memberId) conflicts = conflicts.filter((each) => concernsMember(each, memberId));
  return describeConflicts(scope, conflicts, timeZone);
}

const blocksExam = ({ mission, obstacle }: Conflict): boolean =>
  mission.isExam && ["never", "withheld", "delayed"].includes(obstacle.kind);

/**
 * Judges new or edited assignments before they are stored. The caller has checked access.
 *
 * Homework only gets warnings, because the instructor can still put it right later. An exam cannot
 * be repeated, so a change that blocks one gets a `refusal`, unless that exam is blocked already.
 */
export async function findSourceConflicts(
  scope: Scope,
  changes: readonly PlannedAssignment[],
  timeZone: string,
): Promise<{ warnings: Text[]; refusal: Problem | undefined }> {
  const { before, after } = await loadConflicts(scope, changes);
  const caused = after.filter(({ mission, withholding }) =>
    [mission, ...withholding].some((each) => changes.includes(each)),
  );
  const warnings = describeConflicts(scope, caused, timeZone);
  const alreadyBlocking = before.filter(blocksExam);
  const isNew = ({ mission, lab }: Conflict) =>
    !alreadyBlocking.some((old) => old.mission.id === mission.id && old.lab === lab);
  const blocking = caused.filter(blocksExam).find(isNew);
  if (!blocking) return { warnings, refusal: undefined };
  const code = blocking.obstacle.kind === "never" ? "exam-source-never" : "exam-source-withheld";
  return { warnings, refusal: new Problem(code, { warnings }) };
}
