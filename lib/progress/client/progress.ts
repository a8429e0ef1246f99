import { type EvidenceByLab, groupEvidence } from "@/lib/contract/evidence";
import { questionItem } from "../daily-review-log";
import type { Lineage } from "../lineage";
import { toEvidence, toStageRecord } from "../stage-records";
import { call, type Fetch } from "./http";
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
  /** Called when what the reader has done has changed. */
  readonly onChange?: () => void;
}

/** What drafts share with the rest: the same database, the same owner. */
export interface OwnedProgress extends BrowserProgress {
  /** The owner's records; for an account after a guest's work of this browser has been brought in. */
  readonly opened: Promise<Storage>;
  /** Sends what the account does not have yet, copies of texts among it. Never rejects; false when it could not be reached. */
  push(): Promise<boolean>;
  /** Takes up what the account knows; newer answers of this browser stay. */
  take(found: ServerProgress): Promise<void>;
}

/** What `GET /api/progress` tells. */
export interface ServerProgress {
  readonly lessons: readonly { lesson: string; readAt: number }[];
  readonly quizAnswers: readonly (QuizAnswer & { lesson: string })[];
  readonly evidence: EvidenceByLab;
  readonly drafts?: readonly { readonly lab: string; readonly lineage: Lineage }[];
}

/** The progress of an account, or of a guest (null), in this browser. */
export function browserProgress(
  owner: string | null,
  { fetch: fetcher = (...args) => fetch(...args), onChange }: BrowserProgressOptions = {},
): OwnedProgress {
  const own = openStorage(owner);
  let merged: Promise<MergeResult | null> | undefined;
  const mergeGuest = () =>
    (merged ??= merge().then((result) => {
      // Nothing or no answer: a later call may find more.
      if (result === null) merged = undefined;
      return result;
    }));
  const opened = owner === null ? own : mergeGuest().then(() => own);
  let pushing: Promise<boolean> = Promise.resolve(true);

  async function merge(): Promise<MergeResult | null> {
    if (owner === null) return null;
    const guest = await openStorage(null);
    try {
      await recoverItems(await own, owner);
      await recoverItems(guest, null);
      await recoverBufferedEdits(guest);
      const { complete, result } = await mergeGuestWork(guest, await own, fetcher, "ask");
      return complete ? result : null;
    } catch {
      return null; // The guest's records stay where they are.
    } finally {
      guest.close();
    }
  }

  /** Sends what the account does not have yet. One at a time, so that a later call includes what came in between. */
  function push(): Promise<boolean> {
    pushing = pushing
      .then(async () => {
        const storage = await opened;
        if (owner === null) return false;
        let isAllRead = true;
        /** A database that has stalled must not hold back the records of the others. */
        async function unsynced<T extends { synced: boolean }>(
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
          lessons: await unsynced(storage.all("lessons")),
          answers: await unsynced(storage.all("answers")),
          stages: await unsynced(loadStageRecords(storage)),
          reviews: await unsynced(storage.all("reviews")),
          kept: await unsynced(storage.all("kept")),
          // A draft must not replace one that it does not build on, so unsent-drafts.ts sends those.
          drafts: [],
        });
        const { lessons, answers, stages, reviews, kept } = sent.accepted;
        for (const record of lessons)
          await storage.update("lessons", record.lesson, (now) => now && { ...now, synced: true });
        for (const record of answers)
          await storage.update(
            "answers",
            answerKey(record),
            (now) => now && { ...now, synced: now.answeredAt === record.answeredAt },
          );
        await addSentRecords(storage, stages);
        await markDailyReviewsSent(storage, reviews);
        for (const record of kept)
          await storage.update("kept", record.id, (now) => now && { ...now, synced: true });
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
    const read = new Map((await storage.all("lessons")).map((record) => [record.lesson, record]));
    for (const { lesson, readAt } of lessons) {
      const here = read.get(lesson);
      if (here?.synced && here.readAt <= readAt) continue;
      await storage.update("lessons", lesson, (now) => ({
        lesson,
        readAt: Math.min(readAt, now?.readAt ?? readAt),
        synced: true,
      }));
    }
    const answered = new Map(
      (await storage.all("answers")).map((record) => [answerKey(record), record]),
    );
    for (const answer of quizAnswers) {
      const here = answered.get(answerKey(answer));
      if (here?.synced && here.answeredAt >= answer.answeredAt) continue;
      await storage.update("answers", answerKey(answer), (now) =>
        now && now.answeredAt > answer.answeredAt ? now : { ...answer, synced: true },
      );
    }
    const inBrowsers = Object.entries(evidence).flatMap(([lab, passes]) =>
      passes.filter(({ source }) => source === "browser").map((pass) => toStageRecord(lab, pass)),
    );
    await addSentRecords(storage, await listNewRecords(storage, inBrowsers));
    onChange?.();
  }

  return {
    owner,
    opened,
    push,
    mergeGuest,
    storage: async () => (await opened).kind,
    lessonsRead: async () =>
      new Map((await (await opened).all("lessons")).map(({ lesson, readAt }) => [lesson, readAt])),
    async markLessonRead(lesson) {
      const record = { lesson, readAt: Date.now(), synced: false };
      await storeAndSend({ lessons: [record] }, (storage) =>
        storage.update("lessons", lesson, (now) => now ?? record),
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
      const fresh = await listNewRecords(await opened, records).catch(() => records);
      if (fresh.length === 0) return;
      const stages = fresh.map((record) => ({ ...record, synced: false }));
      await storeAndSend({ stages }, (storage) => addUnsentRecords(storage, fresh));
      onChange?.();
    },
    take,
    async sync() {
      if (owner === null || !(await push())) return undefined;
      const found = await call<ServerProgress>(fetcher, "GET", "/api/progress");
      if (found.kind !== "ok") return undefined;
      await take(found.value);
      return found.value.evidence;
    },
  };
}

async function storeAnswer(storage: Storage, answer: Stores["answers"]): Promise<void> {
  let replaced: QuizAnswer | undefined;
  await storage.update("answers", answerKey(answer), (now) => {
    replaced = now;
    return answer;
  });
  // A second try, with the solution in view, must not hide the miss from the review.
  // The log is in another database, and the answer is saved even if that one is slow or fails.
  if (replaced?.correct === false)
    void addDailyReviews(storage, [
      {
        item: questionItem(answer.lesson, answer.question),
        answers: [{ at: replaced.answeredAt, result: "missed-in-lesson" }],
      },
    ]).catch(() => undefined);
}
