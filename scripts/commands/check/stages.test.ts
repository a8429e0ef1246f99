import { expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import { findingLines, type Finding } from "../../shared/checks/finding";
import { minutesFinding, stageFindings } from "./stages";

const title = { en: "Keys", zh: "键" };

function findings(
  stages: Record<string, number>,
  tests: Partial<LabManifest["tests"][number]>[] = [{}, { group: "rate-limited" }],
  more: Pick<LabManifest, "milestone" | "opening" | "experiment" | "splitFrom"> = {},
): Finding[] {
  return stageFindings({
    ...more,
    stages,
    groups: ["queue", "rate-limited"].map((id) => ({ id, title })),
    tests: tests.map((test) => ({ id: "a", group: "queue", title, hidden: false, ...test })),
  });
}

function problems(...lab: Parameters<typeof findings>): string[] {
  return findings(...lab).flatMap(({ problem }) => problem ?? []);
}

it("accepts a long stage", () => {
  expect(problems({ queue: 90, "rate-limited": 5 })).toEqual([]);
});

it("says what to write for a stage without minutes", () => {
  expect(problems({ queue: 20 })).toEqual([
    'add the minutes for "rate-limited" to lab.ts: stages: { "rate-limited": 20 }',
  ]);
  expect(problems({ queue: 0, "rate-limited": 5 })).toEqual([
    'add the minutes for "queue" to lab.ts: stages: { queue: 20 }',
  ]);
});

it("names minutes of a stage that does not exist", () => {
  expect(problems({ queue: 20, "rate-limited": 5, later: 5 })).toEqual([
    'lab.ts has the stage "later", which the tests do not have',
  ]);
});

it("refuses fewer minutes than the computed ones, and accepts more unless thought is computed", () => {
  const size = { id: "queue", lines: 20, minutes: 22 };
  const problemWith = (queue: number, thought = 0) =>
    minutesFinding({ id: "keys", stages: { queue } }, [{ ...size, thought }]).problem;
  expect(problemWith(21)).toBe('"queue" needs 22 minutes. Run npm run generate -- keys');
  expect([problemWith(22), problemWith(40)]).toEqual([undefined, undefined]);
  expect([problemWith(22, 1), problemWith(23, 1)]).toEqual([undefined, problemWith(21)]);
});

it.each([
  [{ queue: "rate-limited" }, []],
  [{ queue: "later" }, ['there is no stage "later"']],
  [{ "rate-limited": "queue" }, ['"rate-limited" must come before "queue"']],
  [{ queue: "queue" }, [expect.stringContaining('"queue" was split from')]],
])("checks splitFrom: %j", (splitFrom, expected) => {
  expect(problems({ queue: 5, "rate-limited": 5 }, undefined, { splitFrom })).toEqual(expected);
});

it("refuses a milestone at the lab's end, and a step of the opening that is not of the first stage", () => {
  const tests = [{}, { id: "b", group: "rate-limited" }];
  const named = (stage: string, test: string) =>
    problems({ queue: 20, "rate-limited": 5 }, tests, {
      milestone: { stage, title, built: title },
      opening: {
        figure: { name: "queue", caption: title, text: title },
        steps: [{ test, task: title, hint: title }],
        done: title,
      },
    });
  expect(named("queue", "a")).toEqual([]);
  expect(named("rate-limited", "b")).toEqual([
    'lab.ts names "rate-limited". Use one of: queue',
    '"b" is not one',
  ]);
});

it("refuses a stage that students see no test of", () => {
  expect(
    problems({ queue: 20, "rate-limited": 5 }, [{}, { group: "rate-limited", hidden: true }]),
  ).toEqual([expect.stringMatching(/^"rate-limited" has only hidden tests/)]);
});

it("warns about each stage without a hidden test, but does not fail the lab", () => {
  const stages = { queue: 20, "rate-limited": 5 };
  const warnings = (...withHidden: string[]) => {
    const tests = [
      {},
      { group: "rate-limited" },
      ...withHidden.map((group) => ({ group, hidden: true })),
    ];
    expect(problems(stages, tests)).toEqual([]);
    return findingLines(findings(stages, tests)).filter((line) => line.startsWith("!"));
  };
  expect(warnings()).toEqual([expect.stringContaining('could pass "queue", "rate-limited". Add')]);
  expect(warnings("queue")).toEqual([expect.stringContaining('could pass "rate-limited". Add')]);
  expect(warnings("queue", "rate-limited")).toEqual([]);
});
