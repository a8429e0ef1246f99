/**
 * Grading all mutants would add many minutes to a build. So one is graded only when a student has
 * failed the test that catches it and someone looks; the result is kept until the lab changes.
 */
import type { Report, SourceFiles } from "@/lib/contract/report";
import { createJsonReader } from "@/lib/db/json-column";
import type { Database } from "@/lib/db";
import { hashPacked, packFiles } from "@/lib/progress/files";
import type { CatalogLab } from "../model/catalog";
import { type AttemptOutcome, type Symptoms, symptomsOf } from "../scoring/outcome";
import type { KnownFailures } from "./mistakes";

export interface WrongSolution {
  readonly mistake: string;
  readonly killedBy: string;
  /** All files of the lab. */
  readonly files: SourceFiles;
}

const readSymptoms = createJsonReader<Symptoms>("MutantRun.symptoms");
const hashOf = (files: SourceFiles) => hashPacked(packFiles(files));

/** What is known so far, and what still has to be graded to explain these attempts. */
export async function loadKnownFailures(
  db: Database,
  lab: CatalogLab,
  mutants: readonly WrongSolution[],
  attempts: readonly AttemptOutcome[],
): Promise<{ known: KnownFailures; missing: SourceFiles[] }> {
  const current = attempts.filter(({ version }) => version === lab.version);
  const failed = new Set(current.flatMap(({ symptoms = {} }) => Object.keys(symptoms)));
  const wanted = mutants.filter(({ killedBy }) => failed.has(killedBy));
  const rows = await db.mutantRun.findMany({ where: { lab: lab.id, labVersion: lab.version } });
  const runs = new Map(rows.map((row) => [row.filesHash, readSymptoms(row.symptoms)]));
  const needed = wanted.length > 0 ? [lab.starter, ...wanted.map(({ files }) => files)] : [];
  return {
    known: {
      starter: runs.get(hashOf(lab.starter)) ?? {},
      mutants: wanted.map(({ mistake, files }) => ({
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
