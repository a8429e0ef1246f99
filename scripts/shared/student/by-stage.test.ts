import { expect, it } from "vitest";
import { byStage } from "./by-stage";

it("explains the first failing stage before a later one, unless its code is unwritten", () => {
  const stages = ["early", "late"];
  const lab = {
    groups: stages.map((id) => ({ id })),
    files: stages.map((stage) => ({ path: `${stage}.ts`, stage })),
    starter: { "early.ts": "todo();", "late.ts": "todo();" },
  };
  const tests = [
    { id: "cause", group: "early", status: "failed", logs: [] },
    { id: "easy", group: "late", status: "passed", logs: [] },
    { id: "effect", group: "late", status: "failed", logs: [] },
  ];
  const explain = (code: string) => {
    const files = { "early.ts": code, "late.ts": "written();" };
    return byStage({ tests } as never, lab as never, files, stages).explain;
  };

  expect(explain("written();")).toBe("cause");
  expect(explain("todo();")).toBe("effect");
});

it("explains a visible test's unwritten function before a server-only test", () => {
  const stub = 'throw new Error("not written yet: second");';
  const lab = {
    groups: [{ id: "one" }],
    files: [{ path: "a.ts", stage: "one" }],
    starter: { "a.ts": stub },
  };
  const failed = { group: "one", status: "failed", logs: [] };
  const tests = [
    { id: "first", group: "one", status: "passed", logs: [] },
    { ...failed, id: "second", failure: { thrown: "Error: not written yet: second" } },
    { ...failed, id: "more", hidden: true },
  ];
  const files = { "a.ts": `first();\n${stub}` };

  expect(byStage({ tests } as never, lab as never, files, ["one"]).explain).toBe("second");
});
