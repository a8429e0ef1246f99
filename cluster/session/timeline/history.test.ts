import { describe, expect, it } from "vitest";
import type { Recording } from "@/lib/contract/recording";
import { faultSpans, healthColumns } from "./marks";
import { isBetter, type RunSummary } from "./run-summary";
import {
  extendHistory,
  noPast,
  outputAt,
  pastLimits,
  recordingUntil,
  type Moment,
  type TimelineHistory,
} from "./history";

const moment = (at: number, more: Partial<Moment> = {}): Moment =>
  ({ at, inputs: 0, snapshot: { faults: [] }, ...more }) as Moment;

it("thins out a long run evenly, and keeps the moment before a command", () => {
  let past = noPast;
  for (let second = 0; second < 8_000; second++) {
    past = extendHistory(past, {
      moments: [moment(second, { inputs: Number(second > 77) })],
      output: [],
    });
  }
  const times = past.moments.map(({ at }) => at);
  expect(times.length).toBeLessThanOrEqual(pastLimits.moments);
  expect(times).toContain(77);
  expect(Math.max(...times.slice(1).map((at, i) => at - times[i]!))).toBeLessThan(30);
});

it("drops the oldest output, and still finds that of a moment", () => {
  const print = (past: TimelineHistory, text: string): TimelineHistory =>
    extendHistory(past, { moments: [], output: [{ kind: "text", text }] });
  const past = print(print(noPast, "x".repeat(pastLimits.characters)), "abcdef");
  expect(past.dropped).toBe(6);
  expect(outputAt(past, { printed: pastLimits.characters + 3 }, 4)).toEqual([
    { kind: "text", text: "xabc" },
  ]);
  expect(outputAt(past, { printed: 3 })).toEqual([]);
});

it("draws each fault from its start to its end, and the traffic of each column", () => {
  const cut = { kind: "cut", target: "etcd" } as const;
  const moments = [[], [cut], [], [cut]].map((faults, i) =>
    moment(i, {
      snapshot: { faults } as never,
      traffic: { measure: "requests", good: 1, bad: i * i },
    }),
  );
  const past = { ...noPast, moments };
  expect(faultSpans(past)).toEqual([
    { ...cut, from: 1, to: 2 },
    { ...cut, from: 3, to: 3 },
  ]);
  expect(healthColumns(past, { start: 0, length: 4, columns: 2 })).toEqual([
    { good: 1, bad: 1 },
    { good: 0, bad: 8 },
  ]);
});

describe("a recording of edits", () => {
  const save = (at: number, text: string) => ({ type: "save", at, files: { text } }) as const;
  const run = { type: "run", at: 1, lines: ["ls"], isFast: false } as const;
  const withNews = (
    past: TimelineHistory,
    inputs: Recording["inputs"],
    ...moments: Moment[]
  ): TimelineHistory =>
    extendHistory(past, { moments, output: [], recording: { inputs } as Recording });

  it("has those after the last moment, unless that moment is selected", () => {
    const past = withNews(noPast, [run, save(3, "late")], moment(2, { inputs: 1 }));
    expect(recordingUntil(past)).toEqual({ inputs: [run, save(2, "late")], end: 2 });
    expect(recordingUntil(past, past.moments[0])?.inputs).toEqual([run]);
  });

  it("has the text of a moment, although a later save has been merged into its own", () => {
    const early = withNews(noPast, [save(1, "early")], moment(2, { inputs: 1 }));
    const past = withNews(early, [save(3, "late")], moment(4, { inputs: 1 }));
    expect(past.moments.map((one) => recordingUntil(past, one)?.inputs)).toEqual([
      [save(1, "early")],
      [save(3, "late")],
    ]);
  });
});

const passed: RunSummary = {
  verdict: "passed",
  failures: 40,
  recoveredAfter: 60_000,
  objections: 0,
};

it.each<[string, Partial<RunSummary>, Partial<RunSummary>, boolean]>([
  ["has fewer failures", { failures: 20 }, {}, true],
  ["differs only by timing", { failures: 39, recoveredAfter: 59_000 }, {}, false],
  ["has fewer failures but is not solved", { verdict: "open", failures: 0 }, {}, false],
  ["avoids an objection at the cost of failures", { failures: 60 }, { objections: 1 }, false],
  ["keeps a broken rule", { verdict: "open" }, { verdict: "failed" }, true],
  ["breaks a rule too", { verdict: "failed", failures: 0 }, { verdict: "failed" }, false],
])("judges a run that %s", (_name, other, own, expected) => {
  expect(isBetter({ ...passed, ...other }, { ...passed, ...own })).toBe(expected);
});
