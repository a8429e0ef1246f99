/** The form of a class's settings. */
import * as messages from "@/lib/i18n/messages/classes";
import { classSchema } from "../../members/classes";
import { type ClassRow, requireEditable } from "../../model/access";
import { type Fields, fillShown } from "../../model/edits";
import type { SettingsInput } from "../class-settings";
import type { EditForm } from "./edit-form";

export function toSettingsFields({ name, timeZone, admission }: ClassRow): Fields {
  return { name, timeZone, admission };
}

export const settingsForm: EditForm<SettingsInput> = {
  load: async (scope) => toSettingsFields(await requireEditable(scope)),
  read: (input, shown) => fillShown(shown, input),
  write: ({ datesKeep }, fields) => ({ ...classSchema.parse(fields), datesKeep }),
  describe(name, stored, locale) {
    const { settings } = messages[locale];
    const admissions: Fields = settings.admissions;
    if (name === "admission") return [settings.admission, admissions[stored[name]!]];
    return [name === "name" ? settings.name : settings.timeZone, stored[name]];
  },
};
