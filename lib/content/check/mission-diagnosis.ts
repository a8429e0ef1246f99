import { fewestChoices } from "@/lib/contract/mission-diagnosis";
import { placeholder } from "@/lib/contract/mission-variant";
import type { MissionFile } from "../schema/mission";

type Problem = readonly [path: readonly PropertyKey[], message: string];

/** Checks that a mission's labels, evidence and decoys make a fair choice. */
export function findDiagnosisProblems({
  causes,
  causesAtOnce,
  decoys = [],
}: MissionFile): Problem[] {
  if (decoys.length === 0 && !causes.some(({ label, evidence }) => label ?? evidence)) return [];
  if (causes.length <= causesAtOnce)
    return [[["causes"], "a diagnosis needs more causes than a seed picks"]];
  const problems: Problem[] = [];
  for (const [i, cause] of causes.entries()) {
    if (!cause.label || !cause.evidence)
      problems.push([["causes", i], "for a diagnosis, every cause needs `label` and `evidence`"]);
    for (const field of ["evidence", "sharedEvidence"] as const) {
      if ([cause[field] ?? []].flat().some(matchesEmptyLine))
        problems.push([["causes", i, field], `\`${field}\` must not match an empty line`]);
    }
  }
  const missing = fewestChoices - causes.length - decoys.length;
  if (missing > 0) {
    problems.push([
      ["causes"],
      `a diagnosis needs ${fewestChoices} choices. Add ${missing} more to \`decoys\``,
    ]);
  }
  const labels = [
    ...causes.flatMap(({ label }, i) => (label ? [{ label, path: ["causes", i, "label"] }] : [])),
    ...decoys.map((label, i) => ({ label, path: ["decoys", i] })),
  ];
  for (const [i, { label, path }] of labels.entries()) {
    if ((label.en + label.zh).search(placeholder) >= 0)
      problems.push([path, "a label is shown on every seed, so it can't have parameters"]);
    else if (labels.slice(0, i).some((other) => other.label.en === label.en))
      problems.push([path, "another cause or decoy has the same label"]);
  }
  return problems;
}

const matchesEmptyLine = (source: string): boolean => new RegExp(source).test("");
