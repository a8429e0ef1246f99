import pLimit from "p-limit";
import { readWrongSolutions } from "../labs";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { FirstFailure } from "@/lib/classes/reports/mistakes";
import { loadKnownFailures, saveMutantRun } from "@/lib/classes/reports/mutant-runs";
import type { SourceFiles } from "@/lib/contract/report";
import { database } from "@/lib/db";
import { mistakeText } from "@/lib/grader/mutant";
import { createGraderPool } from "@/lib/grader/server/pool";
import type { Locale } from "@/lib/i18n/locales";
import { recordSeed } from "@/lib/progress/submissions";
import { serverStopping } from "./events";

const oneAtATime = pLimit(1);
const queuedLabs = new Set<string>();

/** How the mutants that could explain these failures behave. `pending` of them are being graded in the background. */
export async function knownFailures(
  lab: CatalogLab,
  failures: readonly FirstFailure[],
  locale: Locale,
) {
  const mutants = await readWrongSolutions(lab);
  const { known, missing } = await loadKnownFailures(
    database(),
    lab,
    mutants.map((mutant) => ({ ...mutant, mistake: mistakeText(mutant)[locale] })),
    failures,
  );
  if (missing.length > 0 && !queuedLabs.has(lab.id)) {
    queuedLabs.add(lab.id);
    oneAtATime(() => gradeMutants(lab.id, missing))
      .catch((error: unknown) => console.error(`Could not grade the mutants of ${lab.id}:`, error))
      .finally(() => queuedLabs.delete(lab.id));
  }
  return { known, pending: missing.length };
}

/** Uses a separate grader, so that no student's submission waits behind the mutants. */
async function gradeMutants(lab: string, mutants: readonly SourceFiles[]): Promise<void> {
  const pool = createGraderPool({ size: 1 });
  const signal = serverStopping();
  try {
    for (const files of mutants) {
      const report = await pool.grade({ lab, files, seed: recordSeed, signal });
      if (signal.aborted) return;
      if (report.verdict === "error") throw new Error(report.stop?.message);
      await saveMutantRun(database(), files, report);
    }
  } finally {
    await pool.close();
  }
}
