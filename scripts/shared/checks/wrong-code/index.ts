/** Finds the ways in which a lab would give wrong code a pass. They fail `check`, and stop a build. */
import { readTestModules } from "@/lib/grader/publish/vitest/modules";
import type { LabSources } from "@/lib/lab-folder/sources";
import type { AuditedLab } from "../audit/audit";
import { finding, type Finding } from "../finding";
import { findIdleAssertions } from "./idle-assertions";
import { findVoidChecksInSuite, findVoidChecksInVitestFiles } from "./void-tests";
import { findFreePasses, type ListPassed } from "./wrong-solutions";

export function wrongCodeFinding(problems: readonly string[]): Finding {
  return finding(
    "tests against wrong code",
    problems.length > 0 ? ["wrong code would pass these tests.", ...problems].join("\n    ") : "",
    "这些测试发现不了错误的代码，改正之前课程无法发布。请按每一条后面的说明修改。",
  );
}

/** Call this only if the solution passes. Each line names a cause and its remedy. */
export async function findWeakTests(
  lab: LabSources,
  audited: AuditedLab,
  listPassed: ListPassed,
): Promise<string[]> {
  const causes = [...findVoidChecks(lab, audited), ...(await findIdleAssertions(audited))];
  // Wrong code also passes because of these causes, which would only be said twice.
  return causes.length > 0 ? causes : findFreePasses(lab, audited, listPassed);
}

function findVoidChecks(lab: LabSources, { manifest, lines }: AuditedLab): string[] {
  if (!manifest.hasTimers) return findVoidChecksInSuite(lines?.files ?? [], lab.solution);
  const modules = readTestModules(lab.folder, lab.definition.files);
  return findVoidChecksInVitestFiles(modules, lab.solution);
}
