import { describe, expect, it } from "vitest";
import type { Failure, Report, TestReport } from "@/lib/contract/report";
import { Simulation } from "@/lib/sim";
import { printReport } from "./print";
import { wordsOf } from "./messages";

const text = { en: "A behaviour", zh: "行为" };
const lab = {
  title: text,
  groups: [{ id: "g", title: text }],
  tests: [{ id: "one", group: "g", title: text, hidden: false }],
};

function printed(
  schedule: Report["tests"][number]["schedule"],
  lang: "en" | "zh",
  failure: Failure = { code: "violation" },
  run: Pick<TestReport, "trace" | "story"> = {},
): string {
  const report: Report = {
    version: 1,
    lab: "l",
    labVersion: "v",
    seed: 7,
    verdict: "failed",
    traceHash: "",
    virtualMs: 0,
    realMs: 0,
    fuel: 0,
    engine: "e",
    tests: [
      {
        id: "one",
        group: "g",
        status: "failed",
        hidden: false,
        failure,
        virtualMs: 0,
        realMs: 0,
        logs: [],
        schedule,
        ...run,
      },
    ],
  };
  return printReport(report, lab, { words: wordsOf(lang), lang, color: false });
}

describe("a failure under faults", () => {
  it("lists them, with all that is needed to see them again", () => {
    const schedule = {
      seed: 99,
      processes: ["n1", "n2"],
      until: 470,
      faults: [{ kind: "crash", at: 120, for: 330, process: "n2" }],
    } as const;
    expect(printed(schedule, "en")).toContain(
      "  A set of faults that reproduces the failure (n1 n2; seed 99; until 470 ms)\n    At 120 ms, n2 crashes, and restarts at 450 ms.\n",
    );
    expect(printed(schedule, "zh")).toContain(
      "  能复现失败的故障（n1 n2；随机种子 99；运行到 470 ms）\n    120 ms：n2 崩溃，在 450 ms 重启。\n",
    );
  });

  it("says that none is needed, and prints no control sequence that a process is named by", () => {
    expect(
      printed({ seed: 99, processes: ["n\u001b[31m1"], until: 1, faults: [] }, "en"),
    ).toContain("  The test fails even without faults (n1; seed 99; until 1 ms)\n");
  });
});

describe("a story that a check has named", () => {
  const sim = new Simulation({ seed: 1 });
  for (const name of ["n1", "n2"]) sim.spawn(name, () => ({}));
  const faults = [
    { kind: "crash", at: 20, for: 10, process: "n1" },
    { kind: "crash", at: 40, for: 10, process: "n2" },
  ] as const;
  sim.inject(faults);
  sim.runSync({ until: 100 });

  const schedule = { seed: 1, processes: ["n1", "n2"], until: 100, faults };
  const failure = { code: "assertion", message: text, actual: '"n1, then n2"' } as const;
  const tell = (lang: "en" | "zh", last: string): string => {
    const story = [
      { time: 5, process: "n1", text: { en: "n1 votes for n1", zh: "n1 投票给 n1" } },
      { time: 100, process: "n1", text: { en: last, zh: last } },
    ];
    return printed(schedule, lang, failure, { trace: sim.trace(), story });
  };

  it("takes the place of the faults, below the one value that the test saw", () => {
    expect(tell("en", "n1 votes for n2")).toContain(
      [
        "  A behaviour",
        '    "n1, then n2"',
        "  The events that led to this failure",
        "      5 ms  n1 votes for n1.",
        "     20 ms  n1 crashes. It restarts at 30 ms.",
        "    100 ms  n1 votes for n2.",
        "",
        "",
      ].join("\n"),
    );
    expect(tell("zh", "n1 投票给 n2")).toContain("20 ms  n1 崩溃，在 30 ms 重启。");
  });

  it("has no control sequence of the student's", () => {
    expect(tell("en", "a\u001b[2Jb\rc\u202ed")).toContain("100 ms  ab�c�d.");
  });
});

it("prints a string with quotes in it without escapes", () => {
  const values = { expected: JSON.stringify('holder ""'), actual: JSON.stringify('a\\"b') };
  expect(printed(undefined, "en", { code: "assertion", ...values })).toContain(
    `  - 'holder ""'\n  + 'a\\\\"b'\n`,
  );
});

it("prints a language hint beside the failure, in the terminal's language", () => {
  const why = { en: "`at` counts back.", zh: "`at` 从末尾数起。" };
  const at = { file: "a.ts", line: 4, column: 9 };
  const hint = {
    kind: "meaning",
    at,
    found: "xs[-1]",
    write: "xs.at(-1)",
    why,
    section: "lists",
  } as const;
  const failure = { code: "assertion", habits: [hint] } as const;
  expect(printed(undefined, "en", failure)).toContain(
    "may be the cause:\n  a.ts, line 4, column 9\n    Write “xs.at(-1)” instead of “xs[-1]”. “at” counts back.\n",
  );
  expect(printed(undefined, "zh", failure)).toContain(
    "请把“xs[-1]”改成“xs.at(-1)”。“at”从末尾数起。",
  );
});

it("prints a missing await after what the test saw", () => {
  const missingAwaits = [{ at: { file: "a.ts", line: 4, column: 1 }, mistake: "call" }] as const;
  const failure = { code: "assertion", message: text, expected: "1", actual: "2" } as const;
  expect(printed(undefined, "en", { ...failure, missingAwaits })).toMatch(
    /\n {2}A behaviour\n[^]*\+ 2\n {2}Is an `await` missing at a\.ts:4\?/,
  );
  expect(printed(undefined, "zh", { ...failure, missingAwaits })).toContain("a.ts:4 是不是漏写了");
});
