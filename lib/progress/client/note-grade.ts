import { groupEvidence } from "@/lib/contract/evidence";
import type { Report } from "@/lib/contract/report";
import { readEvidence } from "@/lib/contract/report-evidence";
import { currentReader, noteReader } from "./reader";

/** Adds a grade to the reader's evidence at once. The next page asks the account again. */
export function noteGrade(lab: string, report: Report): void {
  const graded = readEvidence(report, { source: "server", at: Date.now() });
  const known = Object.entries(currentReader().evidence);
  noteReader({ evidence: groupEvidence([...known, [lab, graded]]), askedAt: 0 });
}
