import type { Experiment, LabManifest } from "@/lib/contract/lab";
import { advice, asHouseRule, finding, type Finding } from "../../shared/checks/finding";
import { requiredMinutes, type StageSize } from "../../shared/stage-size/stage-sizes";

/** Checks the stages in lab.ts: their minutes, their tests, the milestone, the opening and the experiment. */
export function stageFindings({
  groups,
  tests,
  stages,
  milestone,
  experiment,
  opening,
  splitFrom,
  givenStages = [],
}: Pick<
  LabManifest,
  | "groups"
  | "tests"
  | "stages"
  | "milestone"
  | "opening"
  | "experiment"
  | "splitFrom"
  | "givenStages"
>): Finding[] {
  const ids = groups.map((group) => group.id);
  const missing = ids.filter((group) => !((stages[group] ?? 0) > 0));
  const unknown = [...Object.keys(stages), ...givenStages].filter((stage) => !ids.includes(stage));
  const withoutVisibleTest = ids.filter((group) =>
    tests.every((test) => test.group !== group || test.hidden),
  );
  const withoutHiddenTest = ids.filter(
    (group) => !tests.some((test) => test.group === group && test.hidden),
  );

  return [
    finding(
      "each stage has a duration",
      [
        ...missing.map(
          (group) => `add the minutes for "${group}" to lab.ts: stages: { ${quoteKey(group)}: 20 }`,
        ),
        ...unknown.map((stage) => `lab.ts has the stage "${stage}", which the tests do not have`),
      ].join("; "),
      "lab.ts 的 stages 要列出 tests.ts 里每个分组的 id 和预计的分钟数，不能多也不能少。",
    ),
    ...(splitFrom ? [splitFinding(ids, splitFrom)] : []),
    finding(
      "each stage has a visible test",
      withoutVisibleTest
        .map((group) => `"${group}" has only hidden tests. Move them to a group in tests.ts`)
        .join("; "),
      "每个阶段至少要有一个学生看得到的测试，写在 tests.ts 里。",
    ),
    asHouseRule(
      advice(
        "each stage has a hidden test",
        withoutHiddenTest.length > 0
          ? `a table of the visible answers could pass ${withoutHiddenTest.map((group) => `"${group}"`).join(", ")}. Add a case with other names and numbers to hidden.ts (see "Hidden tests" in docs/authoring-labs.md)`
          : undefined,
      ),
    ),
    ...(milestone
      ? [
          finding(
            "the milestone is a stage before the last",
            ids.slice(0, -1).includes(milestone.stage)
              ? undefined
              : `lab.ts names "${milestone.stage}". Use one of: ${ids.slice(0, -1).join(", ")}`,
          ),
        ]
      : []),
    ...(experiment
      ? [
          finding(
            "the experiment names a stage, an option and visible tests",
            findExperimentProblem(experiment, ids, tests),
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

/** Compares the minutes in the lab.ts of a built-in lab with the computed ones. */
export function minutesFinding(
  { id, stages }: Pick<LabManifest, "id" | "stages">,
  sizes: readonly StageSize[],
): Finding {
  const wrong = sizes.filter((size) => stages[size.id] !== requiredMinutes(size, stages[size.id]));
  const problems = wrong.map((size) => `"${size.id}" needs ${size.minutes} minutes`);
  return finding(
    "each stage has a minute for each line, plus its reading and thought",
    problems.length > 0 ? `${problems.join(", ")}. Run npm run generate -- ${id}` : undefined,
  );
}

function splitFinding(
  ids: readonly string[],
  splitFrom: Readonly<Record<string, string>>,
): Finding {
  const problems = Object.entries(splitFrom).flatMap(([stage, original]) => {
    const unknown = [stage, original].find((id) => !ids.includes(id));
    if (unknown !== undefined) return `there is no stage "${unknown}"`;
    if (Object.hasOwn(splitFrom, original))
      return `"${original}" was split from "${splitFrom[original]}", so name that for "${stage}" too`;
    const isBefore = ids.indexOf(stage) < ids.indexOf(original);
    return isBefore ? [] : `"${stage}" must come before "${original}"`;
  });
  return finding(
    "`splitFrom` leads from new stages to later, older ones",
    problems.join("; "),
    "splitFrom 的键是新拆出的阶段，值是它原来所属的阶段；新阶段要排在原阶段之前。",
  );
}

function quoteKey(key: string): string {
  return /^[A-Za-z_]\w*$/.test(key) ? key : JSON.stringify(key);
}

function findExperimentProblem(
  { stage, options, answer, tests: named }: Experiment,
  stages: readonly string[],
  tests: LabManifest["tests"],
): string | undefined {
  if (!stages.includes(stage)) return `its stage is "${stage}". Use one of: ${stages.join(", ")}`;
  if (!options[answer])
    return `its answer is ${answer}, but its options count from 0 to ${options.length - 1}`;
  if (named.length === 0) return "it names no test";
  const unknown = named.find((id) => !tests.some((test) => test.id === id && !test.hidden));
  return unknown && `"${unknown}" is not a visible test`;
}
