import { type Evidence, type StageOutcome, wholeLab } from "./evidence";
import type { Report } from "./report";
import { listPassingStages, listReportedStages, listVisiblyPassedStages } from "./report-stages";
import type { StageReference } from "./split-stages";

/**
 * Returns the evidence of a run: one entry for each stage, and one for the whole lab.
 * @param stages the lab's stages at the time. A grade of the server records those that matter
 */
export function readEvidence(
  report: Report,
  { source, at }: Pick<Evidence, "source" | "at">,
  stages: readonly StageReference[] = report.splitStages ?? [],
): Evidence[] {
  const passing = source === "server" ? listPassingStages(report) : listVisiblyPassedStages(report);
  const failing = stages.filter(({ id }) => !passing.includes(id));
  function readResult(stage: string): StageOutcome {
    if (stage === wholeLab) return report.verdict === "passed" ? "passed" : "failed";
    if (!passing.includes(stage)) return "failed";
    return failing.some(({ splitFrom }) => splitFrom === stage) ? "passed-alone" : "passed";
  }
  const { labVersion } = report;
  const ids = [...listReportedStages(report), wholeLab];
  return ids.map((stage) => ({ stage, source, labVersion, result: readResult(stage), at }));
}
