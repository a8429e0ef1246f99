/** Each section that has an exam or a problem set gets an assignment with its own times. */
import { greatest } from "d3-array";
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { sectionKey } from "../basics/sections";
import { minuteMs, parseEditedTime } from "../basics/time";
import type { StoredAssignment } from "../model/assignment-rows";
import { appliesTo, joinSections } from "../model/audience";
import { pointsOfTasks, requireExam } from "../model/exam";
import { examItem, problemSetItem } from "../model/item";
import type { Terms } from "../model/terms";
import type { FormValues } from "../model/terms-form";
import { shiftExtensions } from "./assignments";
import { parseDates } from "./problem-set-terms";

/**
 * Local times in the class's time zone. Without `closes`, the exam closes one time limit after
 * `opens`, so all students take it at the same time.
 */
export const windowSchema = z.object({
  opens: z.string().max(40),
  closes: z.string().max(40).default(""),
});

type SectionTimes = z.infer<typeof windowSchema> & { readonly section: string };

/**
 * Reads the opening and closing time of a section or a make-up.
 * @param stored the times before the edit
 */
export function parseWindow(
  { opens, closes }: z.infer<typeof windowSchema>,
  timeLimit: number,
  timeZone: string,
  stored?: { readonly opensAt: Date | null; readonly dueAt: Date | null },
): { opensAt: Date; dueAt: Date } {
  const opensAt = parseEditedTime(opens, stored?.opensAt?.getTime(), timeZone);
  const earliest = new Date(opensAt.getTime() + timeLimit * minuteMs);
  const dueAt = closes ? parseEditedTime(closes, stored?.dueAt?.getTime(), timeZone) : earliest;
  if (dueAt < earliest) throw new Problem("exam-closes-early");
  return { opensAt, dueAt };
}

export function checkSections(times: readonly SectionTimes[]): void {
  const keys = new Set(times.map(({ section }) => sectionKey(section)));
  const repeatsSection = keys.size < times.length;
  // An empty section is the whole class.
  const mixesClassAndSections = keys.has("") && keys.size > 1;
  if (keys.size === 0 || repeatsSection || mixesClassAndSections)
    throw new Problem("exam-sections-invalid");
}

/** The terms that all sections have in common. */
export type SharedTerms = Pick<Terms, "timeLimit" | "lateDays" | "latePenalty">;

/** One section's times, with its stored assignment if it already has the exam. */
export interface SectionPlan {
  readonly section: string;
  readonly opensAt: Date | null;
  readonly dueAt: Date;
  readonly row: StoredAssignment | undefined;
}

export function planSections(
  times: readonly SectionTimes[],
  { timeLimit }: SharedTerms,
  stored: readonly StoredAssignment[],
  timeZone: string,
): SectionPlan[] {
  return times.map(({ section, ...window }) => {
    const row = stored.find((each) => sectionKey(each.section) === sectionKey(section));
    const dates =
      timeLimit === null
        ? parseDates(window, timeZone, row)
        : parseWindow(window, timeLimit, timeZone, row);
    return { section, row, ...dates };
  });
}

/** Gives each section its assignment of the exam, and deletes those of the other sections. */
export async function storeSections(
  tx: Queryable,
  exam: { classId: string; examId: string; category: string | null | undefined },
  shared: SharedTerms,
  sections: readonly SectionPlan[],
): Promise<void> {
  const { classId, examId, category } = exam;
  // Extra time in an exam keeps its length. An extension of a problem set keeps its date.
  const isTimed = shared.timeLimit !== null;
  const keptIds = sections.flatMap(({ row }) => row?.id ?? []);
  const extraTimes = await removeSections(tx, { examId, id: { notIn: keptIds } });
  const { tasks } = await requireExam(tx, classId, examId);
  const last = greatest(sections, ({ dueAt }) => dueAt);
  for (const { row, section, opensAt, dueAt } of sections) {
    const terms: FormValues = {
      ...shared,
      opensAt,
      dueAt,
      points: pointsOfTasks(tasks),
      partialCredit: false,
      withholdReference: false,
    };
    if (row) {
      await tx.assignment.update({ where: { id: row.id }, data: { ...terms, section } });
      if (isTimed) await shiftExtensions(tx, row.id, Number(dueAt) - Number(row.dueAt));
      continue;
    }
    // A student without a section gets the last time, and keeps their extra time too.
    const coversAllBut = section === last?.section ? joinSections(sections) : null;
    const extensions = extraTimes
      .filter(({ member }) => appliesTo({ section, coversAllBut }, member))
      .map(({ member, until, ms }) => ({
        memberId: member.id,
        dueAt: isTimed ? new Date(Number(dueAt) + ms) : until,
      }));
    const item = isTimed ? examItem(examId) : problemSetItem(examId);
    const kind = isTimed ? "exam" : "problem-set";
    const data = { ...terms, classId, section, examId, kind, item, category };
    await tx.assignment.create({ data: { ...data, extensions: { create: extensions } } });
  }
}

/**
 * Deletes the exam's assignments for the sections that no longer take it. It throws if one of them
 * has a student's sitting, an override or an excuse. It returns the students' extra time in those
 * sections, so that the caller can give it to them again in a section that replaces theirs.
 */
async function removeSections(
  tx: Queryable,
  where: { examId: string; id: { notIn: string[] } },
): Promise<{ member: { id: string; section: string }; until: Date; ms: number }[]> {
  const hasSitting = { sittings: { some: { member: { role: "student" } } } };
  const hasDecision = { adjustments: { some: { undoneAt: null } } };
  const inUse = await tx.assignment.count({ where: { ...where, OR: [hasSitting, hasDecision] } });
  if (inUse > 0) throw new Problem("exam-started");
  const extensions = await tx.extension.findMany({
    where: { assignment: where },
    include: { member: true, assignment: true },
  });
  await tx.assignment.deleteMany({ where });
  // An extension that was left in a student's former section no longer applies.
  return extensions
    .filter(({ member, assignment }) => appliesTo(assignment, member))
    .map(({ member, assignment, dueAt }) => ({
      member,
      until: dueAt,
      ms: Number(dueAt) - Number(assignment.dueAt),
    }));
}
