import { describe, expect, it } from "vitest";
import { stageName, stageResults, stagesOf, touchedStages, type StageResult } from "./stages";

/** "a+- b--": stage a with a test that passes and one that fails, stage b with two that fail. */
const results = (text: string): StageResult[] =>
  text.split(" ").map((stage) => ({
    id: stage[0] ?? "",
    tests: [...stage.slice(1)].map(
      (sign) => ({ "+": "passed", "-": "failed", "?": "not-run" })[sign] as "passed",
    ),
  }));

function states(text: string, before: string[] = []): string {
  const found = stagesOf(results(text), before);
  return [
    ...[...found.states].map(([id, state]) => `${id} ${state}`),
    ...(found.finished ? [`${found.finished.id} finished, then ${found.finished.next}`] : []),
  ].join("; ");
}

describe("what a run says of the stages", () => {
  it("is at work on the first, and has begun no other", () => {
    expect(states("a-- b-- c-")).toBe("a at-work; b not-begun; c not-begun");
    expect(states("a+- b-- c-")).toBe("a at-work; b not-begun; c not-begun");
  });

  it("offers the next stage in the run that finishes one, and is at work on it from the next run on", () => {
    expect(states("a++ b-- c-")).toBe("a done; b not-begun; c not-begun; a finished, then b");
    expect(states("a++ b-- c-", ["a"])).toBe("a done; b at-work; c not-begun");
  });

  it("leaves the next stage for the next run, even if something of it works already", () => {
    expect(states("a++ b+- c-")).toBe("a done; b begun; c not-begun; a finished, then b");
  });

  it("names the last of several stages that are finished together", () => {
    expect(states("a++ b++ c-", ["a"])).toBe("a done; b done; c not-begun; b finished, then c");
  });

  it("names the student's own stage, and not a given one that passes with it", () => {
    const withGiven = results("a++ b++ c-").map((one) => ({ ...one, isGiven: one.id === "b" }));
    expect(stagesOf(withGiven, []).finished).toEqual({ id: "a", next: "c" });
  });

  it("takes a later stage for begun when a test of it passes", () => {
    expect(states("a+- b+- c++ d-", ["a"])).toBe("a at-work; b begun; c done; d not-begun");
  });

  it("does not take an untouched stage for begun, whatever passes by itself", () => {
    const untouched = results("a+- b+- c+-").map((stage) => ({ ...stage, untouched: true }));
    expect([...stagesOf(untouched, ["c"]).states.values()]).toEqual([
      "at-work",
      "not-begun",
      "begun",
    ]);
  });

  it("knows that a stage was done before, even if nothing of it runs any more", () => {
    expect(states("a-- b?? c-", ["a", "b"])).toBe("a at-work; b begun; c not-begun");
  });

  it("offers nothing when all is done, or nothing has run", () => {
    expect(states("a++ b+", ["a"])).toBe("a done; b done");
    expect(states("a?? b?")).toBe("a at-work; b not-begun");
  });
});

it("takes a stage for touched when the code of its file has changed, not its comments", () => {
  const lab = {
    files: ["a", "b", "c"].map((stage) => ({ path: `${stage}.ts`, stage })),
    starter: { "a.ts": "f(0);", "b.ts": "/** One. */\nf(0); // two", "c.ts": "f(0);" },
  };
  const files = { "a.ts": "f(1);", "b.ts": "/** 一。 */\r\nf(0); // 二\n" };
  expect([...touchedStages(lab, files)]).toEqual(["a"]);
});

it("names a stage as instructions and hints do", () => {
  expect([stageName("Stage 2: later"), stageName("阶段 2：稍后再来"), stageName("Keys")]).toEqual([
    "Stage 2",
    "阶段 2",
    "Keys",
  ]);
});

it("shows a given stage's failure as soon as the stages before it pass", () => {
  const groups = [{ id: "own" }, { id: "given", isGiven: true }, { id: "later" }];
  const lab = { groups, files: [{ path: "a.ts", stage: "own" }], starter: { "a.ts": "" } };
  const failuresAfter = (status: string) => {
    const stages = groups.map(({ id }) => ({
      id,
      tests: [{ id: `${id}.test`, status: id === "own" ? status : "failed", logs: [] }],
    }));
    return stageResults(lab as never, { "a.ts": "written" }, stages as never)[1]!.realFailures;
  };

  expect(failuresAfter("failed")).toBeUndefined();
  expect(failuresAfter("passed")).toEqual(["given.test"]);
});

it("sees no mistake in a hidden test's failure while a visible test runs into a stub", () => {
  const lab = {
    groups: [{ id: "one" }],
    files: [{ path: "a.ts", stage: "one" }],
    starter: { "a.ts": "" },
  };
  const failuresBeside = (visible: object) => {
    const tests = [
      { id: "easy", status: "passed", logs: [] },
      { id: "visible", logs: [], ...visible },
      { id: "hidden", status: "failed", hidden: true, logs: [] },
    ];
    const stages = [{ id: "one", tests }];
    return stageResults(lab as never, { "a.ts": "written" }, stages as never)[0]!.realFailures;
  };

  const failure = { thrown: "Error: not written yet: add" };
  expect(failuresBeside({ status: "failed", failure })).toEqual([]);
  expect(failuresBeside({ status: "passed" })).toEqual(["hidden"]);
});
