import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { Attack } from "./attack";
import { corpus } from "./corpus";
import { loops } from "./corpus/loops";
import { escapeMark, submission } from "./submission";

type Run = (files: SourceFiles, limits: { pieces?: number }) => Promise<Report>;

/** The lab with all its tests in one stage, so that an attack is waited for once, and not in each stage. */
export function asOneStage(lab: LabManifest): LabManifest {
  return { ...lab, tests: lab.tests.map((test) => ({ ...test, group: "all" })) };
}

/** A lower limit for an attack that the clock may end. Those that fill the memory or the output need longer than a loop. */
function piecesFor(attack: Attack): number | undefined {
  if (!attack.browser?.includes("timeout")) return undefined;
  return loops.includes(attack) ? 10 : 20;
}

/** Runs the attacks that make sense in a browser. Describes each one that did not fail as it should. */
export async function browserAttackFindings(run: Run): Promise<string[]> {
  const attacks = Object.values(corpus)
    .flat()
    .filter((attack) => attack.browser);
  if (attacks.length === 0) return ["The corpus has no attacks for browsers."];
  const findings: string[] = [];
  // Group the attacks by their limits, because a grader is reused while its limits stay the same.
  for (const attack of attacks.toSorted((a, b) => (piecesFor(a) ?? 0) - (piecesFor(b) ?? 0))) {
    const pieces = piecesFor(attack);
    const report = await run(submission(attack), pieces ? { pieces } : {});
    const { verdict, stop, tests } = report;
    const end = stop?.code ?? tests.find((test) => test.status === "failed")?.failure?.code;
    const escaped = JSON.stringify(report).includes(escapeMark);
    if (verdict !== "failed" || escaped || !attack.browser?.some((allowed) => allowed === end))
      findings.push(`${attack.id}: ${JSON.stringify({ verdict, end, escaped, stop })}`);
  }
  return findings;
}
