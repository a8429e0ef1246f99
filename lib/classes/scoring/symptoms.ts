import { hash } from "node:crypto";
import { thrownWithoutCauses } from "@/lib/contract/causes";
import type { Report } from "@/lib/contract/report";
import { listTestStops } from "@/lib/contract/report-stops";

/** A digest of how each failed test failed, by test id. */
export type FailureDigests = Readonly<Record<string, string>>;

/**
 * Returns a digest of each failure. It leaves out line numbers and stack frames, which differ
 * between two programs with the same bug.
 */
export function symptomsOf(report: Report): FailureDigests {
  const symptoms: Record<string, string> = {};
  for (const { id, status, failure } of report.tests) {
    if (status !== "failed") continue;
    const facts = [
      failure?.code,
      failure?.message?.en,
      failure?.expected,
      failure?.actual,
      failure && thrownWithoutCauses(failure),
    ];
    symptoms[id] = hash("sha256", JSON.stringify(facts), "base64url").slice(0, 8);
  }
  for (const { test, code } of listTestStops(report)) symptoms[test] = code;
  return symptoms;
}
