/** The form of a column that is marked by hand. */
import type * as z from "zod";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/class-marking";
import { type ManualColumn, readRubric } from "../../basics/rubric";
import { requireEditable } from "../../model/access";
import { getColumn, type ManualAssignment } from "../../model/assignments";
import type { Fields } from "../../model/edits";
import type { updateColumnSchema } from "../manual-columns";
import type { EditForm } from "./edit-form";

function listFields(name: string, { rubric, assistantsMayMark }: ManualColumn): Fields {
  return {
    name,
    rubric: JSON.stringify(rubric, ["name", "points"]),
    assistantsMayMark: String(assistantsMayMark),
  };
}

export function toColumnFields({ title, manual }: ManualAssignment): Fields {
  return listFields(title.en, manual);
}

export const columnForm: EditForm<z.infer<typeof updateColumnSchema>> = {
  async load(scope, { assignmentId }) {
    await requireEditable(scope);
    return toColumnFields(await getColumn(scope, assignmentId));
  },
  read: (input) => listFields(input.name, input),
  write: (input, fields) => ({
    ...input,
    name: fields["name"]!,
    rubric: readRubric(fields["rubric"]!),
    assistantsMayMark: fields["assistantsMayMark"] === "true",
  }),
  describe(name, stored, locale) {
    const { column } = messages[locale];
    const value = stored[name] ?? "";
    if (name === "assistantsMayMark")
      return [column.assistants, forms[locale].conflict.flag(value === "true")];
    if (name !== "rubric") return [column.name, value];
    const criteria = readRubric(value).map(({ name, points }) => `${name} (${points})`);
    return [column.rubric, criteria.join(", ")];
  },
};
