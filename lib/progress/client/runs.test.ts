import "fake-indexeddb/auto";
import { expect, it } from "vitest";
import type { FinishedRun } from "@/lib/contract/work";
import { browserProgress } from "./progress";
import { labRuns } from "./runs";

const stages = [{ id: "store", splitFrom: "indexer" }, { id: "indexer" }];
const run = { report: { labVersion: "v2" }, files: {}, before: [] } as unknown as FinishedRun;
const progress = browserProgress(null);
const runsOf = (lab: string) => labRuns({ progress, lab, labVersion: "v2", stages });

it("counts a recorded stage for the stages that were split from it", async () => {
  await progress.markStagesDone("earlier", ["indexer"]);
  expect((await runsOf("earlier").load()).done.toSorted()).toEqual(["indexer", "store"]);
});

it("records a split stage only once all of its parts have passed", async () => {
  const runs = runsOf("later");
  await runs.keep(run, ["indexer"]);
  expect((await runs.load()).done).toEqual([]);
  await runs.keep(run, ["store"]);
  expect((await runs.load()).done).toEqual(["store"]);
  await runs.keep(run, ["indexer"]);
  expect((await runs.load()).done.toSorted()).toEqual(["indexer", "store"]);
});
