/** The evidence of runs, in a browser's storage. */
import { wholeLab } from "@/lib/contract/evidence";
import { addsTo, joinRecords, type StageRecord } from "../stage-records";
import type { Storage, Stores } from "./storage";
import type { LocalPass } from "./types";

/** The key of a stage in its store. */
export const stageKey = ({ lab, stage }: Pick<StageRecord, "lab" | "stage">): string =>
  `${lab}\n${stage}`;

export function toWholeLabRecord({ lab, labVersion, passedAt }: LocalPass): StageRecord {
  return { lab, stage: wholeLab, doneAt: passedAt, labVersion };
}

/** All records. A pass that an earlier release stored is among them, and has not been sent. */
export async function loadStageRecords(storage: Storage): Promise<Stores["stages"][]> {
  const [records, passes] = await Promise.all([storage.all("stages"), storage.all("passes")]);
  const keys = new Set(records.map(stageKey));
  const earlier = passes.map(toWholeLabRecord).filter((record) => !keys.has(stageKey(record)));
  return [...earlier.map((record) => ({ ...record, synced: false })), ...records];
}

/** Returns the records that have anything that the storage lacks. */
export async function listNewRecords(
  storage: Storage,
  records: readonly StageRecord[],
): Promise<StageRecord[]> {
  const stored = await storage.all("stages");
  const known = new Map(stored.map((record) => [stageKey(record), record]));
  return records.filter((record) => addsTo(known.get(stageKey(record)), record));
}

/** Adds records that the account does not have yet. */
export async function addUnsentRecords(
  storage: Storage,
  records: readonly StageRecord[],
): Promise<void> {
  for (const record of records) {
    await storage.update("stages", stageKey(record), (stored) =>
      addsTo(stored, record) ? { ...joinRecords(stored, record), synced: false } : stored,
    );
  }
}

/** Adds records that the account has. A stored one stays unsent if it has more than they do. */
export async function addSentRecords(
  storage: Storage,
  records: readonly StageRecord[],
): Promise<void> {
  for (const record of records) {
    await storage.update("stages", stageKey(record), (stored) => {
      const joined =
        stored && !stored.synced ? joinRecords(record, stored) : joinRecords(stored, record);
      return { ...joined, synced: !addsTo(record, joined) };
    });
  }
}
