import { deflateSync, strToU8 } from "fflate";
import { describe, expect, it } from "vitest";
import type { Recording } from "@/lib/contract/recording";
import { decodeLink, encodeLink, linkLimits, replaysAsShared, sharedRunOf } from "./link";
import { noPast, type Moment, type TimelineHistory } from "./history";

const recording: Recording = {
  seed: 7,
  locale: "zh",
  behaviorVersion: 2,
  kitVersion: "old",
  lineup: { own: ["workqueue"], mistakes: ["rbac"] },
  inputs: [
    {
      type: "run",
      lines: ["echo '<b>你好</b>'"],
      isFast: false,
      isInteractive: true,
      at: 6_000.25,
    },
  ],
  end: 0,
};
const pastWith = (text: string, change: Partial<Recording> = {}): TimelineHistory => ({
  ...noPast,
  recording: { ...recording, ...change },
  output: [{ kind: "text", text }],
  moments: [{ at: 9_000, inputs: 1, printed: text.length, pods: { good: 1, bad: 0 } } as Moment],
});
const run = sharedRunOf(pastWith("ok"), { nodes: 3 })!;
const linkTo = (data: unknown): string =>
  `#run=1${Buffer.from(deflateSync(strToU8(JSON.stringify(data)))).toString("base64url")}`;
const withRecording = (change: object): string =>
  linkTo({ ...run, recording: { ...run.recording, ...change } });

it("carries the commands and the famous mistakes, but not the author's parts", () => {
  const { fragment } = encodeLink(run) as { fragment: string };
  expect(fragment).toMatch(/^#run=[\w-]+$/);
  expect(decodeLink(fragment)).toMatchObject({
    run: {
      hadOwnCode: true,
      recording: { ...recording, lineup: { own: [], mistakes: ["rbac"] }, end: 9_000 },
    },
  });
});

describe("a link in a sentence", () => {
  const runs = Array.from({ length: 600 }, (_, seed) => ({
    ...run,
    recording: { ...run.recording, seed },
    ending: { printed: seed, digest: seed * 7_919 },
  }));
  const fragmentOf = (one: typeof run) => (encodeLink(one) as { fragment: string }).fragment;

  it("ends with a letter or a digit", () => {
    for (const one of runs) {
      expect(fragmentOf(one)).toMatch(/[a-z\d]$/i);
      expect(decodeLink(fragmentOf(one))).toEqual({ run: one });
    }
  });

  it.each([".", ").", "_", "--", "**", "%E3%80%82%E7%9C%8B", "。"])("opens before %s", (mark) => {
    for (const one of runs.slice(0, 20))
      expect(decodeLink(fragmentOf(one) + mark)).toEqual({ run: one });
  });

  it("opens without the final underscore of a released link", () => {
    const fragile = runs.filter((one) => linkTo(one).endsWith("_"));
    expect(fragile.length).toBeGreaterThan(0);
    for (const one of fragile)
      expect(decodeLink(linkTo(one).replace(/_+$/, ""))).toEqual({ run: one });
  });
});

describe("a link is refused", () => {
  const interrupts = (times: number[]) => times.map((at) => ({ type: "interrupt", at }));
  it.each([
    ["cut short", linkTo(run).slice(0, -20), "damaged"],
    ["empty", "#run=", "damaged"],
    ["not base64", "#run=1%%%", "damaged"],
    ["in a later format", "#run=2abc", "newer"],
    ["too long", `#run=1${"A".repeat(linkLimits.characters)}`, "too-large"],
    ["inflating past the limit", linkTo("x".repeat(linkLimits.bytes)), "too-large"],
    [
      "with too many inputs",
      withRecording({ inputs: interrupts(Array<number>(1_001).fill(0)) }),
      "too-large",
    ],
    ["lasting a day", withRecording({ end: 86_400_000 }), "too-long"],
    ["with inputs out of order", withRecording({ inputs: interrupts([2, 1]) }), "damaged"],
    [
      "with a script, which could deploy a mission's fix",
      withRecording({ inputs: [{ type: "script", lines: [], at: 0 }] }),
      "damaged",
    ],
    [
      "naming the visitor's parts",
      withRecording({ lineup: { own: ["rbac"], mistakes: [] } }),
      "damaged",
    ],
    [
      "naming an unknown mistake",
      withRecording({ lineup: { own: [], mistakes: ["constructor"] } }),
      "damaged",
    ],
    ["with a million nodes", linkTo({ ...run, nodes: 1e6 }), "damaged"],
  ])("%s", (_name, fragment, problem) => {
    expect(decodeLink(fragment)).toEqual({ problem });
  });
});

it("makes no link that could not be opened", () => {
  expect(encodeLink({ ...run, recording: { ...run.recording, end: 3_600_001 } })).toEqual({
    problem: "too-long",
  });
});

it("tells whether another version still replays a link", () => {
  const plain = { ...run, hadOwnCode: false };
  expect(replaysAsShared(plain, pastWith("ok", { kitVersion: "new" }))).toBe(true);
  expect(replaysAsShared(plain, pastWith("no", { kitVersion: "new" }))).toBe(false);
  expect(replaysAsShared(run, pastWith("no"))).toBe(false);
});
