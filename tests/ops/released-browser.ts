/** Opens the records that a release left in a browser. The test imports "fake-indexeddb" itself. */
import { IDBFactory } from "fake-indexeddb";
import { onTestFinished, vi } from "vitest";
import { browserProgress } from "@/lib/progress/client";
import type { StoreName, Stores } from "@/lib/progress/client/storage";
import { type DoubleDraft, draftServer } from "@/lib/progress/client/testing";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { fixture } from "./release-files";

export interface Profile {
  readonly owner: string;
  readonly localStorage: Readonly<Record<string, string>>;
  readonly stores: Readonly<Record<StoreName, Record<string, Stores[StoreName]>>>;
  /** The account's drafts at that time, by lab. */
  readonly account: Readonly<Record<string, DoubleDraft>>;
}

export function readProfile(folder: string): Profile {
  return JSON.parse(fixture(folder, "browser.json").toString()) as Profile;
}

export async function openBrowser(profile: Profile, lab: string) {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", memoryStorage());
  for (const [key, value] of Object.entries(profile.localStorage)) localStorage.setItem(key, value);
  const server = draftServer(lab);
  server.draft = profile.account[lab]!;
  const progress = browserProgress(profile.owner, { fetch: server.fetch });
  const storage = await progress.opened;
  for (const [store, records] of Object.entries(profile.stores)) {
    for (const [key, record] of Object.entries(records))
      await storage.update(store as StoreName, key, () => record);
  }
  return { server, progress, storage };
}
