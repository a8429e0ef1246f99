/** Practice attempts at missions. They stay in this browser, and are never sent to the account. */
import {
  attemptsPerMission,
  type AttemptStorage,
  type SavedAttempt,
} from "@/lib/contract/saved-attempt";
import { askForLastingStorage } from "./lasting-storage";
import type { OwnedProgress } from "./progress";
import type { Storage } from "./storage";

export const attemptKey = ({ mission, key }: Pick<SavedAttempt, "mission" | "key">): string =>
  `${mission}\n${key}`;

export const newestFirst = (a: SavedAttempt, b: SavedAttempt): number => b.playedAt - a.playedAt;

/** Adds attempts from a guest or a work file. Of two versions of one attempt, the one that was played later stays. */
export async function addAttempts(
  storage: Storage,
  attempts: readonly SavedAttempt[],
): Promise<void> {
  for (const attempt of attempts) {
    await storage.update("attempts", attemptKey(attempt), (stored) =>
      stored && stored.playedAt >= attempt.playedAt ? stored : attempt,
    );
  }
}

/** @param openRecords opens the records of the page's owner, who changes when a guest signs in */
export function attemptStorage(
  mission: string,
  openRecords: () => Promise<Pick<OwnedProgress, "opened">>,
  mostKept = attemptsPerMission,
): AttemptStorage {
  const open = async (): Promise<Storage> => (await openRecords()).opened;
  const list = async (): Promise<SavedAttempt[]> =>
    (await (await open()).group("attempts", mission)).toSorted(newestFirst);
  return {
    list,
    async update(key, change) {
      const storage = await open();
      let isNew = false;
      await storage.update("attempts", attemptKey({ mission, key }), (stored) => {
        isNew = stored === undefined;
        return change(stored);
      });
      void askForLastingStorage();
      const others = isNew ? (await list()).filter((attempt) => attempt.key !== key) : [];
      for (const surplus of others.slice(mostKept - 1))
        await storage.update("attempts", attemptKey(surplus), () => undefined);
      return (await storage.kindOf("attempts")) === "device";
    },
  };
}
