import { describeNeededRules } from "@/lib/contract/compat/earlier-rules";
import type { LabManifest } from "@/lib/contract/lab";
import { finding, warning, type Finding } from "../../../shared/checks/finding";

/** Fails for the tests that the solution passes only under the rules of 1.3, and warns about those that keep them. */
export function earlierRulesFindings(manifest: LabManifest): Finding[] {
  const kept = (manifest.earlierRules ?? []).map(
    (id) =>
      `lab.ts: \`earlierRules\` lists ${id}, so wrong code may pass it and correct code may fail. In Reconcile 1.3, one or two processes never crash, all processes share the student's module variables, async code may stall, and node:assert is less exact.`,
  );
  const findings = [
    finding("solution passes under the current rules", describeNeededRules(manifest)),
    warning("every test follows the current rules", kept),
  ];
  return findings.filter(({ problem, suggestion }) => problem ?? suggestion);
}
