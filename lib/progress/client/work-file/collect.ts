import { itemPrefix, itemsUnder } from "@/lib/contract/work-items";
import { pullDailyReviews } from "../daily-review/records";
import { call, type Fetch } from "../http";
import { decodeAttempts } from "../items/attempt-items";
import { entriesOf } from "../items/records";
import { recoverItems } from "../items/recover";
import type { OwnedProgress } from "../progress";
import { labsWithBufferedEdits, unloadBuffer } from "../unload-buffer";
import { exportSchema, readExportedCode } from "./account-export";
import { type Code, selectCode } from "./code";
import { type SavedWork, WorkError } from "./format";
import { listPasses } from "./passes";

/**
 * The student's work in this browser and, if they are signed in, in their account.
 * @throws WorkError if the account does not respond, because the file would be incomplete
 */
export async function collectWork(
  progress: OwnedProgress,
  fetcher: Fetch = (...args) => fetch(...args),
): Promise<SavedWork> {
  const { owner } = progress;
  const storage = await progress.opened;
  await recoverItems(storage, owner);
  const account = owner === null ? undefined : await fetchAccount(progress, fetcher);
  const items = entriesOf(await storage.all("items"));
  const buffered = labsWithBufferedEdits(owner).flatMap((lab) =>
    unloadBuffer(owner, lab)
      .find()
      .map(({ files, starter, at }) => ({ lab, files, starter, savedAt: at })),
  );
  return {
    ...selectCode(
      [...(await storage.all("drafts")), ...buffered, ...(account?.drafts ?? [])],
      [...(await storage.all("kept")), ...(account?.history ?? [])],
    ),
    lessons: (await storage.all("lessons")).map(withoutSyncMark),
    quizAnswers: (await storage.all("answers")).map(withoutSyncMark),
    ...listPasses(await progress.loadEvidence(), account?.evidence ?? {}),
    clusterFiles: Object.entries(itemsUnder(itemPrefix.file, Object.fromEntries(items))),
    items: items.filter(([key]) => !key.startsWith(itemPrefix.file)),
    attempts: decodeAttempts(await storage.all("attempts")),
    reviews: (await storage.all("reviews")).map(withoutSyncMark),
    ...(account && { account: account.records }),
  };
}

/** Brings the browser's storage up to date, and returns what only the account has. */
async function fetchAccount(progress: OwnedProgress, fetcher: Fetch) {
  const evidence = await progress.sync();
  const isComplete =
    evidence &&
    (await pullDailyReviews(await progress.opened, fetcher, "all")) &&
    (await progress.accountItems?.exchange())?.isFetched;
  if (!isComplete) throw new WorkError("account-unreachable");

  const requestedAt = Date.now();
  const response = await call<{ items?: unknown }>(
    fetcher,
    "GET",
    "/api/account/export",
    undefined,
    {
      patienceMs: 10 * 60_000,
    },
  );
  if (response.kind !== "ok") throw new WorkError("account-unreachable");
  const { items: _, ...records } = response.value;
  const exported = exportSchema.parse(records);
  // This device's clock may be wrong by hours.
  const code = shiftTimes(readExportedCode(exported), requestedAt - exported.exportedAt);
  return { evidence, records, ...code };
}

function shiftTimes({ drafts, history }: Code, ms: number): Code {
  const shift = <T extends { savedAt: number }>(text: T): T => ({
    ...text,
    savedAt: Math.max(0, text.savedAt + ms),
  });
  return { drafts: drafts.map(shift), history: history.map(shift) };
}

function withoutSyncMark<T extends { synced: boolean }>({ synced: _, ...record }: T) {
  return record;
}
