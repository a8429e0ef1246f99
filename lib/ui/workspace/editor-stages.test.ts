import { expect, it } from "vitest";
import { listLabGoal } from "@/lib/contract/goal";
import { computeStatus } from "@/lib/contract/stage-status";
import { passesOf } from "@/lib/contract/testing";
import {
  isGradeCurrent,
  judgeSubmission,
  readGradeEvidence,
  withoutLostPasses,
} from "./editor-stages";
import { report, test } from "./testing/reports";

const ids = ["basics", "delay"];
const lab = {
  version: "v2",
  groups: ids.map((id) => ({ id, title: { en: id, zh: id } })),
  files: [],
  starter: {},
};
const files = { "queue.ts": "mine" };

function failHiddenTestOf(stage: string) {
  const tests = [
    ...ids.map((group) => test(group, { group })),
    test("hidden", { group: stage, hidden: true, status: "failed" }),
  ];
  const graded = report({ verdict: "failed", labVersion: "v2", tests });
  return { files, submission: { state: "graded", id: "s", at: 9e9, report: graded } } as const;
}

it.each([
  ["basics", { faulty: [], isCoveredByEarlierPass: true }],
  ["delay", { faulty: ["delay"], isCoveredByEarlierPass: false, verdict: { result: "failed" } }],
])(
  "rejects code after an earlier version's pass only in a stage that was added since: %s",
  (stage, expected) => {
    const judged = failHiddenTestOf(stage);
    const earlier = passesOf({ verified: ["queue", "queue/basics"] }).queue!;
    const evidence = [...earlier, ...readGradeEvidence(judged)];
    expect(judgeSubmission(lab, listLabGoal(ids), judged, evidence)).toMatchObject(expected);
  },
);

it("reopens the stage that a re-grade has taken away, and only that one", () => {
  const judged = failHiddenTestOf("delay");
  const earlier = passesOf({ verified: ["queue", "queue/basics", "queue/delay"] }).queue!;
  const all = [...earlier, ...readGradeEvidence(judged)];
  const evidence = withoutLostPasses({ ...lab, lostStages: ["delay"] }, all);
  expect(computeStatus({ stages: lab.groups }, evidence)).toMatchObject({
    done: ["basics"],
    pass: undefined,
  });
  expect(judgeSubmission(lab, listLabGoal(ids), judged, evidence)).toMatchObject({
    faulty: ["delay"],
    isCoveredByEarlierPass: false,
  });
});

it("keeps a grade current until other code has run, or the lab is updated", () => {
  const judged = failHiddenTestOf("basics");
  const other = { "queue.ts": "other" };
  const runOf = (code: typeof files) => ({ files: code, report: report(), before: [] });
  expect(isGradeCurrent(lab, judged, other, runOf(files))).toBe(true);
  expect(isGradeCurrent(lab, judged, files, runOf(other))).toBe(true);
  expect(isGradeCurrent(lab, judged, other, runOf(other))).toBe(false);
  expect(isGradeCurrent({ ...lab, version: "v3" }, judged, files, undefined)).toBe(false);
});
