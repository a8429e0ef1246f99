/**
 * browser.json has the records that release 1.5 left in Chromium, and the account's draft at that
 * time. Mira passed the work queue's first part, and did not submit it. Her last edit did not reach
 * the server.
 */
import "fake-indexeddb/auto";
import { expect, it } from "vitest";
import { readProfile, readStatus, sendDraft } from "./released-browser";

const profile = readProfile("v1.5");

it("opens the unsent draft, and sends it", async () => {
  const { opened, sent } = await sendDraft(profile, "workqueue");

  expect(opened["queue.ts"]).toBe(`${profile.account.workqueue!.files["queue.ts"]}// unsent\n`);
  expect(sent).toEqual(opened);
});

it("keeps the stages that passed", async () => {
  const { done } = await readStatus(profile, "workqueue");
  expect(done.toSorted()).toEqual(["closing", "queue", "shutdown", "two-sets", "waiting"]);
});
