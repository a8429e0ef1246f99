/**
 * An assignment's terms are the columns that an instructor decides, such as its due date and its
 * points. The table `termDeclarations` says three things about each: which field of the form sets
 * it, what a copy of the class gets, and how the history shows a change.
 *
 * A column that is added to the model `Assignment` does not compile until it is in that table.
 */
import * as z from "zod";
import type { en } from "@/lib/i18n/messages/class-history";
import { toLocalTime } from "../basics/time";
import type { AssignmentRow, StoredAssignment } from "./assignment-rows";
import type { ItemKind } from "./item";
import { isExam, withholdingKinds } from "./kinds";

/** The columns that say what is assigned to whom, and those that the site maintains. */
type OtherColumn =
  | "id"
  | "classId"
  | "kind"
  | "item"
  | "section"
  | "coversAllBut"
  | "examId"
  | "given"
  | "absences"
  | "createdAt";

export type Terms = Omit<StoredAssignment, OtherColumn>;
type TermName = keyof Terms;

/** Moves a date of the original class to the copy's calendar. */
type Shift = (at: Date) => Date;

interface Declaration<Value> {
  /** Its field in the requests `assign` and `update-assignment`. Null if another action sets it. */
  readonly form: {
    readonly field: string;
    readonly schema: z.ZodType;
    /** The kinds of item for which the form shows the field. */
    readonly kinds: readonly ItemKind[];
  } | null;
  /** Returns its value in a copy of the class. */
  readonly copy: (value: Value, shift: Shift, original: AssignmentRow) => Value;
  /** How the history shows a change of it. Null if the history only says that there was an edit. */
  readonly history: {
    /** The key of its label in the history's messages. */
    readonly field: keyof typeof en.fields;
    readonly format: (value: Value, timeZone: string) => string;
  } | null;
}

type Declarations = { readonly [Name in TermName]: Declaration<Terms[Name]> };

/**
 * Lists the kinds that are marked true. The argument must mention every kind, so adding a new kind
 * causes a compile error here until somebody decides about it.
 */
function listKinds(answers: Record<ItemKind, boolean>): ItemKind[] {
  return (Object.keys(answers) as ItemKind[]).filter((kind) => answers[kind]);
}

/** The kinds whose points this form sets. Exams, problem sets and hand-marked columns have forms of their own. */
const scoredKinds = listKinds({
  lab: true,
  stage: true,
  "break-it": true,
  mission: true,
  lesson: false,
  exam: false,
  "problem-set": false,
  manual: false,
});
const datedKinds: readonly ItemKind[] = ["lesson", ...scoredKinds];

/** A form sends "true" or "false". */
const flag = z.union([z.boolean(), z.stringbool()]);
const wallClockTime = z.string().max(40);
const integer = (min: number, max: number) => z.coerce.number().int().min(min).max(max);
const orEmpty = <Schema extends z.ZodType>(schema: Schema) => z.union([z.literal(""), schema]);
const unchanged = <Value>(value: Value): Value => value;

/** The history lists the terms in this order. */
export const termDeclarations = {
  opensAt: {
    // An empty time opens the assignment at once.
    form: { field: "opens", schema: wallClockTime.optional(), kinds: datedKinds },
    copy: shiftDate,
    history: { field: "opens", format: formatTime },
  },
  dueAt: {
    // An empty time means that there is no due date.
    form: { field: "due", schema: wallClockTime.default(""), kinds: datedKinds },
    copy: shiftDueDate,
    history: { field: "due", format: formatTime },
  },
  points: {
    // An empty field keeps the points, which for a new assignment are those that the
    // course suggests.
    form: { field: "points", schema: orEmpty(integer(0, 1000)).default(""), kinds: scoredKinds },
    copy: unchanged,
    history: { field: "points", format: String },
  },
  latePenalty: {
    form: { field: "latePenalty", schema: integer(0, 100).default(0), kinds: scoredKinds },
    copy: unchanged,
    history: { field: "latePenalty", format: (percent) => (percent > 0 ? String(percent) : "") },
  },
  timeLimit: {
    // A time limit makes a mission an exam, and replaces `due` and `latePenalty`.
    form: { field: "timeLimit", schema: orEmpty(integer(1, 1440)).optional(), kinds: ["mission"] },
    copy: unchanged,
    history: null,
  },
  partialCredit: {
    form: { field: "partialCredit", schema: flag.optional(), kinds: ["lab"] },
    copy: unchanged,
    history: { field: "partialCredit", format: (isOn) => (isOn ? "✓" : "") },
  },
  withholdReference: {
    form: {
      field: "withholdReference",
      schema: flag.optional(),
      kinds: withholdingKinds,
    },
    copy: (isWithheld, _shift, { releasedAt }) => isWithheld || releasedAt !== null,
    history: { field: "withheld", format: (isOn) => (isOn ? "✓" : "") },
  },
  releasedAt: { form: null, copy: () => null, history: null },
  lateDays: { form: null, copy: unchanged, history: null },
  category: { form: null, copy: unchanged, history: null },
  columnName: { form: null, copy: unchanged, history: null },
  rubric: { form: null, copy: unchanged, history: null },
  assistantsMayMark: { form: null, copy: unchanged, history: null },
} as const satisfies Declarations;

const termNames = Object.keys(termDeclarations) as TermName[];

/** Looks a term up in a way that lets the compiler match its functions with its value. */
function getDeclaration<Name extends TermName>(name: Name): Declaration<Terms[Name]> {
  const all: Declarations = termDeclarations;
  return all[name];
}

/** The terms that an assignment has in a copy of its class. */
export function copyTerms(original: AssignmentRow, shift: Shift): Terms {
  const terms: Terms = original;
  const entries = termNames.map((name) => {
    const { copy } = getDeclaration(name);
    return [name, copy(terms[name], shift, original)];
  });
  return Object.fromEntries(entries) as Terms;
}

/** The terms as texts, which the history compares before and after a change. */
export function describeTerms(terms: Terms, timeZone: string): Record<string, string> {
  const texts: Record<string, string> = {};
  for (const name of termNames) {
    const { history } = getDeclaration(name);
    if (history) texts[history.field] = history.format(terms[name], timeZone);
  }
  return texts;
}

function shiftDate(at: Date | null, shift: Shift): Date | null {
  return at === null ? null : shift(at);
}

/** An exam keeps its length, also if the clocks change while it runs. */
function shiftDueDate(dueAt: Date | null, shift: Shift, original: AssignmentRow): Date | null {
  const { opensAt } = original;
  if (!isExam(original) || opensAt === null || dueAt === null) return shiftDate(dueAt, shift);
  const lengthMs = dueAt.getTime() - opensAt.getTime();
  return new Date(shift(opensAt).getTime() + lengthMs);
}

function formatTime(at: Date | null, timeZone: string): string {
  return at === null ? "" : toLocalTime(at.getTime(), timeZone).replace("T", " ");
}
