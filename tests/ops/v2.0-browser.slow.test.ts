/**
 * browser.json has the records that release 2.0 left in Chromium, and the account's draft at that
 * time. Mira edited the work queue, and made a file and a Deployment in the free cluster. Her last
 * edit reached the account as the page closed, and the browser got no reply.
 */
import "fake-indexeddb/auto";
import { expect, it } from "vitest";
import { replay } from "@/cluster/session/recording";
import { freeClusterName } from "@/lib/contract/saved-cluster";
import { attemptStorage } from "@/lib/progress/client/attempts";
import { entriesOf } from "@/lib/progress/client/items/records";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { openBrowser, readProfile, sendDraft } from "./released-browser";

const profile = readProfile("v2.0");

it("opens the draft with its last edit", async () => {
  const { opened, sent } = await sendDraft(profile, "workqueue");

  expect(opened["queue.ts"]).toBe(profile.account.workqueue!.files["queue.ts"]);
  expect(sent?.["queue.ts"]).toBe(opened["queue.ts"]);
});

it("keeps the terminal's file", async () => {
  const { storage } = await openBrowser(profile, "workqueue");
  expect(entriesOf(await storage.all("items"))).toContainEqual(["file/notes.txt", "replicas: 2\n"]);
});

it("resumes the free cluster, with its last command", async () => {
  const { progress } = await openBrowser(profile, "workqueue");
  const offline = { opened: progress.opened };
  const saved = await attemptStorage(freeClusterName, async () => offline).list();
  expect(saved).toMatchObject([{ isFinished: false }]);
  const { recording, sources } = saved[0]!;
  expect(Object.keys(sources)).toContain("reconcile-loop/reconcile.ts");

  const session = await replay({ kit: readClusterBundle(), drain }, recording, {});
  const listed = await session.play(["kubectl get deployments,configmaps -o name"]);
  expect(listed).toContain("deployment.apps/web");
  expect(listed).toContain("configmap/unsent");
});
