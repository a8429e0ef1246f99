/** The form of an assignment's terms. Each section has its own fields, such as `due A`. */
import * as exams from "@/lib/i18n/messages/class-exams";
import * as references from "@/lib/i18n/messages/class-references";
import * as messages from "@/lib/i18n/messages/classes";
import { toLocalTime } from "../../basics/time";
import { requireEditable } from "../../model/access";
import { type Assignment, loadAssignments } from "../../model/assignments";
import { type Fields, fillShown, splitName } from "../../model/edits";
import { parseItem } from "../../model/item";
import { isExam } from "../../model/kinds";
import { termDeclarations } from "../../model/terms";
import { formTerms, type FormTerm, kindsWithTerm, termsSchema } from "../../model/terms-form";
import { type AssignmentUpdate, loadNamedRows } from "../assignments";
import { type EditForm, formatTime, labelSection } from "./edit-form";

const fieldOf = (term: FormTerm): string => termDeclarations[term].form.field;

function listFields(assignment: Assignment, terms: readonly FormTerm[], timeZone: string) {
  const values = { ...assignment, timeLimit: isExam(assignment) ? assignment.timeLimit : null };
  return terms.map((term): [string, string] => {
    const value = values[term];
    const isTime = value !== null && (term === "opensAt" || term === "dueAt");
    const text = isTime ? toLocalTime(Number(value), timeZone) : String(value ?? "");
    return [`${fieldOf(term)} ${assignment.section}`, text];
  });
}

/** The terms that an assignment's dialog has. */
function listShownTerms({ kind, item }: Assignment): FormTerm[] {
  if (kind === "mission-exam") return ["opensAt", "timeLimit", "points"];
  return formTerms.filter((term) => kindsWithTerm(term).includes(parseItem(item).kind));
}

/** @param assignments the assignments of one piece of work */
export function toAssignmentFields(assignments: readonly Assignment[], timeZone: string): Fields {
  return Object.fromEntries(
    assignments.flatMap((each) => listFields(each, listShownTerms(each), timeZone)),
  );
}

function listSections(fields: Fields): string[] {
  return [...new Set(Object.keys(fields).map((name) => splitName(name)[1]))];
}

export const assignmentForm: EditForm<AssignmentUpdate> = {
  async load(scope, input) {
    const { id: classId, timeZone } = await requireEditable(scope);
    const ids = (await loadNamedRows(scope, input)).map(({ row }) => row.id);
    const named = (await loadAssignments(scope, classId)).filter(({ id }) => ids.includes(id));
    return Object.fromEntries(named.flatMap((each) => listFields(each, formTerms, timeZone)));
  },

  read({ bySection, ...terms }, shown) {
    const sections =
      bySection ?? listSections(shown).map((section) => ({ section, onlyDates: false }));
    const values = sections.flatMap((own) =>
      Object.entries(own.onlyDates ? own : { ...terms, ...own }).map(([field, value]) => [
        `${field} ${own.section}`,
        value,
      ]),
    );
    return fillShown(shown, Object.fromEntries(values));
  },

  write(input, fields) {
    const sections = input.bySection?.map(({ section }) => section) ?? listSections(fields);
    const bySection = sections.map((section) => {
      const values = formTerms.map(fieldOf).map((field) => [field, fields[`${field} ${section}`]]);
      return { ...termsSchema.parse(Object.fromEntries(values)), section };
    });
    return { ...input, bySection };
  },

  describe(name, stored, locale) {
    const { work, assignments } = messages[locale];
    const [field, section] = splitName(name);
    const value = stored[name] ?? "";
    const choice = value === "true" ? "true" : "false";
    const lines: Record<string, [string, string]> = {
      opens: [work.opens, formatTime(value)],
      due: [work.due, formatTime(value)],
      points: [assignments.points, value],
      latePenalty: [assignments.penalty, value],
      timeLimit: [exams[locale].setup.timeLimit, value],
      partialCredit: [assignments.credit, assignments.credits[choice]],
      withholdReference: [references[locale].label, references[locale].choices[choice]],
    };
    const [label, text] = lines[field] ?? [field, value];
    return [labelSection(label, section), text];
  },
};
