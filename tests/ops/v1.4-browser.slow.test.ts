/**
 * browser.json has the records that release 1.4 left in Chromium, and the account's drafts at that
 * time. Ada passed the work queue and the follower's stages of `raft-log`, and submitted nothing.
 * Her last edit of `raft-log` did not reach the server.
 */
import "fake-indexeddb/auto";
import { expect, it } from "vitest";
import { readProfile, readStatus, sendDraft } from "./released-browser";

const profile = readProfile("v1.4");

it("opens the unsent draft, and sends it", async () => {
  const { opened, sent } = await sendDraft(profile, "raft-log");

  expect(opened["log.ts"]).toBe(`${profile.account["raft-log"]!.files["log.ts"]}// unsent\n`);
  expect(sent).toEqual(opened);
});

it("keeps a lab's pass", async () => {
  expect((await readStatus(profile, "workqueue")).pass).toBe("passed");
});

it("keeps the stages that passed", async () => {
  const { done } = await readStatus(profile, "raft-log");
  expect(done.toSorted()).toEqual(["acknowledge", "append", "follow-commit", "follower"]);
});
