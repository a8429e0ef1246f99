/**
 * Records who changed a class's terms, when and why. Overrides, excuses and marks are records
 * themselves (gradebook/adjustments.ts), and exams add their own entries (exams/changes.ts).
 */
import * as z from "zod";
import type { accountDeleted } from "@/lib/auth/erase-account";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { ownChangesFilter } from "@/lib/progress/own-submissions";
import { requireStaff, requireStudent, type Scope } from "./access";
import { type Assignment, loadAssignments } from "./assignments/assignments";
import { toLocalTime } from "./assignments/time";
import { batches } from "./batches";
import { type ExamChangeKind, examDecisions, type ExamField, reasonSchema } from "./exams/changes";
import { categoriesOf } from "./gradebook/categories";

const recordedActions = [
  "update-assignment",
  "update-column",
  "unassign",
  "adopt-lab",
  "regrade",
  "extend",
  "extend-many",
  "undo-adjustment",
  "set-categories",
  "update-member",
  "remove-member",
  "reinstate",
  "archive",
] as const;
type RecordedAction = (typeof recordedActions)[number];

const isRecorded = (name: string): name is RecordedAction =>
  recordedActions.some((each) => each === name);

export const takesReason = (name: string): boolean => isRecorded(name) || examDecisions.has(name);

type Field =
  | "opens"
  | "due"
  | "points"
  | "latePenalty"
  | "partialCredit"
  | "stages"
  | "weights"
  | "section"
  | "days";
type Values = Partial<Record<Field, string>>;

interface Detail {
  readonly titles: readonly Text[];
  readonly values: readonly {
    field: Field | ExamField;
    before?: string | undefined;
    after: string;
  }[];
}

export interface ClassChange extends Detail {
  readonly id: string;
  readonly kind: RecordedAction | ExamChangeKind | "restore" | "unextend" | typeof accountDeleted;
  readonly member: string | undefined;
  readonly reason: string;
  readonly author: string | undefined;
  readonly createdAt: Date;
}

const text = z.string().optional();
/** The fields of the recorded actions that say whom and what they concern. */
const requestSchema = reasonSchema.extend({
  assignmentId: text,
  assignmentIds: z.array(z.string()).optional(),
  memberId: text,
  memberIds: z.array(z.string()).optional(),
  adjustmentId: text,
  archived: z.boolean().optional(),
  mode: text,
  due: text,
  days: z.coerce.string().optional(),
});
type Request = z.infer<typeof requestSchema>;

function termsOf(assignment: Assignment, timeZone: string): Values {
  const time = (at: number | null) =>
    at === null ? "" : toLocalTime(at, timeZone).replace("T", " ");
  return {
    opens: time(assignment.opensAt),
    due: time(assignment.dueAt),
    points: String(assignment.points),
    latePenalty: String(assignment.latePenalty),
    partialCredit: assignment.partialCredit ? "✓" : "",
    stages: assignment.stages.join(", "),
  };
}

/** The assignments and members that a request concerns, and their values now. */
async function subjectsOf(scope: Scope, request: Request) {
  const { db, classId } = scope;
  const of = await db.class.findUniqueOrThrow({ where: { id: classId } });
  const undone = await db.adjustment.findFirst({
    where: { id: request.adjustmentId ?? "", member: { classId } },
  });
  const { assignmentId, memberId } = undone ?? request;
  const ids = new Set([assignmentId, memberId, request.assignmentIds, request.memberIds].flat());
  const assignments = (await loadAssignments(scope, classId)).filter(({ id }) => ids.has(id));
  const seats = await db.classMember.findMany({
    where: { classId },
    select: { id: true, userId: true, section: true },
  });
  const members = seats.filter(({ id }) => ids.has(id));
  const values: Values = {
    ...(assignments[0] && termsOf(assignments[0], of.timeZone)),
    ...(members[0] && { section: members[0].section }),
    weights: categoriesOf(of, [])
      .map(({ name, weight }) => `${name} ${weight}%`)
      .join(", "),
  };
  return { assignments, members, values };
}

/** The kind of an entry, and the values that only its request has. */
function describe(
  name: RecordedAction,
  { archived, mode, due, days }: Request,
): [ClassChange["kind"], Values] {
  if (name === "archive" && !archived) return ["restore", {}];
  if (name !== "extend" && name !== "extend-many") return [name, {}];
  if (mode === "days") return [name, { days }];
  return due && mode !== "remove" ? [name, { due: due.replace("T", " ") }] : ["unextend", {}];
}

type Action = (scope: Scope, body: unknown) => Promise<unknown>;

async function runRecorded(
  name: RecordedAction,
  run: Action,
  scope: Scope,
  body: unknown,
): Promise<unknown> {
  const { id: classId } = await requireStaff(scope);
  const request = requestSchema.parse(body);
  const { reason } = request;
  if (reason.length > 500) throw new Problem("reason-invalid");
  const before = await subjectsOf(scope, request);
  const output = await run(scope, body);
  const [kind, asked] = describe(name, request);
  const now = (await subjectsOf(scope, request)).values;
  const entries = (values: Values) => Object.entries(values) as [Field, string][];
  const detail: Detail = {
    // Extending several assignments skips exams.
    titles: before.assignments
      .filter(({ exam }) => !exam || name !== "extend-many")
      .map(({ title }) => title),
    values: [
      ...entries(asked).map(([field, after]) => ({ field, after })),
      ...entries(now)
        .map(([field, after]) => ({ field, before: before.values[field], after }))
        .filter((each) => each.before !== each.after),
    ],
  };
  const entry = {
    classId,
    kind,
    reason,
    authorId: scope.viewer.id,
    detail: JSON.stringify(detail),
  };
  const rows = before.members.map(({ id, userId }) =>
    kind === "remove-member" ? { ...entry, removedId: userId } : { ...entry, memberId: id },
  );
  for (const data of batches(rows.length > 0 ? rows : [entry], 100))
    await scope.db.classChange.createMany({ data });
  return output;
}

/** Lets each recorded action take a `reason`, and add an entry to the history when it succeeds. */
export function withHistory<Actions extends Record<string, Action>>(actions: Actions): Actions {
  const recorded = Object.entries(actions).map(([key, run]): [string, Action] => {
    const name = recordedActions.find((each) => each === key);
    return [key, name ? (scope, body) => runRecorded(name, run, scope, body) : run];
  });
  return Object.fromEntries(recorded) as Actions;
}

/** Newest first. Students can read the entries about themselves. */
export async function listChanges(
  scope: Scope,
  only: { memberId?: string; examId?: string; kind?: ClassChange["kind"] } = {},
): Promise<ClassChange[]> {
  await (only.memberId ? requireStudent(scope, { id: only.memberId }) : requireStaff(scope));
  const visible = only.memberId && (await ownChangesFilter(scope.db, scope.viewer.id));
  const name = { select: { name: true } };
  const rows = await scope.db.classChange.findMany({
    where: { classId: scope.classId, ...visible, ...only },
    include: { member: name, removed: name, author: name },
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
  });
  return rows.map(({ id, kind, detail, reason, createdAt, member, removed, author }) => {
    const { titles = [], values = [] } = JSON.parse(detail) as Partial<Detail>;
    const names = { member: (member ?? removed)?.name, author: author?.name };
    return { id, kind: kind as ClassChange["kind"], titles, values, reason, createdAt, ...names };
  });
}
