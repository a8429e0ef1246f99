/** The settings in which a problem set differs from an exam, as the request `save-exam` has them. */
import * as z from "zod";
import { examLimits } from "@/lib/contract/exam";
import { defaultLateDays } from "@/lib/contract/late-rule";
import { Problem } from "@/lib/i18n/problem";
import { parseEditedTime } from "../basics/time";
import type { StoredAssignment } from "../model/assignment-rows";
import { resolveTime } from "./resolve-terms";

const integer = (min: number, max: number) => z.coerce.number().int().min(min).max(max);

export const problemSetSchema = z.object({
  tries: integer(1, examLimits.tries).default(1),
  latePenalty: integer(0, 100).default(100),
  lateDays: integer(0, examLimits.lateDays).default(defaultLateDays),
});

/** Reads a section's times. `closes` is the due date, and without `opens` the set opens at once. */
export function parseDates(
  { opens, closes }: { readonly opens: string; readonly closes: string },
  timeZone: string,
  stored: StoredAssignment | undefined,
): { opensAt: Date | null; dueAt: Date } {
  const opensAt = resolveTime(opens, stored?.opensAt ?? null, timeZone);
  const dueAt = parseEditedTime(closes, stored?.dueAt?.getTime(), timeZone);
  if (opensAt !== null && opensAt >= dueAt) throw new Problem("opens-late");
  return { opensAt, dueAt };
}
