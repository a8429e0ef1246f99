/** Measures a built-in lab's `notNeededBy`. */
import type { LabManifest } from "@/lib/contract/lab";
import { finishingStage, listEditable } from "@/lib/contract/partial-solution";
import type { Report, SourceFiles } from "@/lib/contract/report";

type StagesByFile = Record<string, string[]>;

/** For each file, finds the later stages that the solution passes with the starter of that file. */
export async function measureUnneededFiles(
  lab: LabManifest,
  solution: SourceFiles,
  grade: (files: SourceFiles) => Promise<Report>,
): Promise<StagesByFile> {
  const ids = lab.groups.map(({ id }) => id);
  const notNeededBy: StagesByFile = {};

  for (const path of listEditable(lab)) {
    const finished = ids.indexOf(finishingStage(lab, path) ?? "");
    const later = finished < 0 ? [] : ids.slice(finished + 1);
    if (later.length === 0) continue;

    const report = await grade({ ...solution, [path]: lab.starter[path] ?? "" });
    const passed = later.filter((stage) => passesStage(lab, report, stage));
    if (passed.length > 0) notNeededBy[path] = passed;
  }

  return notNeededBy;
}

function passesStage(lab: LabManifest, { tests }: Report, stage: string): boolean {
  return lab.tests
    .filter(({ group }) => group === stage)
    .every(({ id }) => tests.some((test) => test.id === id && test.status === "passed"));
}

/** The text of a lab.ts with that field, which is left out if it is empty. It needs formatting. */
export function withUnneededFiles(source: string, notNeededBy: StagesByFile): string {
  const without = source.replace(/^ *notNeededBy: *\{[^}]*\},\n/m, "");
  if (Object.keys(notNeededBy).length === 0) return without;

  return without.replace(
    /^ *buildsOn:/m,
    (next) => `notNeededBy: ${JSON.stringify(notNeededBy)},\n${next}`,
  );
}
