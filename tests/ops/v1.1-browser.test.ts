/**
 * browser.json has the records that release 1.1 left in Chromium after an outage, and the account's
 * drafts at that time. In the second lab, the last edit reached only the unload buffer.
 */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { browserProgress, labDrafts } from "@/lib/progress/client";
import { draftServer } from "@/lib/progress/client/testing";
import { writeFirstStorage } from "@/tests/helpers/first-storage";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import profile from "./v1.1/browser.json";

afterEach(() => vi.unstubAllGlobals());

it.each([
  ["reconcile-loop", "// unsent", ["// sent", "// earlier"]],
  ["workqueue", "// buffered", ["// sent", "// earlier", "// unsent"]],
] as const)("unsent work of 1.1 in %s opens whole, and is sent", async (lab, newest, earlier) => {
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", memoryStorage());
  for (const [key, value] of Object.entries(profile.localStorage)) localStorage.setItem(key, value);
  const server = draftServer(lab);
  server.draft = profile.account[lab];
  await writeFirstStorage(profile.owner, {
    drafts: Object.fromEntries(profile.drafts.map((draft) => [draft.lab, draft])),
    kept: Object.fromEntries(profile.kept.map((copy) => [copy.id, copy])),
  });
  const progress = browserProgress(profile.owner, { fetch: server.fetch });

  const device = profile.localStorage["reconcile-device"];
  const drafts = labDrafts({ progress, lab, device, fetch: server.fetch });
  onTestFinished(() => drafts.close());
  const files = await drafts.load();
  await drafts.flush();
  expect(Object.values(files ?? {})).toContain(newest);
  expect(drafts.starter()).toEqual(profile.account[lab].starter);
  expect(drafts.status()).toEqual({ state: "server" });
  expect(server.draft.files).toEqual(files);
  const { copies } = await drafts.history();
  const texts = copies.flatMap((copy) => Object.values(copy.files));
  expect(texts).toEqual(expect.arrayContaining([...earlier]));
});
