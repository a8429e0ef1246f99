/**
 * Some missions ask students to fix a bug in a lab's reference solution, and "Break it" shows one
 * too. This file finds the assignments whose students could not get that solution.
 */
import { isNeverShown } from "@/lib/config/references";
import { listMissingStages } from "@/lib/contract/break-it-stages";
import { selectStages } from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { Problem } from "@/lib/i18n/problem";
import { daysLate, isPastDue } from "../basics/time";
import { requireStaff, type Scope } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo } from "../model/audience";
import { entriesThatAre } from "../model/entry-status";
import { withPoolsExpanded } from "../model/exam";
import { findSelectedIds, labItem, labOf } from "../model/item";
import { isExam } from "../model/kinds";

/**
 * - `never`, `afterPass`: the site's policy shows it never, or only after the lab is passed
 * - `examTooEarly`: an exam would show it while the lab can still earn points
 * - a list: "Break it" needs the stages with these numbers, which the class has not assigned
 */
type Obstacle = "never" | "afterPass" | "examTooEarly" | readonly number[];

interface Conflict {
  readonly work: AssignmentRow;
  readonly lab: string;
  readonly obstacle: Obstacle;
}

/** An assignment of a lab, with the due date of its longest extension. */
type LabRow = AssignmentRow & { readonly extendedUntil: Date | null | undefined };

function earnsPointsAt(at: number, { dueAt, extendedUntil, latePenalty }: LabRow): boolean {
  const lastDue = dueAt && Math.max(dueAt.getTime(), Number(extendedUntil ?? 0));
  return daysLate(at, lastDue, "UTC") * latePenalty < 100;
}

function findObstacle(
  { catalog, references = "always" }: Scope,
  work: AssignmentRow,
  lab: string,
  ofLab: readonly LabRow[],
): Obstacle | undefined {
  if (isNeverShown(references, catalog.items.has(labItem(lab)))) return "never";
  const withheld = ofLab.filter(({ withholdReference }) => withholdReference);
  const start = Math.max(Date.now(), Number(work.opensAt));
  if (isExam(work) && withheld.some((each) => earnsPointsAt(start, each))) return "examTooEarly";
  if (references === "after-pass") return "afterPass";

  const manifest = catalog.labs.get(lab);
  if (work.kind !== "break-it" || !manifest || withheld.length === 0) return undefined;
  const assigned = ofLab
    .filter((each) => work.section === "" || appliesTo(each, { section: work.section }))
    .map(({ item }) => findSelectedIds(item))
    .flatMap((ids) => (ids ? selectStages(manifest.groups, ids) : manifest.groups));
  const isAssigned = (id: string): boolean => assigned.some((stage) => stage.id === id);
  const missing = listMissingStages(manifest, manifest.breakIt?.stagesByBug ?? [], isAssigned);
  return missing.length > 0 ? missing : undefined;
}

/** The conflicts of the assignments that are not yet due. */
async function loadConflicts(scope: Scope): Promise<Conflict[]> {
  const { db, classId, catalog } = scope;
  const rows = await withPoolsExpanded(db, classId, await loadAssignmentRows(db, classId));
  const ahead = rows.filter(({ dueAt }) => !isPastDue(Date.now(), dueAt?.getTime() ?? null));
  const extensions = await db.extension.groupBy({
    by: ["assignmentId"],
    where: { assignment: { classId }, member: entriesThatAre.present },
    _max: { dueAt: true },
  });
  const extended = new Map(extensions.map((each) => [each.assignmentId, each._max.dueAt]));
  const withExtensions = rows.map((row) => ({ ...row, extendedUntil: extended.get(row.id) }));
  return ahead.flatMap((work) =>
    (catalog.items.get(work.item)?.sourceLabs ?? []).flatMap((lab) => {
      const ofLab = withExtensions.filter(({ item }) => labOf(item) === lab);
      const obstacle = findObstacle(scope, work, lab, ofLab);
      return obstacle ? { work, lab, obstacle } : [];
    }),
  );
}

function describeConflict({ catalog }: Scope, { work, lab, obstacle }: Conflict): Text {
  function describe(locale: Locale): string {
    const exercise = breakIt[locale].staff;
    const words = { ...messages[locale].staff, ...(work.kind === "break-it" && exercise) };
    const title = catalog.items.get(work.item)?.title[locale] ?? work.item;
    const needs = words.needs(title, catalog.labs.get(lab)?.title[locale] ?? lab);
    const reason = typeof obstacle === "string" ? words[obstacle] : exercise.unassigned(obstacle);
    return [needs, reason].join(locale === "zh" ? "" : " ");
  }
  return { en: describe("en"), zh: describe("zh") };
}

/** @param items limits the warnings to these pieces of work */
export async function listSourceWarnings(scope: Scope, items?: readonly string[]): Promise<Text[]> {
  const { archivedAt } = await requireStaff(scope);
  if (archivedAt) return [];
  const conflicts = (await loadConflicts(scope)).filter(
    ({ work }) => items?.includes(work.item) ?? true,
  );
  // Several sections can have the same work, so equal texts are listed once.
  const texts = conflicts.map((each) => describeConflict(scope, each));
  return [...new Map(texts.map((text) => [text.en, text])).values()];
}

async function listExamConflicts(scope: Scope): Promise<Conflict[]> {
  const conflicts = await loadConflicts(scope);
  return conflicts.filter(({ work, obstacle }) => isExam(work) && obstacle !== "afterPass");
}

/**
 * Makes an action fail if it gives an exam a conflict, because an exam cannot be repeated. The
 * action must be one that the history records, so that its transaction is rolled back.
 */
export function withExamSourcesChecked<Input, Output>(
  run: (scope: Scope, input: Input) => Promise<Output>,
): typeof run {
  return async (scope, input) => {
    const before = await listExamConflicts(scope);
    const output = await run(scope, input);
    const added = (await listExamConflicts(scope)).find(
      ({ work, lab }) => !before.some((old) => old.work.id === work.id && old.lab === lab),
    );
    if (!added) return output;
    const { en, zh } = describeConflict(scope, added);
    const text = { en: messages.en.staff.refused + en, zh: messages.zh.staff.refused + zh };
    throw new Problem("exam-source", {}, text);
  };
}
