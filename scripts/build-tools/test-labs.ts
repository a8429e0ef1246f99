/**
 * Stops the build if a lab's tests give wrong code a pass, or fail its solution. Arguments name the
 * labs; without any, it takes all. A lab is tested again only after it has changed. Needs build/labs.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import type { LabManifest } from "@/lib/contract/lab";
import { digest, readText, writeFileAtomic } from "@/lib/files";
import { createGraderPool } from "@/lib/grader/server/pool";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import { labIds, labSources, type LabSources } from "@/lib/lab-folder/sources";
import { readAuditedLab } from "../shared/checks/audit/audit";
import { breakItFindings } from "../shared/checks/break-it";
import { findingLines, type Finding } from "../shared/checks/finding";
import { solutionFindings } from "../shared/checks/grades";
import { isBuiltInLab } from "../shared/checks/recorded-cost";
import { findWeakTests, wrongCodeFinding } from "../shared/checks/wrong-code";
import { createPassLister, findPassingMutants } from "../shared/checks/wrong-code/wrong-solutions";
import { optimizeLate } from "../shared/short-lived";
import { mutantRuns } from "./mutant-runs";
import { isOwnLab, onlyLanguage, root } from "./project";

optimizeLate();

const buildDir = path.join(root, "build");
const records = path.join(buildDir, "tested-labs");
const concurrency = Math.min(availableParallelism(), 4);
const pool = createGraderPool({ size: concurrency, buildDir, revealHidden: true });

async function judge(lab: LabSources, manifest: LabManifest): Promise<Finding[]> {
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

async function testLab(id: string): Promise<void> {
  const manifestText = readText(path.join(buildDir, "labs", id, "manifest.json")) ?? "";
  const manifest = JSON.parse(manifestText) as LabManifest;
  const lab = labSources(path.join(root, "labs", id), manifest);
  const { version, groups } = manifest;
  const sources = [version, groups, lab.starter, lab.solution, lab.mutants, readBreakIt(lab)];
  const inputs = digest(JSON.stringify(sources));
  const record = path.join(records, id);
  if (readText(record) === inputs) return;

  const failed = (await judge(lab, manifest)).filter(({ problem }) => problem);
  if (failed.length === 0) return writeFileAtomic(record, inputs);

  const lines = findingLines(failed, (await onlyLanguage()) === "zh");
  console.error([`labs/${id}`, ...lines].join("\n  "));
  process.exitCode = 1;
}

const named = process.argv.slice(2);
try {
  await pLimit(concurrency).map(named.length > 0 ? named : labIds(root).filter(isOwnLab), testLab);
} finally {
  await pool.close();
}
