import { mode } from "d3-array";
import { hasLatePenalty } from "@/lib/classes/model/kinds";
import type { StudentRecord } from "@/lib/classes/reports/student-record";

type Work = StudentRecord["work"][number];

/** The percentage that a student loses for each day, if this work can be late at all. */
export function findLatePenalty({ assignment, result }: Work): number | undefined {
  return hasLatePenalty(assignment) && result.dueAt !== null ? assignment.latePenalty : undefined;
}

/** The most common late penalty, which a page states once. Only rows that differ state their own. */
export function findUsualPenalty(work: readonly Work[]): number | undefined {
  return mode(work.flatMap((each) => findLatePenalty(each) ?? []));
}
