/** Checks that a lab's simulated tests do what they appear to do. */
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { declarationOf, type TestLine } from "@/lib/contract/test-sources";
import { readText } from "@/lib/files";
import { authorNotesFile, type AuthorNotes } from "@/lib/grader/publish/exempt-tests";
import { warning, type Finding } from "../../../shared/checks/finding";
import { auditLab, type Audit, type AuditedLab } from "./audit";
import { findEmptyLoops } from "./empty-loops";

/** Call this only if the reference passes with seed 1, because nothing stops an endless loop. */
export function checkBuiltSimulations(
  buildDir: string,
  manifest: LabManifest,
  solution: SourceFiles,
): Promise<Finding[]> {
  const read = (name: string) => readText(path.join(buildDir, "labs", manifest.id, name));
  const notes = JSON.parse(read(authorNotesFile) ?? "{}") as Partial<AuthorNotes>;
  const bundle = read(manifest.bundles.full) ?? "";
  return checkSimulations({ manifest, bundle, lines: notes.lines, solution }, notes.earlierRules);
}

export async function checkSimulations(
  lab: AuditedLab,
  earlierRules: AuthorNotes["earlierRules"] = [],
): Promise<Finding[]> {
  const audit = await auditLab(lab);
  const tests = [...audit.tests];
  const exempt = earlierRules.map(
    ([id, failure]) =>
      `${namePlace(lab, id)}: the solution fails this test, so it runs as in Reconcile 1.3, where wrong code may pass it and correct code may fail. There, one or two processes never crash, all processes share the student's module variables, async code may stall, and node:assert is less exact. Fix the solution or the test.\n      ${failure.replaceAll("\n", "\n    ")}`,
  );
  const rules = exempt.length > 0 ? [warning("every test follows the current rules", exempt)] : [];
  if (tests.every(([, { runs }]) => runs === 0)) return rules;

  const mistakes = tests.flatMap(([id, test]) =>
    test.listMistakes().map(({ at, message }) => `${namePlace(lab, id, at)}: ${message}`),
  );
  for (const { test, at, message } of await findEmptyLoops(lab, audit))
    mistakes.push(`${namePlace(lab, test, at)}: ${message}`);
  const counts = tests
    .filter(([, test]) => !test.counts.isEmpty)
    .map(
      ([id, { counts, runs }]) =>
        `\n    ${id}, in ${runs} run${runs === 1 ? "" : "s"}: ${counts.describe()}`,
    );
  return [
    ...rules,
    { what: counts.length > 0 ? `faults happened:${counts.join("")}` : "no test has faults" },
    warning("simulated tests do what they appear to", [
      ...mistakes,
      ...(await findUnneededDisk(lab, audit)),
    ]),
  ];
}

function namePlace({ lines }: AuditedLab, test: string, line?: TestLine): string {
  const at = line ?? (lines && declarationOf(lines, test));
  return at ? `${at.path}:${at.line}` : test;
}

/** Repeats the tests in which a process recovers, with disks that forget everything. One must fail. */
async function findUnneededDisk(lab: AuditedLab, { tests }: Audit): Promise<string[]> {
  const only = [...tests].flatMap(([id, { hasRecovered }]) => (hasRecovered ? id : []));
  const [first] = only;
  if (first === undefined) return [];
  const { hasPassed } = await auditLab(lab, { only, failFast: true, erasesDisks: true });
  const message =
    "The solution passes every test even if a crash erases its disk, so code without a disk may pass too. After a restart, assert on something that was stored before the crash.";
  return hasPassed ? [`${namePlace(lab, first)}: ${message}`] : [];
}
