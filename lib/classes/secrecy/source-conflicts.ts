/**
 * A mission with a bug shows a lab's reference solution as the source to fix. This file finds the
 * assigned missions whose source the site or the class keeps from students. The exercise "Break it"
 * shows a reference solution too, and is treated like such a mission.
 */
import { isNeverShown } from "@/lib/config/references";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { Problem } from "@/lib/i18n/problem";
import { dueMinuteMs } from "../basics/time";
import { requireStaff, type Scope } from "../model/access";
import { loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo, type Audience } from "../model/audience";
import { withPoolsExpanded } from "../model/exam";
import { labItem, missionItem, parseItem } from "../model/item";
import { isExam, labIdOf } from "../model/kinds";

/** An assignment that is stored, or about to be. */
export interface Planned extends Audience {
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
 * - `delayed`: the class withholds it for the first part of that time
 * - `extended`: some students' extensions of the lab keep it withheld from them
 */
type Obstacle =
  | { readonly kind: "never" | "afterPass" | "withheld" }
  | { readonly kind: "delayed"; readonly until: number }
  | { readonly kind: "extended"; readonly students: readonly Extension["member"][] };

interface Conflict {
  readonly mission: Planned;
  readonly lab: string;
  readonly obstacle: Obstacle;
  /** The assignments that withhold the lab's reference, if they are the obstacle. */
  readonly withholding: readonly Planned[];
}

const dueOf = ({ dueAt }: Pick<Planned, "dueAt">): number => dueAt?.getTime() ?? Infinity;

/**
 * Compares a mission's dates with those of the assignments that withhold its reference. As in
 * `findReferenceAccess`, they withhold it from the whole class, whatever their section.
 */
function findClassObstacles(
  mission: Planned,
  withholding: readonly Planned[],
  extensions: readonly Extension[],
  now: number,
): Obstacle[] {
  const start = Math.max(now, mission.opensAt?.getTime() ?? now);
  const until = Math.max(...withholding.map(dueOf));
  if (until + dueMinuteMs > start && until >= dueOf(mission)) return [{ kind: "withheld" }];
  const isTooLate = ({ member, dueAt }: Extension) => {
    // An exam needs the reference from its start. Homework needs it only before its due date.
    if (mission.isExam) return dueAt.getTime() + dueMinuteMs > start;
    const own = extensions.find(
      (each) => each.assignmentId === mission.id && each.member.id === member.id,
    );
    return dueAt.getTime() >= dueOf(own ?? mission);
  };
  const late = extensions.filter(
    (each) =>
      withholding.some(({ id }) => id === each.assignmentId) &&
      appliesTo(mission, each.member) &&
      isTooLate(each),
  );
  const students = [...new Map(late.map(({ member }) => [member.id, member])).values()];
  return [
    ...(until + dueMinuteMs > start ? [{ kind: "delayed", until } as const] : []),
    ...(students.length > 0 ? [{ kind: "extended", students } as const] : []),
  ];
}

/** Checks each reference that an unfinished assignment needs. */
function findConflicts(
  { catalog, references = "always" }: Scope,
  assignments: readonly Planned[],
  extensions: readonly Extension[],
  now: number,
): Conflict[] {
  return assignments.flatMap((mission) => {
    const extended = extensions.filter(({ assignmentId }) => assignmentId === mission.id);
    if (Math.max(...[mission, ...extended].map(dueOf)) + dueMinuteMs <= now) return [];
    return (catalog.items.get(mission.item)?.sourceLabs ?? []).flatMap((lab): Conflict[] => {
      const bySite = (kind: "never" | "afterPass") => ({
        mission,
        lab,
        obstacle: { kind },
        withholding: [],
      });
      if (isNeverShown(references, catalog.items.has(labItem(lab)))) return [bySite("never")];
      const withholding = assignments.filter(
        ({ item, withholdReference }) => withholdReference && labIdOf(parseItem(item)) === lab,
      );
      const byClass = findClassObstacles(mission, withholding, extensions, now).map((obstacle) => ({
        mission,
        lab,
        obstacle,
        withholding,
      }));
      return references === "after-pass" ? [...byClass, bySite("afterPass")] : byClass;
    });
  });
}

/** The class's conflicts as they are, and as they would be with the `changes`. */
async function loadConflicts(scope: Scope, changes: readonly Planned[]) {
  const { db, classId } = scope;
  const rows = await withPoolsExpanded(db, classId, await loadAssignmentRows(db, classId));
  const stored = rows.map((row): Planned => ({ ...row, isExam: isExam(row) }));
  const untouched = stored.filter((row) => !changes.some(({ id }) => id === row.id));
  const planned = [...untouched, ...changes];
  const needsReference = planned.some(({ item }) => scope.catalog.items.get(item)?.sourceLabs);
  const extensions = needsReference
    ? await db.extension.findMany({
        where: { assignment: { classId }, member: { leftAt: null } },
        select: {
          assignmentId: true,
          dueAt: true,
          member: { select: { id: true, name: true, section: true } },
        },
        orderBy: { member: { name: "asc" } },
      })
    : [];
  const now = Date.now();
  return {
    before: findConflicts(scope, stored, extensions, now),
    after: findConflicts(scope, planned, extensions, now),
  };
}

function describeConflicts(
  { catalog }: Scope,
  conflicts: readonly Conflict[],
  timeZone: string,
): Text[] {
  function textOf({ mission, lab, obstacle }: Conflict, locale: Locale): string {
    const words = {
      ...messages[locale].staff,
      ...(parseItem(mission.item).kind === "break-it" && breakIt[locale].staff),
    };
    const needs = words.needs(
      catalog.items.get(mission.item)?.title[locale] ?? mission.item,
      catalog.labs.get(lab)?.title[locale] ?? lab,
    );
    const clock = { timeZone, dateStyle: "medium", timeStyle: "short" } as const;
    const reason =
      obstacle.kind === "delayed"
        ? words.delayed(new Date(obstacle.until).toLocaleString(locale, clock))
        : obstacle.kind === "extended"
          ? words.extended(obstacle.students.map(({ name }) => name))
          : words[obstacle.kind];
    return [needs, reason].join(locale === "zh" ? "" : " ");
  }
  const texts = conflicts.map((each) => ({ en: textOf(each, "en"), zh: textOf(each, "zh") }));
  // Several sections can have the same mission.
  return [...new Map(texts.map((text) => [text.en, text])).values()];
}

/** The warnings about the missions that are not yet due: all, or only those about one mission or one student's extensions. */
export async function listSourceWarnings(
  scope: Scope,
  only: { mission?: string; memberId?: string } = {},
): Promise<Text[]> {
  const { timeZone, archivedAt } = await requireStaff(scope);
  if (archivedAt) return [];
  const { before } = await loadConflicts(scope, []);
  const wanted = before.filter(
    ({ mission, obstacle }) =>
      (!only.mission || mission.item === missionItem(only.mission)) &&
      (!only.memberId ||
        (obstacle.kind === "extended" && obstacle.students.some(({ id }) => id === only.memberId))),
  );
  return describeConflicts(scope, wanted, timeZone);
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
  changes: readonly Planned[],
  timeZone: string,
): Promise<{ warnings: Text[]; refusal: Problem | undefined }> {
  const { before, after } = await loadConflicts(scope, changes);
  const caused = after.filter(({ mission, withholding }) =>
    [mission, ...withholding].some((each) => changes.includes(each)),
  );
  const isNew = ({ mission, lab }: Conflict) =>
    !before.some((old) => blocksExam(old) && old.mission.id === mission.id && old.lab === lab);
  const warnings = describeConflicts(scope, caused, timeZone);
  const blocking = caused.find((each) => blocksExam(each) && isNew(each));
  const code = blocking?.obstacle.kind === "never" ? "exam-source-never" : "exam-source-withheld";
  return { warnings, refusal: blocking && new Problem(code, { warnings }) };
}
