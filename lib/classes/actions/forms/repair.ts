/** The form that repairs an exam's question or mission. */
import * as messages from "@/lib/i18n/messages/class-exams";
import { requireEditable, type Scope } from "../../model/access";
import type { Fields } from "../../model/edits";
import type { Task } from "../../model/exam";
import type { Repair } from "../../model/repairs";
import { type CorrectionInput, type NamedEntry, requireTasks } from "../corrections";
import { type EditForm, parseField } from "./edit-form";

/** @param tasks the tasks that may draw the entry */
export function toRepairFields(tasks: readonly Task[], source: string): Fields {
  const repair = tasks.find(({ repairs }) => repairs.has(source))?.repairs.get(source);
  return { repair: repair ? JSON.stringify(repair) : "" };
}

export async function loadRepairFields(scope: Scope, entry: NamedEntry): Promise<Fields> {
  const { id: classId } = await requireEditable(scope);
  return toRepairFields(await requireTasks(scope.db, classId, entry), entry.source);
}

/** Each repair is a new decision, so it always counts as edited. */
export const repairForm: EditForm<CorrectionInput> = {
  load: loadRepairFields,
  read: () => ({ repair: "new" }),
  write: (input) => input,
  describe(name, stored, locale) {
    const { fields, applied } = messages[locale].correction;
    const repair = stored[name] ? parseField<Repair>(stored, name) : undefined;
    return [fields.label, applied[repair?.correction ?? "none"]];
  },
};
