/**
 * Reduces a grader's report to the facts that scores and the staff's pages need.
 *
 * A lab's tests are grouped in stages. The course sometimes splits a stage: the stage keeps its id,
 * and some of its tests move to new stages, which are called its parts.
 */
import { type StageOutcome, wholeLab } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import { isMissionLab } from "@/lib/contract/mission";
import { type MissionResult, missionResultOf } from "@/lib/contract/mission-score";
import { scoreOf } from "@/lib/contract/open-problem";
import type { Report, Stop } from "@/lib/contract/report";
import { listTrustedTests } from "@/lib/contract/report-stages";
import { leadOf } from "@/lib/contract/score";

/** The facts that classes need from a report. The report itself can take megabytes. */
export interface AttemptOutcome {
  readonly version: string;
  readonly passed: boolean;
  readonly testsPassed: number;
  readonly tests: number;
  /** The stages whose tests all passed, including hidden tests and the tests of their parts. */
  readonly stages: readonly string[];
  /** The stages whose own tests passed, but that have a part that failed. */
  readonly stagesWithoutParts?: readonly string[] | undefined;
  /** Why the run ended early, if it did. */
  readonly stop?: Stop["code"];
  /**
   * The score for the lab's open problem, which is an optional task with a numeric result. `lead`
   * compares it with the best of the lab's baseline solutions.
   */
  readonly score?: { readonly total: number; readonly lead: number };
  /** For a mission: the goals that the student reached, and the cause that they named. */
  readonly missionResult?: MissionResult;
}

export function outcomeOf(report: Report): AttemptOutcome {
  const tests = listTrustedTests(report);
  const evidence = readEvidence(report, { source: "server", at: 0 });
  const ofStages = evidence.filter(({ stage }) => stage !== wholeLab);
  const listStages = (outcome: StageOutcome): string[] =>
    ofStages.filter(({ result }) => result === outcome).map(({ stage }) => stage);
  const stages = listStages("passed");
  const stagesWithoutParts = listStages("passed-alone");
  const score = scoreOf(report);
  const missionResult = isMissionLab(report.lab)
    ? missionResultOf({ ...report, tests })
    : undefined;
  // A limit that ends the run after a test has failed is not the reason for the verdict.
  const isStopFirst = report.stop?.test || tests.every(({ status }) => status !== "failed");
  return {
    version: report.labVersion,
    passed: report.verdict === "passed",
    testsPassed: tests.filter((test) => test.status === "passed").length,
    tests: report.tests.length,
    stages,
    ...(stagesWithoutParts.length > 0 && { stagesWithoutParts }),
    ...(score && { score: { total: score.own.total, lead: leadOf(score) } }),
    ...(missionResult && { missionResult }),
    ...(report.stop && isStopFirst && { stop: report.stop.code }),
  };
}
