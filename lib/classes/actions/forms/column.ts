/** The form of a column that is marked by hand. */
import type * as z from "zod";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/class-marking";
import { type ManualColumn, readRubric } from "../../basics/rubric";
import { toLocalTime } from "../../basics/time";
import { requireEditable } from "../../model/access";
import { getColumn, type ManualAssignment } from "../../model/assignments";
import type { Fields } from "../../model/edits";
import type { updateColumnSchema } from "../manual-columns";
import { type EditForm, formatTime } from "./edit-form";

function listFields(
  name: string,
  due: string,
  { rubric, assistantsMayMark }: ManualColumn,
): Fields {
  return {
    name,
    due,
    rubric: JSON.stringify(rubric, ["name", "points"]),
    assistantsMayMark: String(assistantsMayMark),
  };
}

export function toColumnFields(
  { title, dueAt, manual }: ManualAssignment,
  timeZone: string,
): Fields {
  return listFields(title.en, dueAt === null ? "" : toLocalTime(dueAt, timeZone), manual);
}

export const columnForm: EditForm<z.infer<typeof updateColumnSchema>> = {
  async load(scope, { assignmentId }) {
    const { timeZone } = await requireEditable(scope);
    return toColumnFields(await getColumn(scope, assignmentId), timeZone);
  },
  read: (input, shown) => listFields(input.name, input.due ?? shown["due"] ?? "", input),
  write: (input, fields) => ({
    ...input,
    name: fields["name"]!,
    due: fields["due"]!,
    rubric: readRubric(fields["rubric"]!),
    assistantsMayMark: fields["assistantsMayMark"] === "true",
  }),
  describe(name, stored, locale) {
    const { column } = messages[locale];
    const value = stored[name] ?? "";
    if (name === "assistantsMayMark")
      return [column.assistants, forms[locale].conflict.flag(value === "true")];
    if (name === "due") return [column.due, formatTime(value)];
    if (name !== "rubric") return [column.name, value];
    const criteria = readRubric(value).map(({ name, points }) => `${name} (${points})`);
    return [column.rubric, criteria.join(", ")];
  },
};
