/**
 * For a mission in an exam, a student names the cause of a failure, and quotes a line of output as
 * evidence. The cause can be right although the mission does not recognize that line. This action
 * lets an instructor accept the line.
 */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { addExamEntry } from "../history/exam-entries";
import { isSameLine } from "../model/accepted-lines";
import { requireEditable, type Scope } from "../model/access";
import { lockExam, requireExam } from "../model/exam";
import { getExamOverview } from "../reports/exam-overview";
import { linesToReview } from "../reports/line-review";
import { decisionSchema } from "./exam-decisions";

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
  const overview = await getExamOverview(scope, examId);
  const ofCause = linesToReview(overview).filter(
    ({ mission, cause }) => mission === named.mission && cause === named.cause,
  );
  // The review lists similar lines as one entry. The request may name the entry's own line, or the
  // exact line that one of the students quoted.
  const isNamed = ({ line }: { line: string }): boolean => line === named.line;
  const found = ofCause.find((each) => isNamed(each) || each.chosenBy.some(isNamed));
  if (!found) throw new Problem("not-found");
  const { mission, cause, line, shape } = found;
  await scope.db.$transaction(async (tx) => {
    await lockExam(tx, examId);
    const { acceptedLines } = await requireExam(tx, classId, examId);
    const others = acceptedLines.filter((each) => !isSameLine(each, found));
    const lines = accepted ? [...others, { mission, cause, line, shape }] : others;
    await tx.exam.update({ where: { id: examId }, data: { acceptedLines: JSON.stringify(lines) } });
    await addExamEntry(tx, scope, {
      examId,
      reason,
      kind: accepted ? "accept-line" : "withdraw-line",
      values: { entry: mission, line },
    });
  });
}
