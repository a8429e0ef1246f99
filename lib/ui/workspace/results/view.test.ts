import { describe, expect, it } from "vitest";
import type { Report } from "@/lib/contract/report";
import { report, test } from "../testing/reports";
import { countOf, findDivergentTests, viewReport } from "./view";

const title = { en: "t", zh: "题" };
const lab = {
  groups: [
    { id: "basics", title },
    { id: "delay", title },
    { id: "empty", title },
  ],
  tests: [
    { id: "dedup", group: "basics", title, hidden: false },
    { id: "order", group: "basics", title, hidden: false },
    { id: "later", group: "delay", title, hidden: false },
    { id: "secret", group: "delay", title, hidden: true },
  ],
  files: [{ path: "delay.ts", stage: "delay" }],
  starter: { "delay.ts": "todo();" },
};

const ran = (of: Report, ...before: string[]) => ({
  report: of,
  files: { "delay.ts": "written();" },
  before,
});

const states = (run: ReturnType<typeof ran>) =>
  viewReport(lab, run).groups.map(({ state }) => state);

describe("a stage that nobody has asked for", () => {
  const assigned = { ...lab, askedStages: ["basics"] };
  const tests = [test("dedup"), test("order"), test("later", { group: "delay", status: "failed" })];
  const failing = report({ verdict: "failed", tests });

  it.each([
    ["in the run that reaches the goal", ran(failing)],
    ["in a later run", { ...ran(failing, "basics"), openStage: "basics" }],
    ["on the server", { ...ran(failing, "basics"), isGrade: true as const }],
  ])("neither fails nor counts %s", (_, run) => {
    const view = viewReport(assigned, run);
    expect(view).toMatchObject({ passed: 2, total: 2, elsewhere: 0, finished: { id: "basics" } });
    expect(view.groups[1]).toMatchObject({ isOptional: true, tests: [{ status: "not-begun" }] });
  });

  it("shows its failure to a student who has gone on to it", () => {
    expect(
      viewReport(assigned, { ...ran(failing, "basics"), openStage: "delay" }).firstFailure?.id,
    ).toBe("later");
  });

  it.each([
    ["in a later run", ran(failing, "basics", "delay")],
    ["in the run that reaches the goal", ran(failing, "delay")],
    ["on the server", { ...ran(failing, "basics"), passedEarlier: ["basics", "delay"] }],
  ])("fails if it has passed before, %s", (_, run) => {
    const view = viewReport(assigned, run);
    expect(view).toMatchObject({ finished: undefined, firstFailure: { id: "later" } });
    expect(view.groups[1]).toMatchObject({ isBroken: true, isOptional: false });
  });

  it("does not fail if it has passed with code that is elsewhere", () => {
    const run = { ...ran(failing, "delay"), files: lab.starter };
    expect(viewReport(assigned, run).finished?.id).toBe("basics");
  });

  it("keeps its endless loop out of the goal's results", () => {
    const stopped = [
      test("dedup"),
      test("order"),
      test("later", { group: "delay", status: "not-run" }),
    ];
    const looping = report({
      verdict: "failed",
      tests: stopped,
      stop: { code: "too-slow", test: "later" },
    });
    expect(viewReport(assigned, ran(looping)).stop).toBeUndefined();
    expect(viewReport(lab, ran(looping)).stop?.test).toBe("later");
  });
});

it.each([
  ["a failure before it", ["failed", "not-run", "not-run"], "too-slow", false],
  ["no failure", ["passed", "not-run", "not-run"], "too-slow", true],
  ["a failure after it", ["passed", "not-run", "failed"], "too-slow", true],
  ["a failure, if it is no limit", ["failed", "not-run", "not-run"], "load-error", true],
] as const)("decides whether a stop leads the results, with %s", (_, statuses, code, leads) => {
  const tests = statuses.map((status, index) => {
    const { id, group } = lab.tests[index]!;
    return test(id, { group, status });
  });
  const stopped = report({ verdict: "failed", tests, stop: { code, test: "order" } });
  expect(viewReport(lab, ran(stopped, "basics")).leadsWithStop).toBe(leads);
});

it("opens no failure of next week's part below a grade, unless only a hidden test finds it", () => {
  const view = (tests: Report["tests"], ...before: string[]) =>
    viewReport(lab, {
      ...ran(report({ tests: [test("dedup"), test("order"), ...tests] }), ...before),
      judged: ["basics"],
    });
  const failed = { group: "delay", status: "failed" } as const;
  const hidden = [test("later", { group: "delay" }), test("secret", { ...failed, hidden: true })];

  expect(view([test("later", failed)], "basics").firstFailure).toBeUndefined();
  expect(view(hidden, "basics", "delay").firstFailure?.id).toBe("secret");
});

it("leads past the stages that are not on the student's track", () => {
  const ids = ["one", "two", "three", "four"];
  // One test of the second stage passes without any work on it.
  const tests = [...ids.map((id) => [id, id] as const), ["easy", "two"] as const];
  const tracked = {
    groups: ids.map((id) => ({ id, title })),
    tests: tests.map(([id, group]) => ({ id, group, title, hidden: false })),
    files: [],
    starter: {},
    askedStages: ["one", "three"],
  };
  const view = (passing: string[], before: string[]) => {
    const results = tests.map(([id]) =>
      test(id, { status: ["easy", ...passing].includes(id) ? "passed" : "failed" }),
    );
    return viewReport(tracked, { report: report({ tests: results }), files: {}, before });
  };
  expect(view([], []).groups.map(({ id }) => id)).toEqual(ids);
  expect(view(["one"], []).finished).toEqual({ id: "one", next: "three" });
  expect(view(["one"], ["one"]).firstFailure?.id).toBe("three");
  expect(view(["one", "three"], ["one"]).finished).toEqual({ id: "three", next: "two" });
});

it("tells a stage that fails new tests from one that a change broke", () => {
  const tests = [test("dedup", { status: "failed" }), test("order"), test("later")];
  const basics = (outdated: string[]) =>
    viewReport(lab, { ...ran(report({ tests }), "basics"), outdated }).groups[0];
  expect(basics(["basics"])).toMatchObject({ failsNewTests: true, isBroken: false });
  expect(basics(["delay"])).toMatchObject({ failsNewTests: false, isBroken: true });

  const run = { ...ran(report({ tests }), "basics"), outdated: ["basics"] };
  const [lost] = viewReport({ ...lab, lostStages: ["basics"] }, run).groups;
  expect(lost, "a pass that no longer counts").toMatchObject({
    failsNewTests: false,
    isBroken: false,
  });
});

describe("a report as it is shown", () => {
  it("keeps the lab's order and gives every visible test a place", () => {
    const view = viewReport(
      lab,
      ran(report({ tests: [test("order", { status: "failed" }), test("dedup")] })),
    );
    expect(view.groups.map((group) => group.tests.map((t) => [t.id, t.status]))).toEqual([
      [
        ["dedup", "passed"],
        ["order", "failed"],
      ],
      [["later", "not-begun"]],
    ]);
    expect(view).toMatchObject({
      passed: 1,
      total: 3,
      firstFailure: { id: "order" },
      elsewhere: 1,
    });
  });

  it("shows a hidden test only where the server has told of it", () => {
    const view = viewReport(
      lab,
      ran(
        report({ tests: [test("secret", { status: "failed", hidden: true }), test("later")] }),
        "basics",
        "delay",
      ),
    );
    expect(view.firstFailure?.id).toBe("secret");
    expect(view.elsewhere).toBe(0);
    expect(
      viewReport(lab, ran(report({ tests: [test("secret", { status: "not-run", hidden: true })] })))
        .elsewhere,
    ).toBe(1);
  });

  it("keeps the order of the stages, and offers the next one only in the run that finishes one", () => {
    const done = report({
      tests: [test("dedup"), test("order"), test("later", { status: "failed" })],
    });
    const first = viewReport(lab, ran(done));
    expect(first.finished).toEqual({ id: "basics", next: "delay" });
    expect(first.groups.map(({ id, state }) => `${id} ${state}`)).toEqual([
      "basics done",
      "delay not-begun",
    ]);
    expect(first.firstFailure).toBeUndefined();
    const second = viewReport(lab, ran(done, "basics"));
    expect(second.finished).toBeUndefined();
    expect(second.groups.map(({ id, state }) => `${id} ${state}`)).toEqual([
      "basics done",
      "delay at-work",
    ]);
    expect(second.firstFailure?.id).toBe("later");
  });

  it("leaves a stage in a shared file not started, until the student writes into its stub", () => {
    const write = (first: string, second: string) => ({
      "queue.ts": `function add() {\n  ${first}\n}\n// Stage 2.\nfunction addAfter(item: string, delay: number) {\n  ${second}\n  throw new Error("not written yet: addAfter");\n}`,
    });
    const shared = {
      ...lab,
      files: [{ path: "queue.ts", stage: "basics" }],
      starter: write("", ""),
    };
    const later = test("later", { group: "delay", status: "failed" });
    const tests = [test("dedup"), test("order"), later];
    const stateWith = (second: string) =>
      viewReport(shared, { ...ran(report({ tests }), "basics"), files: write("done();", second) })
        .groups[1]?.state;
    expect(stateWith("// To do.")).toBe("not-begun");
    expect(stateWith("return add();")).toBe("at-work");
  });

  it("lets a stage without a file wait for a failing one, as its code may be written", () => {
    const shared = { ...lab, files: [{ path: "delay.ts", stage: "basics" }] };
    const tests = [test("dedup", { status: "failed" }), test("later", { status: "failed" })];
    const viewWith = (code: string) =>
      viewReport(shared, { ...ran(report({ tests })), files: { "delay.ts": code } }).groups[1];
    expect(viewWith("written();")?.isWaiting).toBe(true);
    expect(viewWith("todo();")?.isWaiting).toBe(false);
  });

  it("calls a stage broken only if it was done before and fails now", () => {
    const failing = report({ tests: [test("dedup", { status: "failed" }), test("later")] });
    const broken = (run: ReturnType<typeof ran>) =>
      viewReport(lab, run).groups.map(({ isBroken }) => isBroken);
    expect(broken(ran(failing, "basics", "delay"))).toEqual([true, false]);
    expect(broken(ran(failing))).toEqual([false, false]);
    const stopped = report({ tests: [], stop: { code: "compile-error" } });
    expect(broken(ran(stopped, "basics"))).toEqual([false, false]);
  });

  it("keeps a finished stage that a compile error did not let run", () => {
    const stopped = report({ tests: [], stop: { code: "compile-error" } });
    const kept = (run: ReturnType<typeof ran>) =>
      viewReport(lab, run).groups.map(({ isKept }) => isKept);
    expect(kept(ran(stopped, "basics"))).toEqual([true, false]);
    expect(kept(ran(stopped))).toEqual([false, false]);
  });

  it("does not call the stage that was reached not begun after a compile error", () => {
    const broken = report({ tests: [], stop: { code: "compile-error" } });
    expect(states(ran(broken, "basics"))).toEqual(["begun", "at-work"]);
    expect(states(ran(broken))).toEqual(["at-work", "not-begun"]);
    // The same run may finish the stage before it.
    const half = report({ tests: [test("dedup"), test("order")], stop: { code: "compile-error" } });
    expect(states(ran(half))).toEqual(["done", "begun"]);
  });

  it("nor after a mistake that breaks the stages before it, such as a missing import", () => {
    const tests = ["dedup", "order", "later"].map((id) => test(id, { status: "failed" }));
    expect(states(ran(report({ tests }), "basics"))).toEqual(["at-work", "begun"]);
    expect(states(ran(report({ tests })))).toEqual(["at-work", "not-begun"]);
  });

  it("shows a failure in a later stage only if the student has worked on that stage", () => {
    const more = {
      ...lab,
      tests: [...lab.tests, { id: "soon", group: "delay", title, hidden: false }],
    };
    const tests = [
      test("dedup", { status: "failed" }),
      test("later", { status: "failed" }),
      test("soon"),
    ];
    const statuses = (...before: string[]) =>
      viewReport(more, ran(report({ tests }), ...before)).groups[1]?.tests.map((one) => [
        one.status,
        one.result?.status,
      ]);
    expect(statuses()).toEqual([
      ["failed", "failed"],
      ["passed", "passed"],
    ]);
    // What passes without any work on the stage is grey too, and is not counted.
    const untouched = viewReport(more, { ...ran(report({ tests })), files: lab.starter });
    expect(untouched.passed).toBe(0);
    expect(untouched.groups[1]).toMatchObject({
      state: "not-begun",
      tests: [{ status: "not-begun", result: { status: "failed" } }, { status: "not-begun" }],
    });
  });

  it("shows a real failure instead of announcing the stage before it", () => {
    const more = { ...lab, tests: [...lab.tests, { ...lab.tests[2]!, id: "soon" }] };
    const tests = [test("dedup"), test("order"), test("later", { status: "failed" }), test("soon")];
    // The stage may have a file of its own, or only extend earlier code.
    for (const files of [lab.files, []]) {
      const view = viewReport({ ...more, files }, ran(report({ tests })));
      expect(view.finished).toBeUndefined();
      expect(view).toMatchObject({ passed: 3, firstFailure: { id: "later", status: "failed" } });
    }
  });

  describe("of a student who skips a stage", () => {
    const stub = (name: string) => `throw new Error("not written yet: ${name}");`;
    const staged = {
      ...lab,
      files: [{ path: "queue.ts", stage: "basics" }, ...lab.files],
      starter: { "queue.ts": stub("add"), "delay.ts": stub("addAfter") },
    };
    const threw = (id: string, thrown: string) =>
      test(id, { status: "failed", failure: { code: "threw", thrown } });
    const unwritten = ["dedup", "order"].map((id) => threw(id, "Error: not written yet: add"));
    const view = (thrown: string) =>
      viewReport(staged, {
        ...ran(report({ tests: [...unwritten, threw("later", thrown)] })),
        files: { ...staged.starter, "delay.ts": "add();" },
      });

    it("names the stage that the later one needs", () => {
      const { groups, firstFailure } = view("Error: 尚未实现：add");
      expect(groups[1]).toMatchObject({ state: "begun", needs: ["basics"] });
      expect(firstFailure?.id).toBe("dedup");
    });

    it("puts their own mistake before the functions that they have not written", () => {
      const { groups, firstFailure } = view("TypeError: heap is undefined");
      expect(groups[1]?.needs).toEqual([]);
      expect(firstFailure?.id).toBe("later");
    });
  });

  it("counts the stage that fails or was just finished, and the whole lab once it passes", () => {
    const counted = (failed: string[], ...before: string[]) => {
      const tests = ["dedup", "order", "later"].map((id) =>
        test(id, { status: failed.includes(id) ? "failed" : "passed" }),
      );
      const untouched = { ...ran(report({ tests }), ...before), files: lab.starter };
      const view = viewReport(lab, untouched);
      return [view.current?.id, countOf(view)];
    };
    expect(counted(["order", "later"])).toEqual(["basics", { passed: 1, total: 2 }]);
    expect(counted(["later"])).toEqual(["basics", { passed: 2, total: 2 }]);
    expect(counted(["later"], "basics")).toEqual(["basics", { passed: 2, total: 2 }]);
    expect(counted(["order"], "basics", "delay")).toEqual(["basics", { passed: 1, total: 2 }]);
    expect(counted([], "basics")).toEqual([undefined, { passed: 3, total: 3 }]);
  });

  it("names the tests that browser and server judge differently, for the same seed only", () => {
    const here = report({ tests: [test("dedup"), test("order")] });
    const there = report({
      tests: [test("dedup"), test("order", { status: "failed" }), test("secret")],
    });
    expect(findDivergentTests(here, there)).toEqual(["order"]);
    expect(findDivergentTests(here, { ...there, seed: 8 })).toEqual([]);
  });

  it("does not take a test for judged where it did not run", () => {
    const here = report({
      tests: [
        test("dedup"),
        test("order", { status: "not-run" }),
        test("secret", { status: "not-run", hidden: true }),
      ],
    });
    const there = report({
      tests: [test("dedup"), test("order", { status: "failed" }), test("secret", { hidden: true })],
    });
    expect(findDivergentTests(here, there)).toEqual([]);
  });
});

it("does not take a given stage that passes for work on the track's next stage", () => {
  const tests = [
    test("first", { group: "one" }),
    test("flow", { group: "given" }),
    test("easy", { group: "extension" }),
    test("hard", { group: "extension", status: "failed" }),
  ];
  const tracked = {
    groups: ["one", "given", "extension", "last"].map((id) => ({
      id,
      title,
      isGiven: id === "given",
    })),
    tests: [...tests, test("end", { group: "last" })].map(({ id, group }) => ({
      id,
      group,
      title,
      hidden: false,
    })),
    files: [{ path: "delay.ts", stage: "one" }],
    starter: lab.starter,
    askedStages: ["one", "extension"],
  };

  const view = viewReport(tracked, ran(report({ verdict: "failed", tests })));
  expect(view.finished).toEqual({ id: "one", next: "extension" });
});

describe("a failing stage without a stub, in front of a later stage with a real failure", () => {
  const tests = [
    test("dedup", { status: "failed" }),
    test("later", { group: "delay" }),
    test("latest", { group: "delay", status: "failed" }),
  ];
  const extended = {
    ...lab,
    tests: tests.map(({ id, group }) => ({ id, group, title, hidden: false })),
    files: [{ path: "queue.ts", stage: "basics" }, ...lab.files],
    starter: { ...lab.starter, "queue.ts": "todo();" },
  };
  const opened = (code: string, openStage: string) => {
    const run = ran(report({ verdict: "failed", tests }));
    const files = { ...run.files, "queue.ts": code };
    return viewReport(extended, { ...run, files, openStage }).firstFailure?.id;
  };

  it("is opened if its code has changed", () => {
    expect(opened("written();", "basics")).toBe("dedup");
  });

  it("is passed over if it is unwritten, or the student has gone on to the later stage", () => {
    expect(opened("todo();", "basics")).toBe("latest");
    expect(opened("written();", "delay")).toBe("latest");
  });
});
