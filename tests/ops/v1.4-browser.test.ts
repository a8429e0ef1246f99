/**
 * browser.json has the records that release 1.4 left in Chromium, and the account's drafts at that
 * time. Ada passed the work queue and the follower's stages of `raft-log`, and submitted nothing.
 * Her last edit of `raft-log` did not reach the server.
 */
import "fake-indexeddb/auto";
import { expect, it, onTestFinished } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { labDrafts } from "@/lib/progress/client";
import { labRuns } from "@/lib/progress/client/runs";
import { readManifest } from "@/scripts/shared/built-labs";
import { openBrowser, readProfile } from "./released-browser";

const profile = readProfile("v1.4");

async function readStatus(id: string) {
  const { progress } = await openBrowser(profile, id);
  const { version, groups } = readManifest(id)!;
  const { evidence } = await labRuns({ progress, lab: id, labVersion: version }).load();
  return computeStatus({ stages: groups }, evidence);
}

it("opens the unsent draft, and sends it", async () => {
  const { server, progress } = await openBrowser(profile, "raft-log");
  const device = profile.localStorage["reconcile-device"]!;
  const drafts = labDrafts({ progress, lab: "raft-log", device, fetch: server.fetch });
  onTestFinished(() => drafts.close());

  const files = (await drafts.load())!;
  await drafts.flush();

  expect(files["log.ts"]).toBe(`${profile.account["raft-log"]!.files["log.ts"]}// unsent\n`);
  expect(server.draft?.files).toEqual(files);
});

it("keeps a lab's pass", async () => {
  expect((await readStatus("workqueue")).pass).toBe("passed");
});

it("keeps the stages that passed", async () => {
  const { done } = await readStatus("raft-log");
  expect(done.toSorted()).toEqual(["acknowledge", "append", "follow-commit", "follower"]);
});
