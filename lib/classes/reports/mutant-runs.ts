/**
 * Stores how a lab's mutants fail. A mutant is the reference solution with one typical mistake, and
 * a student whose code fails in the same way has probably made that mistake.
 *
 * Grading all mutants would add many minutes to a build. So a mutant is graded only when a page has
 * to explain a failure of the test that catches it. The result is kept until the lab changes.
 */
import type { Report, SourceFiles } from "@/lib/contract/report";
import { createJsonReader } from "@/lib/db/json-column";
import type { Database } from "@/lib/db";
import { hashPacked, packFiles } from "@/lib/progress/files";
import type { CatalogLab } from "../model/catalog";
import { type FailureDigests, symptomsOf } from "../scoring/symptoms";
import type { FirstFailure, KnownFailures } from "./mistakes";

export interface WrongSolution {
  readonly mistake: string;
  /** The id of the test that catches it. */
  readonly killedBy: string;
  /** All files of the lab. */
  readonly files: SourceFiles;
}

const readSymptoms = createJsonReader<FailureDigests>("MutantRun.symptoms");
const hashOf = (files: SourceFiles) => hashPacked(packFiles(files));

/**
 * Returns the stored failures that could explain these failures, and the code that is not graded
 * yet.
 */
export async function loadKnownFailures(
  db: Database,
  lab: CatalogLab,
  mutants: readonly WrongSolution[],
  failures: readonly FirstFailure[],
): Promise<{ known: KnownFailures; missing: SourceFiles[] }> {
  const current = failures.filter(({ version }) => version === lab.version);
  const failedTests = new Set(current.flatMap(({ symptoms = {} }) => Object.keys(symptoms)));
  const relevant = mutants.filter(({ killedBy }) => failedTests.has(killedBy));
  const rows = await db.mutantRun.findMany({ where: { lab: lab.id, labVersion: lab.version } });
  const runs = new Map(rows.map((row) => [row.filesHash, readSymptoms(row.symptoms)]));
  const needed = relevant.length > 0 ? [lab.starter, ...relevant.map(({ files }) => files)] : [];
  return {
    known: {
      starter: runs.get(hashOf(lab.starter)) ?? {},
      mutants: relevant.map(({ mistake, files }) => ({
        mistake,
        symptoms: runs.get(hashOf(files)) ?? {},
      })),
    },
    missing: needed.filter((files) => !runs.has(hashOf(files))),
  };
}

export async function saveMutantRun(
  db: Database,
  files: SourceFiles,
  report: Report,
): Promise<void> {
  const { lab, labVersion } = report;
  const key = { lab, labVersion, filesHash: hashOf(files) };
  const symptoms = JSON.stringify(symptomsOf(report));
  await db.mutantRun.deleteMany({ where: { lab, labVersion: { not: labVersion } } });
  await db.mutantRun.upsert({
    where: { lab_labVersion_filesHash: key },
    create: { ...key, symptoms },
    update: { symptoms },
  });
}
