import { expect, it, vi } from "vitest";
import { Terminal } from "./terminal";

it("does not count a failing stage as passed because the one that it was split from passes", async () => {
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
  const { verdict } = await terminal.report(
    report as never,
    lab as never,
    { "a.ts": "mine();" },
    [goal],
    { locate: async () => [] },
  );
  expect(verdict.left).toEqual(["part"]);
});

it.each([
  [{ kind: "path", stages: ["s1", "s2", "s3"] }, "Stages 2–5 are still to do."],
  [{ kind: "track", stages: ["s1", "s2", "s3"] }, "Your track still needs stages 2–3."],
] as const)(
  "leads with the failure, and sums up the later stages for %j",
  async (goal, summary) => {
    const log = vi.spyOn(console, "log").mockClear().mockReturnValue();
    const name = (text: string) => ({ en: text, zh: text });
    const groups = [1, 2, 3, 4, 5].map((number) => ({
      id: `s${number}`,
      title: name(`Part ${number}`),
    }));
    const tests = groups.map(({ id }) => ({
      id: `${id}.a`,
      group: id,
      title: name(`Test of ${id}`),
      status: id === "s1" ? "passed" : "failed",
      failure: { code: "assertion", message: name("Wrong sum") },
      logs: [],
    }));
    const lab = {
      title: name("Sum"),
      groups,
      tests,
      files: [{ path: "a.ts" }],
      starter: { "a.ts": "" },
    };

    const report = { verdict: "failed", seed: 1, tests };
    const locate = async () => [name("At sum.ts:2")];
    await new Terminal("en", false).report(
      report as never,
      lab as never,
      { "a.ts": "mine();" },
      [goal],
      { locate },
    );
    process.exitCode = undefined;
    expect(String(log.mock.calls[0]).split("\n").filter(Boolean)).toEqual([
      "Sum",
      "✗ Test of s2",
      "  Wrong sum",
      "  At sum.ts:2",
      "✓ Part 1",
      "Part 2",
      "  ✗ Test of s2",
      "1 of 2 tests passed · Seed 1",
      `Stage 1 passes. ${summary}`,
    ]);
  },
);
