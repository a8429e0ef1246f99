/** Grades labs against wrong code. A lab is tested again only after it has changed. Needs build/labs. */
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import type { LabManifest } from "@/lib/contract/lab";
import { digest, readText } from "@/lib/files";
import { SavedValue } from "@/lib/files/saved-value";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import type { Refusals } from "@/lib/lab-folder/refusals";
import { labSources, type LabSources } from "@/lib/lab-folder/sources";
import { readAuditedLab } from "../shared/checks/audit/audit";
import { breakItFindings } from "../shared/checks/break-it";
import { findingLines, type Finding } from "../shared/checks/finding";
import { solutionFindings } from "../shared/checks/grades";
import { isBuiltInLab } from "../shared/checks/recorded-cost";
import { findWeakTests, wrongCodeFinding } from "../shared/checks/wrong-code";
import { createPassLister, findPassingMutants } from "../shared/checks/wrong-code/wrong-solutions";
import { mutantRuns } from "./mutant-runs";
import { onlyLanguage, root } from "./project";

const buildDir = path.join(root, "build");
const records = path.join(buildDir, "tested-labs");

async function judge(pool: GraderPool, lab: LabSources, manifest: LabManifest): Promise<Finding[]> {
  const listPassed = createPassLister(pool, manifest);
  const { caught, starterFails } = await mutantRuns(lab, manifest, buildDir);
  const mutants = await findPassingMutants(lab, manifest, caught, listPassed);
  // A built-in lab has a mutant for nearly every test, and more would slow down every first start.
  if (isBuiltInLab(manifest.id) && starterFails) return [wrongCodeFinding(mutants)];

  const report = await pool.grade({ lab: manifest.id, files: lab.solution, seed: 1 });
  if (report.verdict !== "passed") return solutionFindings(manifest.id, [report]);

  const audited = readAuditedLab(buildDir, manifest, lab.solution);
  return [
    wrongCodeFinding([...(await findWeakTests(lab, audited, listPassed)), ...mutants]),
    ...(await breakItFindings(lab, buildDir, pool, "deep")),
  ];
}

/** Resolves to the reason if the lab is refused. */
async function testLab(pool: GraderPool, id: string): Promise<string | undefined> {
  const manifestText = readText(path.join(buildDir, "labs", id, "manifest.json")) ?? "";
  const manifest = JSON.parse(manifestText) as LabManifest;
  const lab = labSources(path.join(root, "labs", id), manifest);
  const { version, groups } = manifest;
  const sources = [version, groups, lab.starter, lab.solution, lab.mutants, readBreakIt(lab)];
  const passed = new SavedValue<true>(path.join(records, id), () =>
    digest(JSON.stringify(sources)),
  );
  if (passed.read()) return undefined;

  const failed = (await judge(pool, lab, manifest)).filter(({ problem }) => problem);
  if (failed.length === 0) {
    passed.write(true);
    return undefined;
  }

  const lines = findingLines(failed, (await onlyLanguage()) === "zh");
  return [`labs/${id}`, ...lines].join("\n  ");
}

/** Resolves to the labs whose tests give wrong code a pass, or fail their solution. */
export async function testLabs(ids: readonly string[]): Promise<Refusals> {
  const concurrency = Math.min(availableParallelism(), 4);
  const pool = createGraderPool({ size: concurrency, buildDir, revealHidden: true });
  try {
    const reasons = await pLimit(concurrency).map(ids, (id) => testLab(pool, id));
    return Object.fromEntries(ids.flatMap((id, at) => (reasons[at] ? [[id, reasons[at]]] : [])));
  } finally {
    await pool.close();
  }
}
