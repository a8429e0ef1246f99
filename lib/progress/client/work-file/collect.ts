import { type EvidenceByLab, groupEvidence, wholeLab } from "@/lib/contract/evidence";
import { isMissionLab } from "@/lib/contract/mission";
import { sameFiles } from "@/lib/contract/report";
import type { DraftText, KeptCopy } from "@/lib/contract/work";
import { itemPrefix, itemsUnder } from "@/lib/contract/work-items";
import { toStageRecord } from "../../stage-records";
import { entriesOf } from "../items/records";
import { recoverItems } from "../items/recover";
import { newestFirst } from "../attempts";
import { deviceId } from "../device";
import { draftsInAccount } from "../drafts-in-account";
import { joinHistories } from "../history";
import { call, type Fetch } from "../http";
import type { OwnedProgress, ServerProgress } from "../progress";
import { pullDailyReviews } from "../daily-review/records";
import { labsWithBufferedEdits, unloadBuffer } from "../unload-buffer";
import { type Work, WorkError } from "./format";

/** How many earlier versions of each lab go into the file. */
export const versionsPerLab = 20;

type Draft = DraftText & { readonly savedAt: number };

/**
 * The student's work in this browser and, if they are signed in, in their account.
 * @throws WorkError if the account does not respond, because the file would be incomplete
 */
export async function collectWork(
  progress: OwnedProgress,
  fetcher: Fetch = (...args) => fetch(...args),
): Promise<Work> {
  const { owner } = progress;
  const inAccount = owner === null ? {} : await progress.sync();
  if (!inAccount) throw new WorkError("account-unreachable");
  const storage = await progress.opened;
  if (owner !== null && !(await pullDailyReviews(storage, fetcher, "all")))
    throw new WorkError("account-unreachable");
  await recoverItems(storage, owner);
  const items = entriesOf(await storage.all("items"));
  const stored = await storage.all("drafts");
  const accountLabs = owner === null ? [] : await listAccountLabs(fetcher);
  const ids = [...accountLabs, ...stored.map(({ lab }) => lab), ...labsWithBufferedEdits(owner)];
  const labs = await Promise.all(
    [...new Set(ids)].map(async (lab) => {
      const account = owner === null ? undefined : await askAccount(fetcher, lab);
      const buffered = unloadBuffer(owner, lab).find();
      const drafts = [
        ...stored.filter((draft) => draft.lab === lab),
        ...buffered.map(({ files, starter, at }) => ({ files, starter, savedAt: at })),
        ...(account ? [account.draft] : []),
      ];
      return newestAndHistory(lab, drafts, [
        ...(await storage.copies(lab)),
        ...(account?.copies ?? []),
      ]);
    }),
  );
  return {
    drafts: labs.flatMap(({ drafts }) => drafts),
    history: labs.flatMap(({ history }) => history).sort(mostValuableFirst),
    lessons: (await storage.all("lessons")).map(withoutSyncMark),
    quizAnswers: (await storage.all("answers")).map(withoutSyncMark),
    ...listPasses(await progress.loadEvidence(), inAccount),
    clusterFiles: Object.entries(itemsUnder(itemPrefix.file, Object.fromEntries(items))),
    items: items.filter(([key]) => !key.startsWith(itemPrefix.file)),
    attempts: (await storage.all("attempts")).toSorted(newestFirst),
    reviews: (await storage.all("reviews")).map(withoutSyncMark),
  };
}

/** A file cannot prove a grade, so the server's passes go into it as a browser's. */
function listPasses(...sources: EvidenceByLab[]): Pick<Work, "stages" | "passes"> {
  const entries = sources.flatMap((all) => Object.entries(all));
  const inLabs = entries.filter(([lab]) => !isMissionLab(lab));
  const joined = groupEvidence(
    inLabs.map(([lab, passes]) => [lab, passes.map((pass) => ({ ...pass, source: "browser" }))]),
  );
  const records = Object.entries(joined).flatMap(([lab, passes]) =>
    passes.map((pass) => toStageRecord(lab, pass)),
  );
  const wholeLabs = records.filter(({ stage }) => stage === wholeLab);
  return {
    stages: records.filter(({ stage }) => stage !== wholeLab),
    passes: wholeLabs.map(({ lab, labVersion = "", doneAt }) => ({
      lab,
      labVersion,
      passedAt: doneAt,
    })),
  };
}

/** The course may no longer have some of these labs. */
async function listAccountLabs(fetcher: Fetch): Promise<string[]> {
  const response = await call<ServerProgress>(fetcher, "GET", "/api/progress");
  if (response.kind !== "ok") throw new WorkError("account-unreachable");
  return (response.value.drafts ?? []).map(({ lab }) => lab);
}

async function askAccount(fetcher: Fetch, lab: string) {
  const account = draftsInAccount(fetcher, lab, deviceId());
  const response = await account.read();
  if (response.kind !== "version") throw new WorkError("account-unreachable");
  if (!response.version) return undefined;
  const copies = await account.listCopies();
  if (!copies) throw new WorkError("account-unreachable");
  return { draft: response.version, copies };
}

function newestAndHistory(
  lab: string,
  drafts: readonly Draft[],
  copies: readonly KeptCopy[],
): Pick<Work, "drafts" | "history"> {
  const [newest, ...older] = drafts.toSorted((a, b) => b.savedAt - a.savedAt);
  if (!newest) return { drafts: [], history: [] };
  const history = joinHistories(
    [...older.map((one) => ({ ...one, why: "merge" as const })), ...copies],
    [],
  )
    .filter(({ files }) => !sameFiles(files, newest.files))
    .toSorted(mostValuableFirst)
    .slice(0, versionsPerLab)
    // The place that loads the file has no such submission.
    .map(
      ({ files, savedAt, why }) =>
        ({ lab, files, savedAt, why: why === "submitted" ? "merge" : why }) as const,
    );
  return {
    drafts: [{ lab, files: newest.files, starter: newest.starter, savedAt: newest.savedAt }],
    history,
  };
}

/** Snapshots come before versions that were saved while typing, and newer before older. */
function mostValuableFirst(a: KeptCopy, b: KeptCopy): number {
  return Number(a.why === "edit") - Number(b.why === "edit") || b.savedAt - a.savedAt;
}

function withoutSyncMark<T extends { synced: boolean }>({ synced: _, ...record }: T) {
  return record;
}
