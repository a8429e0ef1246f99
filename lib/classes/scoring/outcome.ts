/**
 * Reduces a grader's report to the facts that scores and the staff's pages need.
 *
 * A lab's tests are grouped in stages. The course sometimes splits a stage: the stage keeps its id,
 * and some of its tests move to new stages, which are called its parts.
 */
import { createHash } from "node:crypto";
import { group } from "d3-array";
import { thrownWithoutCauses } from "@/lib/contract/causes";
import { messageWithoutPlaces } from "@/lib/contract/missing-await";
import { isMissionLab } from "@/lib/contract/mission";
import { type MissionResult, missionResultOf } from "@/lib/contract/mission-score";
import { scoreOf } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import { listPassingStages, listTrustedTests } from "@/lib/contract/report-stages";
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
  /** The stages whose tests all passed, including hidden tests and the tests of their parts. */
  readonly stages: readonly string[];
  /** The stages whose own tests passed, but that have a part that failed. */
  readonly stagesWithoutParts?: readonly string[] | undefined;
  /** The first test that failed, or `stop:<code>` if the run ended without one. */
  readonly blocker?: string;
  /**
   * How the tests in the blocker's stage failed. Later stages are left out, because they usually
   * fail only for lack of code that the student has yet to write.
   */
  readonly symptoms?: Symptoms;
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
  const passing = listPassingStages(report);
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
  // Hidden tests run last, so the report lists them at its end. Sorting the tests by stage makes
  // the first failure one from the earliest stage that fails.
  const testsByStage = group(tests, (test) => test.group);
  const inStageOrder = [...testsByStage.values()].flat();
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

/**
 * Returns a digest of each failure. It leaves out line numbers and stack frames, which differ
 * between two programs with the same bug.
 */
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
