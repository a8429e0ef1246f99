import { type EvidenceByLab, groupEvidence } from "@/lib/contract/evidence";
import { questionItem } from "../daily-review-log";
import type { Lineage } from "../lineage";
import { toEvidence, toStageRecord } from "../stage-records";
import { call, type Fetch } from "./http";
import { AccountItems } from "./items/account-items";
import { itemRequests } from "./items/item-requests";
import { recoverItems } from "./items/recover";
import { answerKey, mergeGuestWork, recoverBufferedEdits } from "./merge-guest";
import { addDailyReviews, markDailyReviewsSent } from "./daily-review/records";
import { noRecords, sendToAccount, type UnsentRecords } from "./send-to-account";
import { openStorage, type Storage, type Stores } from "./storage";
import {
  addSentRecords,
  addUnsentRecords,
  listNewRecords,
  loadStageRecords,
} from "./stored-evidence";
import type { BrowserProgress, MergeResult, QuizAnswer } from "./types";

export interface BrowserProgressOptions {
  readonly fetch?: Fetch;
  /** This callback runs when the reader's progress has changed. */
  readonly onChange?: () => void;
  /** Resolves to whether this browser's guest work may move into the account. By default, it may not. */
  readonly ownsGuestWork?: (guest: Storage) => Promise<boolean>;
}

/** One owner's progress in this browser, with the storage that drafts and other work also use. */
export interface OwnedProgress extends BrowserProgress {
  /**
   * The owner's storage. For an account, it resolves after this browser's guest work has been moved
   * into it or left alone, which can take the owner's answer to a question.
   */
  readonly opened: Promise<Storage>;
  /** Sends and fetches the items and attempts. A guest has none. */
  readonly accountItems?: AccountItems | undefined;
  /**
   * Sends the records that the account lacks, including earlier versions of drafts. Resolves to
   * false if some of them could not be sent, and never rejects.
   */
  push(): Promise<boolean>;
  /** Merges the account's progress into this browser's. A newer answer in this browser stays. */
  take(found: ServerProgress): Promise<void>;
}

/** The response of `GET /api/progress`. */
export interface ServerProgress {
  readonly lessons: readonly { lesson: string; readAt: number }[];
  readonly quizAnswers: readonly (QuizAnswer & { lesson: string })[];
  readonly evidence: EvidenceByLab;
  readonly drafts?: readonly { readonly lab: string; readonly lineage: Lineage }[];
}

/** The progress of an account, or of a guest (null), in this browser. */
export function browserProgress(
  owner: string | null,
  {
    fetch: fetcher = (...args) => fetch(...args),
    onChange,
    ownsGuestWork,
  }: BrowserProgressOptions = {},
): OwnedProgress {
  const ownStorage = openStorage(owner);
  let merging: Promise<MergeResult | null> | undefined;
  const mergeGuest = () =>
    (merging ??= moveGuestWork().then((result) => {
      // No guest work has moved, so the next call tries again.
      if (result === null) merging = undefined;
      return result;
    }));
  const opened = owner === null ? ownStorage : mergeGuest().then(() => ownStorage);
  let pushing: Promise<boolean> = Promise.resolve(true);

  async function moveGuestWork(): Promise<MergeResult | null> {
    if (owner === null) return null;
    const guest = await openStorage(null);
    try {
      await recoverItems(await ownStorage, owner);
      await recoverBufferedEdits(guest);
      if (!(await ownsGuestWork?.(guest))) return null;
      const { complete, result } = await mergeGuestWork(guest, await ownStorage, fetcher, "ask");
      return complete ? result : null;
    } catch {
      return null; // The guest's records stay where they are.
    } finally {
      guest.close();
    }
  }

  /** Calls run one after another, so a later one also sends what was stored in the meantime. */
  function push(): Promise<boolean> {
    pushing = pushing
      .then(async () => {
        const storage = await opened;
        if (owner === null) return false;
        let isAllRead = true;

        /** A database that has stalled must not hold back the records of the others. */
        async function listUnsynced<T extends { synced: boolean }>(
          reading: Promise<readonly T[]>,
        ): Promise<T[]> {
          try {
            return (await reading).filter((record) => !record.synced);
          } catch {
            isAllRead = false;
            return [];
          }
        }

        const sent = await sendToAccount(fetcher, {
          lessons: await listUnsynced(storage.all("lessons")),
          answers: await listUnsynced(storage.all("answers")),
          stages: await listUnsynced(loadStageRecords(storage)),
          reviews: await listUnsynced(storage.all("reviews")),
          kept: await listUnsynced(storage.all("kept")),
          // A draft must not replace one that it does not build on, so unsent-drafts.ts sends those.
          drafts: [],
        });
        const { lessons, answers, stages, reviews, kept } = sent.accepted;

        for (const record of lessons) {
          await storage.update(
            "lessons",
            record.lesson,
            (stored) => stored && { ...stored, synced: true },
          );
        }
        for (const record of answers) {
          await storage.update(
            "answers",
            answerKey(record),
            (stored) => stored && { ...stored, synced: stored.answeredAt === record.answeredAt },
          );
        }
        await addSentRecords(storage, stages);
        await markDailyReviewsSent(storage, reviews);
        for (const record of kept) {
          await storage.update(
            "kept",
            record.id,
            (stored) => stored && { ...stored, synced: true },
          );
        }

        return sent.complete && isAllRead;
      })
      .catch(() => false);
    return pushing;
  }

  /** Stores new records, and sends them. If the browser fails to store them, this sends them directly, and rejects. */
  async function storeAndSend(
    records: Partial<UnsentRecords>,
    write: (storage: Storage) => Promise<unknown>,
  ): Promise<void> {
    try {
      await write(await opened);
    } catch (error) {
      if (owner !== null) await sendToAccount(fetcher, { ...noRecords, ...records });
      throw error;
    }
    void push();
  }

  async function take({ lessons, quizAnswers, evidence }: ServerProgress): Promise<void> {
    const storage = await opened;

    const storedLessons = new Map(
      (await storage.all("lessons")).map((record) => [record.lesson, record]),
    );
    for (const { lesson, readAt } of lessons) {
      const known = storedLessons.get(lesson);
      if (known?.synced && known.readAt <= readAt) continue;
      await storage.update("lessons", lesson, (stored) => ({
        lesson,
        readAt: Math.min(readAt, stored?.readAt ?? readAt),
        synced: true,
      }));
    }

    const storedAnswers = new Map(
      (await storage.all("answers")).map((record) => [answerKey(record), record]),
    );
    for (const answer of quizAnswers) {
      const known = storedAnswers.get(answerKey(answer));
      if (known?.synced && known.answeredAt >= answer.answeredAt) continue;
      await storage.update("answers", answerKey(answer), (stored) =>
        stored && stored.answeredAt > answer.answeredAt ? stored : { ...answer, synced: true },
      );
    }

    const browserPasses = Object.entries(evidence).flatMap(([lab, passes]) =>
      passes.filter(({ source }) => source === "browser").map((pass) => toStageRecord(lab, pass)),
    );
    await addSentRecords(storage, await listNewRecords(storage, browserPasses));
    onChange?.();
  }

  return {
    owner,
    opened,
    accountItems:
      owner === null ? undefined : new AccountItems(opened, itemRequests(fetcher, owner), onChange),
    push,
    mergeGuest,
    storage: async () => (await opened).kind,
    lessonsRead: async () =>
      new Map((await (await opened).all("lessons")).map(({ lesson, readAt }) => [lesson, readAt])),
    async markLessonRead(lesson) {
      const record = { lesson, readAt: Date.now(), synced: false };
      await storeAndSend({ lessons: [record] }, (storage) =>
        storage.update("lessons", lesson, (stored) => stored ?? record),
      );
      onChange?.();
    },
    quizAnswers: async (lesson) =>
      new Map(
        (await (await opened).all("answers"))
          .filter((answer) => answer.lesson === lesson)
          .map((answer) => [answer.question, answer]),
      ),
    async answerQuiz(lesson, answer) {
      const record = { ...answer, lesson, answeredAt: Date.now(), synced: false };
      await storeAndSend({ answers: [record] }, (storage) => storeAnswer(storage, record));
    },
    async loadEvidence() {
      const records = await loadStageRecords(await opened);
      return groupEvidence(records.map((record) => [record.lab, [toEvidence(record)]]));
    },
    async recordEvidence(lab, evidence) {
      const passes = evidence.filter(({ result }) => result !== "failed");
      const records = passes.map((pass) => toStageRecord(lab, pass));
      // The account gets the passes even if the browser's storage fails.
      const newRecords = await listNewRecords(await opened, records).catch(() => records);
      if (newRecords.length === 0) return;
      const stages = newRecords.map((record) => ({ ...record, synced: false }));
      await storeAndSend({ stages }, (storage) => addUnsentRecords(storage, newRecords));
      onChange?.();
    },
    take,
    async sync() {
      if (owner === null || !(await push())) return undefined;
      const response = await call<ServerProgress>(fetcher, "GET", "/api/progress");
      if (response.kind !== "ok") return undefined;
      await take(response.value);
      return response.value.evidence;
    },
  };
}

async function storeAnswer(storage: Storage, answer: Stores["answers"]): Promise<void> {
  let replaced: QuizAnswer | undefined;
  await storage.update("answers", answerKey(answer), (stored) => {
    replaced = stored;
    return answer;
  });
  // A second try, with the solution in view, must not hide the miss from the review.
  // The log is in another database, and the answer is saved even if that one is slow or fails.
  if (replaced?.correct === false) {
    void addDailyReviews(storage, [
      {
        item: questionItem(answer.lesson, answer.question),
        answers: [{ at: replaced.answeredAt, result: "missed-in-lesson" }],
      },
    ]).catch(() => undefined);
  }
}
