import { questionItem } from "../daily-review-log";
import type { Lineage } from "../lineage";
import { call, type Fetch } from "./http";
import { recoverItems } from "./items/recover";
import { answerKey, mergeGuestWork, stageKey, recoverBufferedEdits } from "./merge-guest";
import { addDailyReviews, markDailyReviewsSent } from "./daily-review/records";
import { noRecords, sendToAccount, type Unsent } from "./send-to-account";
import { openStorage, type Storage, type Stores } from "./storage";
import type { BrowserProgress, MergeResult, QuizAnswer, StageDone } from "./types";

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
  readonly stages: readonly StageDone[];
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
        async function unsynced<N extends keyof Unsent>(store: N): Promise<Stores[N][]> {
          try {
            return (await storage.all(store)).filter((record) => !record.synced);
          } catch {
            isAllRead = false;
            return [];
          }
        }
        const sent = await sendToAccount(fetcher, {
          lessons: await unsynced("lessons"),
          answers: await unsynced("answers"),
          stages: await unsynced("stages"),
          reviews: await unsynced("reviews"),
          kept: await unsynced("kept"),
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
        for (const record of stages)
          await storage.update(
            "stages",
            stageKey(record),
            (now) => now && { ...now, synced: true },
          );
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
    records: Partial<Unsent>,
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

  async function take({ lessons, quizAnswers, stages }: ServerProgress): Promise<void> {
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
    const done = new Set(
      (await storage.all("stages")).flatMap((record) => (record.synced ? [stageKey(record)] : [])),
    );
    for (const stage of stages.filter((one) => !done.has(stageKey(one))))
      await storage.update("stages", stageKey(stage), () => ({ ...stage, synced: true }));
    onChange?.();
  }

  const stagesDone = async () => (await opened).all("stages");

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
    stagesDone,
    async markStagesDone(lab, stages) {
      const known = new Set((await stagesDone().catch(() => [])).map(stageKey));
      const fresh = stages
        .map((stage) => ({ lab, stage, doneAt: Date.now(), synced: false }))
        .filter((record) => !known.has(stageKey(record)));
      if (fresh.length === 0) return;
      await storeAndSend({ stages: fresh }, async (storage) => {
        for (const record of fresh)
          await storage.update("stages", stageKey(record), (now) => now ?? record);
      });
      onChange?.();
    },
    localPasses: async () => (await opened).all("passes"),
    async recordReport({ verdict, lab, labVersion }) {
      if (verdict !== "passed") return;
      await (
        await opened
      ).update("passes", lab, (now) =>
        now?.labVersion === labVersion ? now : { lab, labVersion, passedAt: Date.now() },
      );
      onChange?.();
    },
    take,
    async sync() {
      if (owner === null || !(await push())) return false;
      const found = await call<ServerProgress>(fetcher, "GET", "/api/progress");
      if (found.kind !== "ok") return false;
      await take(found.value);
      return true;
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
