/** An instructor's review of the diagnoses with a right cause and an unrecognized line. */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { type Member, requireEditable, type Scope } from "../model/access";
import { type AcceptedLine, isSameLine } from "../model/accepted-lines";
import { recordChange } from "../history/exam-entries";
import { decisionSchema, lockExam } from "./exams";
import { type ExamOverview, getExamOverview } from "../reports/exam-overview";
import { requireExam } from "../model/exam";

export interface LineToReview extends AcceptedLine {
  readonly isAccepted: boolean;
  /** The students who chose this line, each with their own spelling of it. */
  readonly chosenBy: {
    readonly student: Member;
    readonly line: string;
    readonly runId: string;
    /** If false, accepting the line earns this student nothing. Older results don't say. */
    readonly isBeforeFix: boolean | undefined;
  }[];
}

/** The accepted lines, and then those that still cost students points. */
export function linesToReview(exam: ExamOverview): LineToReview[] {
  const lines = exam.acceptedLines.map((line): LineToReview => ({
    ...line,
    isAccepted: true,
    chosenBy: [],
  }));
  for (const { student, unrecognized } of exam.rows)
    for (const { runId, isBeforeFix, ...chosen } of unrecognized) {
      const entry = { student, line: chosen.line, runId, isBeforeFix };
      const known = lines.find((each) => isSameLine(each, chosen));
      if (known) known.chosenBy.push(entry);
      else lines.push({ ...chosen, isAccepted: false, chosenBy: [entry] });
    }
  return lines;
}

export const acceptLineSchema = decisionSchema.extend({
  mission: z.string().max(200),
  cause: z.string().max(200),
  line: z.string().max(10_000),
  /** False withdraws an earlier acceptance. */
  accepted: z.boolean().default(true),
});

/** Accepts a line as evidence of a cause, for every student who has chosen it or will. */
export async function acceptLine(
  scope: Scope,
  { examId, accepted, reason, ...named }: z.infer<typeof acceptLineSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const found = linesToReview(await getExamOverview(scope, examId)).find(
    (each) =>
      each.mission === named.mission &&
      each.cause === named.cause &&
      [each, ...each.chosenBy].some(({ line }) => line === named.line),
  );
  if (!found) throw new Problem("not-found");
  const { mission, cause, line, shape } = found;
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const { acceptedLines } = await requireExam(tx, classId, examId);
    const others = acceptedLines.filter((each) => !isSameLine(each, found));
    const lines = accepted ? [...others, { mission, cause, line, shape }] : others;
    await tx.exam.update({ where: { id: examId }, data: { acceptedLines: JSON.stringify(lines) } });
    await recordChange(tx, scope, {
      examId,
      reason,
      kind: accepted ? "accept-line" : "withdraw-line",
      values: { entry: mission, line },
    });
  });
}
