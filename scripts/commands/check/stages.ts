import type { LabManifest } from "@/lib/contract/lab";
import { finding, newRule, type Finding } from "./finding";

/** A stage is an evening's beginning: what takes longer has a good place to stop inside. */
const mostMinutes = 25;

/** That lab.ts gives each stage its minutes, and none too many. */
export function stageFindings({
  groups,
  tests,
  stages,
  milestone,
  opening,
}: Pick<LabManifest, "groups" | "tests" | "stages" | "milestone" | "opening">): Finding[] {
  const ids = groups.map((group) => group.id);
  const missing = ids.filter((group) => !((stages[group] ?? 0) > 0));
  const unknown = Object.keys(stages).filter((stage) => !ids.includes(stage));
  const long = ids.filter((group) => (stages[group] ?? 0) > mostMinutes);
  const unseen = ids.filter((group) => tests.every((test) => test.group !== group || test.hidden));
  return [
    finding(
      "each stage has its minutes",
      [
        ...missing.map(
          (group) =>
            `write the minutes of "${group}" into lab.ts: stages: { ${quoted(group)}: 20 }`,
        ),
        ...unknown.map(
          (stage) => `lab.ts gives minutes to "${stage}", which is not a group of tests.ts`,
        ),
      ].join("; "),
    ),
    newRule(
      `no stage takes more than ${mostMinutes} minutes`,
      long
        .map(
          (group) =>
            `"${group}" takes ${stages[group]}: make two groups of it in tests.ts, each with its own part of the instructions`,
        )
        .join("; "),
    ),
    newRule(
      "students see tests of each stage",
      unseen
        .map((group) => `"${group}" has hidden tests only: put them into a group of tests.ts`)
        .join("; "),
    ),
    ...(milestone
      ? [
          finding(
            "the milestone is a stage before the last",
            ids.slice(0, -1).includes(milestone.stage)
              ? undefined
              : `lab.ts names "${milestone.stage}": write one of ${ids.slice(0, -1).join(", ")}`,
          ),
        ]
      : []),
    ...(opening
      ? [
          finding(
            "the opening's steps name visible tests of the first stage",
            opening.steps
              .filter(
                (step) =>
                  !tests.some(
                    ({ id, group, hidden }) => id === step.test && group === ids[0] && !hidden,
                  ),
              )
              .map((step) => `"${step.test}" is not one`)
              .join("; "),
          ),
        ]
      : []),
  ];
}

function quoted(key: string): string {
  return /^[A-Za-z_]\w*$/.test(key) ? key : JSON.stringify(key);
}
