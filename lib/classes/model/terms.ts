/**
 * An assignment's terms are the columns that an instructor decides. Each is declared here once, for
 * the form, the copy of a class and the history. A new column does not compile until it is declared.
 */
import * as z from "zod";
import type { Database } from "@/lib/db";
import type { en } from "@/lib/i18n/messages/class-history";
import { toLocalTime } from "../basics/time";
import { isExamRow } from "./audience";
import type { ItemKind } from "./item";

type Row = Awaited<ReturnType<Database["assignment"]["findFirstOrThrow"]>>;

/** The columns that say what is assigned to whom, and those that the site maintains. */
type OtherColumn =
  "id" | "classId" | "item" | "section" | "examId" | "given" | "absences" | "createdAt";

export type Terms = Omit<Row, OtherColumn>;
type TermName = keyof Terms;

/** Moves a date of the original class to the copy's calendar. */
type Shift = (at: Date) => Date;

interface Declaration<Value> {
  /** Its field in the requests `assign` and `update-assignment`. Null if another action sets it. */
  readonly form: {
    readonly field: string;
    readonly schema: z.ZodType;
    /** The kinds of item to which it applies. */
    readonly kinds: readonly ItemKind[];
  } | null;
  /** Returns its value in a copy of the class. */
  readonly copy: (value: Value, shift: Shift, original: Row) => Value;
  /** How the history shows a change of it. Null if the history only says that there was an edit. */
  readonly history: {
    readonly field: keyof typeof en.fields;
    readonly format: (value: Value, timeZone: string) => string;
  } | null;
}

const scoredKinds = ["lab", "stage", "break-it", "mission"] as const;
const datedKinds = ["lesson", ...scoredKinds] as const;

/** A form sends "true" or "false". */
const flag = z.union([z.boolean(), z.stringbool()]);
const wallClockTime = z.string().max(40);
const integer = (min: number, max: number) => z.coerce.number().int().min(min).max(max);
const orEmpty = <Schema extends z.ZodType>(schema: Schema) => z.union([z.literal(""), schema]);

const keep = <Value>(value: Value): Value => value;
const shiftDate = (at: Date | null, shift: Shift): Date | null => (at === null ? null : shift(at));

/** An exam keeps its length, also if the clocks change while it runs. */
function shiftDueDate(dueAt: Date | null, shift: Shift, original: Row): Date | null {
  const { opensAt } = original;
  if (!isExamRow(original) || opensAt === null || dueAt === null) return shiftDate(dueAt, shift);
  const lengthMs = dueAt.getTime() - opensAt.getTime();
  return new Date(shift(opensAt).getTime() + lengthMs);
}

const formatTime = (at: Date | null, timeZone: string): string =>
  at === null ? "" : toLocalTime(at.getTime(), timeZone).replace("T", " ");

/** An update that leaves out an optional field keeps its value. The history lists terms in this order. */
const declarations = {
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
    // An empty field means the points that the course suggests. The server cannot verify reading, so a lesson has none.
    form: { field: "points", schema: orEmpty(integer(0, 1000)).default(""), kinds: scoredKinds },
    copy: keep,
    history: { field: "points", format: String },
  },
  latePenalty: {
    form: { field: "latePenalty", schema: integer(0, 100).default(0), kinds: scoredKinds },
    copy: keep,
    history: { field: "latePenalty", format: (percent) => (percent > 0 ? String(percent) : "") },
  },
  timeLimit: {
    // It makes a mission an exam, and replaces `due` and `latePenalty`.
    form: { field: "timeLimit", schema: orEmpty(integer(1, 1440)).optional(), kinds: ["mission"] },
    copy: keep,
    history: null,
  },
  partialCredit: {
    form: { field: "partialCredit", schema: flag.optional(), kinds: ["lab"] },
    copy: keep,
    history: { field: "partialCredit", format: (isOn) => (isOn ? "✓" : "") },
  },
  withholdReference: {
    form: {
      field: "withholdReference",
      schema: flag.optional(),
      kinds: ["lab", "stage", "mission"],
    },
    copy: keep,
    history: null,
  },
  category: { form: null, copy: keep, history: null },
  columnName: { form: null, copy: keep, history: null },
  rubric: { form: null, copy: keep, history: null },
  assistantsMayMark: { form: null, copy: keep, history: null },
} as const satisfies Declarations;

type Declarations = { readonly [Name in TermName]: Declaration<Terms[Name]> };
type Declared = keyof typeof declarations;
type FormOf<Name extends Declared> = (typeof declarations)[Name]["form"];

/** The names of the terms that the form has. */
export type FormTerm = { [Name in Declared]: FormOf<Name> extends null ? never : Name }[Declared];

const termNames = Object.keys(declarations) as TermName[];

function declarationOf<Name extends TermName>(name: Name): Declaration<Terms[Name]> {
  const all: Declarations = declarations;
  return all[name];
}

type FormShape = { [Name in FormTerm as FormOf<Name>["field"]]: FormOf<Name>["schema"] };

const formFields = termNames.flatMap((name) => declarationOf(name).form ?? []);

/** The terms as a request has them. Times are on the wall clock of the class's zone. */
export const termsSchema = z.object(
  Object.fromEntries(formFields.map(({ field, schema }) => [field, schema])) as FormShape,
);
export type TermsInput = z.infer<typeof termsSchema>;

export const kindsWithTerm = (name: FormTerm): readonly ItemKind[] => declarations[name].form.kinds;

/** The terms that an assignment has in a copy of its class. */
export function copyTerms(original: Row, shift: Shift): Terms {
  const entries = termNames.map((name) => [
    name,
    declarationOf(name).copy(original[name], shift, original),
  ]);
  return Object.fromEntries(entries) as Terms;
}

/** The texts that the history compares, by its names for them. */
export function describeTerms(terms: Terms, timeZone: string): Record<string, string> {
  const texts: Record<string, string> = {};
  for (const name of termNames) {
    const { history } = declarationOf(name);
    if (history) texts[history.field] = history.format(terms[name], timeZone);
  }
  return texts;
}
