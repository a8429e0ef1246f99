/** Describes an action for the history, by comparing the class's settings before and after it. */
import { groups } from "d3-array";
import * as z from "zod";
import type { Member, Scope } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import { type Assignment, loadAssignments } from "../model/assignments";
import { categoriesOf } from "../model/categories";
import { describeTerms } from "../model/terms";
import {
  addEntries,
  type ChangeKind,
  type Detail,
  type Field,
  nameAssignment,
  type NewEntry,
} from "./entries";
import type { ActionRequest } from "./request";

type Values = Partial<Record<Field, string>>;

/** The fields of an action's result that name new assignments. */
const createdSchema = z.object({ id: z.string().optional(), ids: z.array(z.string()).optional() });

function listCreatedIds(output: unknown): string[] {
  const { id, ids = [] } = createdSchema.safeParse(output).data ?? {};
  return id ? [id, ...ids] : ids;
}

async function describeAssignment(
  { db }: Scope,
  assignment: Assignment,
  timeZone: string,
): Promise<Values> {
  const row = await db.assignment.findUniqueOrThrow({ where: { id: assignment.id } });
  // The snapshot of a single stage lists all stages of its lab.
  const stages = assignment.kind === "stage" ? listAssignedStages(assignment) : assignment.stages;
  return { ...describeTerms(row, timeZone), stages: stages.join(", ") };
}

/** The parts of a class that an entry compares. */
async function loadState(scope: Scope, request: ActionRequest) {
  const { db, classId } = scope;
  const classRow = await db.class.findUniqueOrThrow({ where: { id: classId } });
  const members = await db.classMember.findMany({
    where: { classId, id: { in: request.memberIds ?? [] } },
    select: { id: true, userId: true, section: true },
  });
  const all = await loadAssignments(scope, classId);
  const assignments = all.filter(({ id }) => request.assignmentIds.includes(id));

  // Settings, such as the due date, are compared only if the action concerns one piece of work.
  const isOneItem = new Set(assignments.map(({ item }) => item)).size === 1;
  const termsBySection = new Map<string, Values>();
  for (const each of isOneItem ? assignments : [])
    termsBySection.set(each.section, await describeAssignment(scope, each, classRow.timeZone));

  const weights = categoriesOf(classRow, []).map(({ name, weight }) => `${name} ${weight}%`);
  return {
    titles: assignments.map(nameAssignment),
    members: new Map(members.map((member) => [member.id, member])),
    termsBySection,
    values: { timeZone: classRow.timeZone, weights: weights.join(", ") },
  };
}

/** Lists the fields whose value has changed. A field that `before` lacks counts as empty. */
function compareValues(before: Values, after: Values): Detail["values"] {
  return (Object.entries(after) as [Field, string][])
    .filter(([field, value]) => value !== (before[field] ?? ""))
    .map(([field, value]) => ({ field, before: before[field], after: value }));
}

/** Lists a change that all sections got once, and any other change with its section. */
function compareSections(
  before: ReadonlyMap<string, Values>,
  after: ReadonlyMap<string, Values>,
): Detail["values"] {
  const changes = [...after].flatMap(([section, terms]) =>
    compareValues(before.get(section) ?? {}, terms).map((value) => ({ section, value })),
  );
  return groups(changes, ({ value }) => JSON.stringify(value)).flatMap(([, equal]) => {
    if (equal.length === after.size) return [equal[0]!.value];
    return equal.map(({ section, value }) => ({ ...value, section }));
  });
}

/** The kind of an action's entry, if the request decides it. */
function chooseKind(name: ChangeKind, request: ActionRequest, hasNewZone: boolean): ChangeKind {
  if (name === "archive" && !request.archived) return "restore";
  return hasNewZone && request.datesKeep === "time-of-day" ? "move-dates" : name;
}

export interface DescribeOptions {
  /**
   * Set if the action enters or undoes marks (scores entered by hand). A repeated or conflicting
   * request saves no marks, and then gets no entry in the history.
   */
  readonly changesMarks?: boolean;
}

/** Runs an action, and adds an entry for each member whom it names, or else one for the class. */
export async function describeAction<Output>(
  scope: Scope,
  name: ChangeKind,
  request: ActionRequest,
  { changesMarks = false }: DescribeOptions,
  run: () => Promise<Output>,
): Promise<Output> {
  const { db } = scope;
  const marks = { where: { assignmentId: { in: request.assignmentIds }, undoneAt: null } };
  const marksBefore = changesMarks ? await db.adjustment.count(marks) : undefined;
  const before = await loadState(scope, request);
  const output = await run();
  if (changesMarks) {
    const marksAfter = await db.adjustment.count(marks);
    if (marksAfter === marksBefore) return output;
  }
  const assignmentIds = [...request.assignmentIds, ...listCreatedIds(output)];
  const after = await loadState(scope, { ...request, assignmentIds });

  const entry = {
    kind: chooseKind(name, request, before.values.timeZone !== after.values.timeZone),
    reason: request.reason,
    // Deleted work has a title only before the action, and new work only after it.
    titles: before.titles.length > 0 ? before.titles : after.titles,
    values: [
      ...compareSections(before.termsBySection, after.termsBySection),
      ...compareValues(before.values, after.values),
    ],
  };
  const members = [...before.members.values()];
  const memberEntries = members.map((member) =>
    describeForMember(entry, member, after.members.get(member.id)),
  );
  await addEntries(db, scope, memberEntries.length > 0 ? memberEntries : [entry]);
  return output;
}

type RosterEntry = Pick<Member, "id" | "userId" | "section">;

/**
 * Adds a member to an entry, with their change of section if there was one.
 * @param after their roster entry after the action, or undefined if the action has deleted it
 */
function describeForMember(
  entry: NewEntry & Detail,
  before: RosterEntry,
  after: RosterEntry | undefined,
): NewEntry {
  if (after) {
    const move = compareValues({ section: before.section }, { section: after.section });
    return { ...entry, memberId: before.id, values: [...entry.values, ...move] };
  }
  // The action has deleted the member's roster entry. The history refers to their account and does
  // not copy their name, so that deleting the account also erases the name.
  return { ...entry, removedId: before.userId };
}
