import { expect, it } from "vitest";
import { type Evidence, summarizeEvidence, wholeLab } from "./evidence";
import { readEvidence } from "./report-evidence";
import type { Report } from "./report";
import { computeStatus } from "./stage-status";

const stages = [{ id: "store", splitFrom: "indexer" }, { id: "queue" }, { id: "indexer" }];
const lab = { stages, version: "v2" };
const day = 86_400_000;

const browser = (stage: string, more: Partial<Evidence> = {}): Evidence => ({
  stage,
  source: "browser",
  labVersion: "v2",
  result: "passed",
  at: day,
  ...more,
});
const server = (stage: string, more: Partial<Evidence> = {}) =>
  browser(stage, { source: "server", ...more });
const old = { labVersion: "v1", at: 0 };
const alone = { result: "passed-alone" } as const;
const failed = { result: "failed", at: 2 * day } as const;

it.each<[string, Evidence[], string, string | undefined]>([
  ["nothing", [], "open open open", undefined],
  ["a browser's pass", [browser("queue")], "open passed open", undefined],
  ["the server's pass", [server("queue")], "open verified open", undefined],
  ["both", [server("queue"), browser("queue")], "open verified open", undefined],
  ["a failure", [server("queue", failed), server(wholeLab, failed)], "open open open", undefined],
  [
    "a failure after a pass",
    [browser("queue"), server("queue", failed)],
    "open passed open",
    undefined,
  ],
  ["a pass from before a split", [server("indexer", old)], "verified open verified", undefined],
  ["a split stage without its part", [server("indexer", alone)], "open open verified", undefined],
  [
    "its part in another run",
    [server("indexer", alone), browser("store")],
    "passed open verified",
    undefined,
  ],
  ["only a part", [browser("store")], "passed open open", undefined],
  ["a stage that the lab has lost", [server("gone")], "open open open", undefined],
  [
    "all stages in a browser, but never in one run",
    [browser("indexer"), browser("queue")],
    "passed passed passed",
    "separately",
  ],
  [
    "all stages in a browser, before accounts stored its passes of a lab",
    [browser("indexer", { labVersion: "" }), browser("queue")],
    "passed passed passed",
    "passed",
  ],
  [
    "all stages, but never in one submission",
    [server("indexer"), server("queue")],
    "verified verified verified",
    "separately",
  ],
  [
    "a pass of the lab",
    [server("indexer"), server("queue"), server(wholeLab)],
    "verified verified verified",
    "verified",
  ],
  [
    "a pass from before a stage was added",
    [server("indexer", old), server(wholeLab, old)],
    "verified added verified",
    "verified",
  ],
  [
    "the added stage in a browser",
    [server("indexer", old), server(wholeLab, old), browser("queue")],
    "verified passed verified",
    "verified",
  ],
  [
    "a pass from before stages were recorded",
    [browser(wholeLab, old)],
    "passed passed passed",
    "passed",
  ],
  [
    "a run long after such a pass",
    [browser(wholeLab, old), browser("queue")],
    "passed passed passed",
    "passed",
  ],
  [
    "a pass from before all stages were renamed",
    [server("gone", old), server(wholeLab, old)],
    "verified verified verified",
    "verified",
  ],
])("finds the status after %s", (_, evidence, expected, pass) => {
  for (const given of [evidence, evidence.toReversed(), summarizeEvidence(evidence)]) {
    const status = computeStatus(lab, given);
    expect([...status.stages.values()].join(" ")).toBe(expected);
    expect(status.pass).toBe(pass === "separately" ? undefined : pass);
    expect(status.hasPassedSeparately).toBe(pass === "separately");
  }
});

it("calls a stage outdated until it passes in today's version", () => {
  const earlier = [server("indexer", old), browser("queue", { labVersion: "" })];
  expect(computeStatus(lab, earlier).outdated).toEqual(["store", "queue", "indexer"]);
  expect(computeStatus(lab, [...earlier, browser("store")]).outdated).toEqual(["queue", "indexer"]);
});

function readResults(source: Evidence["source"], statuses: Record<string, string>, more = {}) {
  const tests = Object.entries(statuses).map(([id, status]) => ({
    id,
    status,
    group: id.split(".")[0],
    hidden: id.endsWith("hidden"),
  }));
  const report = { labVersion: "v2", verdict: "failed", tests, ...more } as unknown as Report;
  const evidence = readEvidence(report, { source, at: 0 }, stages);
  return Object.fromEntries(evidence.map(({ stage, result }) => [stage, result]));
}

it("reads a report's hidden tests only on the server", () => {
  const statuses = { "queue.a": "passed", "queue.hidden": "not-run" };
  expect(readResults("browser", statuses).queue).toBe("passed");
  expect(readResults("server", statuses).queue).toBe("failed");
});

it("reads a split stage as passed alone while its part fails", () => {
  expect(readResults("server", { "store.a": "failed", "indexer.a": "passed" })).toEqual({
    store: "failed",
    indexer: "passed-alone",
    [wholeLab]: "failed",
  });
});

it("takes no pass from a run that was caught tampering", () => {
  expect(readResults("server", { "queue.a": "passed" }, { stop: { code: "tampered" } }).queue).toBe(
    "failed",
  );
});
