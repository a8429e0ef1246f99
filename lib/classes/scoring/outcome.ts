/** Reduces a grader's report to the facts that scores and the staff's pages need. */
import { createHash } from "node:crypto";
import { group } from "d3-array";
import { thrownWithoutCauses } from "@/lib/contract/causes";
import { messageWithoutPlaces } from "@/lib/contract/missing-await";
import { isMissionLab } from "@/lib/contract/mission";
import { type MissionResult, missionResultOf } from "@/lib/contract/mission-score";
import { scoreOf } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import { leadOf } from "@/lib/contract/score";
import { keepWholePasses } from "@/lib/contract/split-stages";

/** A digest of how each failed test failed, by test id. */
export type Symptoms = Readonly<Record<string, string>>;

/** The facts that classes need from a report. The report itself can take megabytes. */
export interface AttemptOutcome {
  readonly version: string;
  readonly passed: boolean;
  readonly testsPassed: number;
  readonly tests: number;
  /** The stages whose tests all passed, including hidden ones and those of split-off stages. */
  readonly stages: readonly string[];
  /** The stages whose own tests passed, while a stage that was split from them failed. */
  readonly stagesWithoutParts?: readonly string[] | undefined;
  /** The first test that failed, or `stop:<code>` if the run ended without one. */
  readonly blocker?: string;
  /** How the tests of the blocker's stage failed. Later stages usually fail because they are not written yet. */
  readonly symptoms?: Symptoms;
  /** The score for the lab's open problem, and its lead over the best baseline. */
  readonly score?: { readonly total: number; readonly lead: number };
  /** The goals and the diagnosis of a replay. */
  readonly missionResult?: MissionResult;
}

export function outcomeOf(report: Report): AttemptOutcome {
  const { stop } = report;
  // If a run was caught tampering, the results that it reported before cannot be trusted either.
  const tests = stop?.code === "tampered" ? [] : report.tests;
  const testsByStage = [...group(tests, (test) => test.group)];
  const passing = testsByStage
    .filter(([, ofStage]) => ofStage.every((test) => test.status === "passed"))
    .map(([stage]) => stage);
  const stages = keepWholePasses(report.splitStages ?? [], passing);
  const stagesWithoutParts = passing.filter((stage) => !stages.includes(stage));
  const score = scoreOf(report);
  const missionResult = isMissionLab(report.lab)
    ? missionResultOf({ ...report, tests })
    : undefined;
  const outcome = {
    version: report.labVersion,
    passed: report.verdict === "passed",
    testsPassed: tests.filter((test) => test.status === "passed").length,
    tests: report.tests.length,
    stages,
    ...(stagesWithoutParts.length > 0 && { stagesWithoutParts }),
    ...(score && { score: { total: score.own.total, lead: leadOf(score) } }),
    ...(missionResult && { missionResult }),
  };
  if (outcome.passed) return outcome;
  // Hidden tests run last, but belong to their stage.
  const inStageOrder = testsByStage.flatMap(([, ofStage]) => ofStage);
  return { ...outcome, ...describeFailure(report, inStageOrder) };
}

/** Finds the first failure among these tests, and the symptoms in its stage. */
function describeFailure(
  report: Report,
  tests: Report["tests"],
): Pick<AttemptOutcome, "blocker" | "symptoms"> {
  const { stop } = report;
  // The test during which the run was stopped counts as failed.
  const failed = tests.filter((test) => test.status === "failed" || test.id === stop?.test);
  const [first] = failed;
  if (!first || stop?.code === "compile-error")
    return { blocker: `stop:${stop?.code ?? "load-error"}` };
  const allSymptoms = symptomsOf(report);
  const inStage = failed.filter((test) => test.group === first.group);
  const symptoms = Object.fromEntries(inStage.map(({ id }) => [id, allSymptoms[id] ?? ""]));
  return { blocker: first.id, symptoms };
}

/** A digest of each failure. It leaves out line numbers and stack frames, which differ between two programs with the same bug. */
export function symptomsOf({ tests, stop }: Report): Symptoms {
  const symptoms: Record<string, string> = {};
  for (const { id, status, failure } of tests) {
    if (status !== "failed") continue;
    const facts = [
      failure?.code,
      failure && messageWithoutPlaces(failure),
      failure?.expected,
      failure?.actual,
      failure && thrownWithoutCauses(failure),
    ];
    symptoms[id] = createHash("sha256")
      .update(JSON.stringify(facts))
      .digest("base64url")
      .slice(0, 8);
  }
  if (stop?.test) symptoms[stop.test] = stop.code;
  return symptoms;
}
