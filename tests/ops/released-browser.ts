/** Opens the records that a release left in a browser. The test imports "fake-indexeddb" itself. */
import { IDBFactory } from "fake-indexeddb";
import { onTestFinished, vi } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { browserProgress, labDrafts } from "@/lib/progress/client";
import { labRuns } from "@/lib/progress/client/runs";
import type { StoreName } from "@/lib/progress/client/storage";
import { type DoubleDraft, draftServer } from "@/lib/progress/client/testing";
import { readManifest } from "@/scripts/shared/built-labs";
import { writeFirstStorage } from "@/tests/helpers/first-storage";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { fixture } from "./release-files";

export interface Profile {
  readonly owner: string;
  /** The version of its databases, if that is not the first. */
  readonly version?: number;
  readonly localStorage: Readonly<Record<string, string>>;
  readonly stores: Readonly<Record<StoreName, Record<string, unknown>>>;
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
  await writeFirstStorage(profile.owner, profile.stores, profile.version);
  const progress = browserProgress(profile.owner, { fetch: server.fetch });
  return { server, progress, storage: await progress.opened };
}

/** The status that today's lab has by the browser's records. */
export async function readStatus(profile: Profile, lab: string) {
  const { progress } = await openBrowser(profile, lab);
  const { version, groups } = readManifest(lab)!;
  const { evidence } = await labRuns({ progress, lab, labVersion: version }).load();
  return computeStatus({ stages: groups }, evidence);
}

/** Opens a lab's draft. Returns its files, and those that the account has afterward. */
export async function sendDraft(profile: Profile, lab: string) {
  const { server, progress } = await openBrowser(profile, lab);
  const device = profile.localStorage["reconcile-device"]!;
  const drafts = labDrafts({ progress, lab, device, fetch: server.fetch });
  onTestFinished(() => drafts.close());

  const opened = (await drafts.load())!;
  await drafts.flush();
  return { opened, sent: server.draft?.files };
}
