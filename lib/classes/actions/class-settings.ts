/** Edits and deletes a class. */
import * as z from "zod";
import { checkName } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { newClassCode } from "../basics/codes";
import { classSchema } from "../members/classes";
import { requireEditable, requireInstructor, type Scope } from "../model/access";
import type { WithSkipped } from "../model/skipped";
import { moveDates } from "./move-dates";

export const settingsSchema = classSchema.extend({
  /** Whether the existing dates keep their moment or their time of day if the time zone changes. */
  datesKeep: z.enum(["moment", "time-of-day"]).default("moment"),
});
export type SettingsInput = z.infer<typeof settingsSchema>;

export async function updateClass(
  scope: Scope,
  { datesKeep, ...settings }: SettingsInput,
): Promise<WithSkipped> {
  const { id, timeZone } = await requireEditable(scope);
  const data = { ...settings, name: checkName(settings.name) };
  await scope.db.class.update({ where: { id }, data });
  const movesDates = datesKeep === "time-of-day" && settings.timeZone !== timeZone;
  return movesDates ? moveDates(scope, timeZone, settings.timeZone) : { skipped: [] };
}

export async function replaceCode(scope: Scope): Promise<void> {
  const { id } = await requireEditable(scope);
  await scope.db.class.update({ where: { id }, data: { code: newClassCode() } });
}

/**
 * Deletes a class, which must be archived. Its students keep their accounts, submissions and
 * passes.
 */
export async function deleteClass(scope: Scope): Promise<void> {
  const { id, archivedAt } = await requireInstructor(scope);
  if (!archivedAt) throw new Problem("class-active");
  await scope.db.class.delete({ where: { id } });
}
