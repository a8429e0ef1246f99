/** Checks that a lab's simulated tests catch wrong code. */
import { mutantsFile } from "@/lib/contract/source-changes";
import { applyMutant } from "@/lib/grader/mutant";
import type { LabSources } from "@/lib/lab-folder/sources";
import { advice, asHouseRule, warning, type Finding } from "../../../shared/checks/finding";
import { runAltered, withErasedDisks } from "./altered-run";
import {
  auditLab,
  namePlace,
  type Audit,
  type AuditedLab,
} from "../../../shared/checks/audit/audit";
import { MistakeTrials, type FailsTest } from "./mistake-trials";

/** Call this only if the reference passes with seed 1, because nothing stops its endless loop. */
export async function checkSimulations(
  lab: AuditedLab,
  { starter, mutants }: Pick<LabSources, "starter" | "mutants">,
  fails: FailsTest,
): Promise<Finding[]> {
  const audit = await auditLab(lab);
  const wrong = mutants.map((mutant) => ({
    name: `mutant ${mutant.name}`,
    files: applyMutant(lab.solution, mutant),
    killedBy: mutant.killedBy,
  }));
  const trials = new MistakeTrials(
    lab,
    audit,
    [...wrong, { name: "the starter", files: starter }],
    fails,
  );

  const slips = [...audit.tests].flatMap(([id, test]) =>
    test
      .listSlips()
      .filter(({ isFatal }) => !isFatal)
      .map(({ at, message }) => `${namePlace(lab, id, at)}: ${message}`),
  );
  slips.push(...findSparedStores(lab, audit), ...(await findUnneededDisk(lab, audit)));

  return [
    ...(await judgeFaults(lab, audit, trials)),
    ...(await judgeInvariants(lab, audit, trials)),
    ...(await judgeAssertions(trials)),
    // No list of slips is complete, so their absence earns no tick.
    ...(slips.length > 0 ? [warning("simulations are set up as intended", slips)] : []),
  ];
}

async function judgeFaults(
  lab: AuditedLab,
  audit: Audit,
  trials: MistakeTrials,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  const unneeded: string[] = [];

  for (const [id, { asksForFaults, counts, runs }] of audit.tests) {
    if (!asksForFaults) continue;

    const happened = `${runs} run${runs === 1 ? "" : "s"} with ${counts.describe() || "no fault at all"}`;
    const caught = await trials.findCaughtByFaults(id);
    if (caught) {
      findings.push({ what: `${caught.name} fails ${id} because of its faults (${happened})` });
    } else {
      unneeded.push(
        `${namePlace(lab, id)}: no mistake fails ${id} because of its faults (${happened}).`,
      );
    }
  }
  if (unneeded.length === 0) return findings;

  const remedy = `Add a mistake that only those faults reveal to ${mutantsFile}. If it passes, see that the faults are injected, hit a busy process and last long enough, and that the test asserts after them.`;
  return [...findings, warning("each test's faults catch a mistake", [...unneeded, remedy])];
}

async function judgeInvariants(
  lab: AuditedLab,
  audit: Audit,
  trials: MistakeTrials,
): Promise<Finding[]> {
  const all = [...audit.tests].flatMap(([id, { invariants }]) =>
    [...invariants].map(([key, { name, at }]) => ({ key, name, place: namePlace(lab, id, at) })),
  );
  if (all.length === 0) return [];

  const violated = await trials.findViolatedInvariants();
  const problems = all
    .filter(({ key }) => !violated.has(key))
    .map(({ name, place }) => `${place}: no mistake violates "${name}".`);
  const remedy = `Add such a mistake to ${mutantsFile}. If it passes, see that the invariant looks at the student's state, and returns false or a string when it is violated.`;
  return [
    warning("each invariant catches a mistake", problems.length > 0 ? [...problems, remedy] : []),
  ];
}

/** This is only advice, because most labs have sound assertions for which nobody has written a mistake. */
async function judgeAssertions(trials: MistakeTrials): Promise<Finding[]> {
  const idle = await trials.listIdleAssertions();
  if (idle.length === 0) return [];

  const remedy = `Add such a mistake to ${mutantsFile}. If it passes, the assertion is too weak.`;
  return [
    asHouseRule(
      advice(
        "each simulation's assertions catch a mistake",
        `no mistake fails at ${idle.join(", ")}. ${remedy}`,
      ),
    ),
  ];
}

/** A mutant has its mistake in every process, so it fails even if the crashes always spare one of them. */
function findSparedStores(lab: AuditedLab, { tests }: Audit): string[] {
  const crashing = [...tests].filter(([, { counts }]) => counts.count("crash") > 0);
  const isSpared = (name: string) => crashing.every(([, { counts }]) => !counts.hasCrashed(name));

  return crashing.flatMap(([id, test]) =>
    test
      .listStores()
      .filter(isSpared)
      .map(
        (name) =>
          `${namePlace(lab, id)}: No test crashes "${name}", although the solution stores data there. Crash it too, or add it to the plan's \`processes\`.`,
      ),
  );
}

/** Repeats the tests in which a process recovers, with disks that forget everything. One must fail. */
async function findUnneededDisk(lab: AuditedLab, { tests, events }: Audit): Promise<string[]> {
  const only = [...tests].flatMap(([id, { hasRecovered }]) => (hasRecovered ? id : []));
  const [first] = only;
  if (first === undefined) return [];

  const failure = await runAltered(lab, events, {
    files: lab.solution,
    only,
    alteration: withErasedDisks,
  });
  const message =
    "The solution passes every test even if a crash erases its disk, so code without a disk may pass too. After a restart, assert on something that was stored before the crash.";
  return failure === undefined ? [`${namePlace(lab, first)}: ${message}`] : [];
}
