/**
 * browser.json has the records that release 1.2 left in Chromium, and the account's drafts at that
 * time. In each of two labs, Ada finished the first file, opened three hints, ran the tests, and
 * added a comment that did not reach the server.
 */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { hintCounts, itemPrefix } from "@/lib/contract/work-items";
import { browserProgress, labDrafts } from "@/lib/progress/client";
import { labRuns } from "@/lib/progress/client/runs";
import type { StoreName, Stores } from "@/lib/progress/client/storage";
import { type DoubleDraft, draftServer } from "@/lib/progress/client/testing";
import { carryOverHintCounts } from "@/lib/ui/workspace/hint-stages";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { fixture } from "./release-files";
import { findRecutLab, openDraft, partsOf } from "./seventh-release/labs";

interface Profile {
  readonly owner: string;
  readonly localStorage: Readonly<Record<string, string>>;
  readonly stores: Readonly<Record<StoreName, Record<string, Stores[StoreName]>>>;
  readonly account: Readonly<Record<string, DoubleDraft>>;
}

const profile = JSON.parse(fixture("seventh-release", "browser.json").toString()) as Profile;

afterEach(() => vi.unstubAllGlobals());

async function openBrowser(lab: string) {
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", memoryStorage());
  for (const [key, value] of Object.entries(profile.localStorage)) localStorage.setItem(key, value);
  const server = draftServer(lab);
  server.draft = profile.account[lab]!;
  const progress = browserProgress(profile.owner, { fetch: server.fetch });
  const storage = await progress.opened;
  for (const [store, records] of Object.entries(profile.stores))
    for (const [key, record] of Object.entries(records))
      await storage.update(store as StoreName, key, () => record);
  return { server, progress, storage };
}

describe.each([
  {
    id: "workqueue",
    locale: "en",
    file: "queue.ts",
    passed: ["queue", "shutdown"],
    hints: { queue: 2, shutdown: 2, "rate-limited": 1 },
  },
  {
    id: "informer",
    locale: "zh",
    file: "indexer.ts",
    passed: ["indexer"],
    hints: { indexer: 2, reflector: 1, failures: 1 },
  },
] as const)("a browser that used 1.2 for $id", ({ id, locale, file, passed, hints }) => {
  const lab = findRecutLab(id);
  const shown = workspaceLab(lab.current, locale);

  it("opens its unsent file beside the current starter, and sends it", async () => {
    const { server, progress } = await openBrowser(id);
    const device = profile.localStorage["reconcile-device"]!;
    const drafts = labDrafts({ progress, lab: id, device, fetch: server.fetch });
    onTestFinished(() => drafts.close());
    const files = (await drafts.load())!;
    await drafts.flush();
    expect(openDraft(lab, locale, { files, starter: drafts.starter() })).toEqual({
      ...shown.starter,
      [file]: `${lab.released.solution[file]}// unsent\n`,
    });
    expect(drafts.status()).toEqual({ state: "server" });
    expect(server.draft?.files).toEqual(files);
  });

  it("counts its stages for their parts, and drops the results of the old tests", async () => {
    const { progress } = await openBrowser(id);
    const runs = labRuns({ progress, lab: id, labVersion: shown.version, stages: shown.groups });
    const { done, last } = await runs.load();
    expect(done.toSorted()).toEqual(partsOf(lab, passed).toSorted());
    expect(last).toBeUndefined();
  });

  it("keeps hints open for the stages whose hints were opened, and for no others", async () => {
    const { storage } = await openBrowser(id);
    const stored = hintCounts((await storage.get("items", itemPrefix.hints + id))?.text ?? "");
    const counts = carryOverHintCounts(stored, shown, shown.groups.length);
    const opened = shown.groups.flatMap((stage, index) =>
      counts[index] ? [[stage.id, counts[index]]] : [],
    );
    const expected = Object.entries(hints).flatMap(([stage, count]) =>
      partsOf(lab, [stage]).map((part) => [part, count]),
    );
    expect(Object.fromEntries(opened)).toEqual(Object.fromEntries(expected));
  });
});
