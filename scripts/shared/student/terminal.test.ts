import { expect, it, vi } from "vitest";
import { Terminal } from "./terminal";

it("does not count a failing stage as passed because the one that it was split from passes", () => {
  vi.spyOn(console, "log").mockImplementation(() => {});
  const title = { en: "Stage", zh: "阶段" };
  const groups = [
    { id: "part", title, splitFrom: "rest" },
    { id: "rest", title },
  ];
  const tests = [
    { id: "part.a", group: "part", title, status: "failed", logs: [] },
    { id: "rest.a", group: "rest", title, status: "passed", logs: [] },
  ];
  const lab = { groups, tests, files: [{ path: "a.ts" }], starter: { "a.ts": "" } };
  const report = { verdict: "failed", tests };
  const goal = { kind: "lab", stages: ["part", "rest"] } as const;

  const terminal = new Terminal("en", true);
  const { verdict } = terminal.report(report as never, lab as never, { "a.ts": "mine();" }, [goal]);
  expect(verdict.left).toEqual(["part"]);
});
