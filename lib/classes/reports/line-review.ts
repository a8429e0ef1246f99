/**
 * Lists the lines of output that students quoted as evidence for a mission's right cause, and that
 * the mission did not recognize. An instructor can accept them.
 */
import { type AcceptedLine, isSameLine } from "../model/accepted-lines";
import type { Member } from "../model/access";
import type { ExamOverview } from "./exam-overview";

export interface LineToReview extends AcceptedLine {
  readonly isAccepted: boolean;
  /** The students who chose this line, each with their own spelling of it. */
  readonly chosenBy: {
    readonly student: Member;
    readonly line: string;
    readonly runId: string;
    /**
     * Whether the line was printed before the student fixed the incident. Only such a line counts
     * as evidence, so if this is false, accepting it earns this student nothing. It is undefined in
     * results that were stored without this fact.
     */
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
  for (const { student, unrecognized } of exam.rows) {
    for (const { runId, isBeforeFix, ...chosen } of unrecognized) {
      const entry = { student, line: chosen.line, runId, isBeforeFix };
      const known = lines.find((each) => isSameLine(each, chosen));
      if (known) known.chosenBy.push(entry);
      else lines.push({ ...chosen, isAccepted: false, chosenBy: [entry] });
    }
  }
  return lines;
}
