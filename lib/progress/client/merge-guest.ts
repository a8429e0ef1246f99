import { deviceId } from "./device";
import { call, type Fetch } from "./http";
import { labsWithBufferedEdits, unloadBuffer } from "./unload-buffer";
import { copyKey, type Storage, type StoreName, type Stores } from "./storage";
import type { MergeResult } from "./types";

/** Records on their way into the account. */
export type Unsent = {
  readonly [N in "lessons" | "answers" | "stages" | "kept" | "drafts"]: readonly Stores[N][];
};

/** Key of an answer in its store. */
export const answerKey = ({ lesson, question }: { lesson: string; question: string }) =>
  `${lesson}\n${question}`;

/** Key of a stage in its store. */
export const stageKey = ({ lab, stage }: { lab: string; stage: string }) => `${lab}\n${stage}`;

const empty: Unsent = { lessons: [], answers: [], stages: [], kept: [], drafts: [] };
/** Records of one kind in one request; texts are large. */
const batch = { lessons: 400, answers: 1000, stages: 400, kept: 10, drafts: 10 } as const;

export interface Sent {
  /** What the account has acknowledged. */
  readonly accepted: Unsent;
  readonly result: MergeResult;
}

/** Sends records to the account in requests of bearable size; null when the server could not be reached or the session is over. What it refuses (too large) is left out of `accepted`, and does not hold up the rest. */
export async function sendToAccount(fetcher: Fetch, unsent: Unsent): Promise<Sent | null> {
  let accepted = empty;
  let result: MergeResult = { drafts: 0, lessons: 0, quizAnswers: 0, bothKept: [] };
  const waiting = parts(unsent);
  for (let part = waiting.shift(); part; part = waiting.shift()) {
    const answer = await call<MergeResult>(fetcher, "POST", "/api/progress/merge", wire(part));
    if (answer.kind === "offline") return null;
    if (answer.kind === "ok") {
      accepted = join(accepted, part);
      result = add(result, answer.value);
    } else if ([400, 413, 422].includes(answer.status)) {
      if (count(part) > 1) waiting.unshift(...parts(part, 1));
    } else return null;
  }
  return { accepted, result };
}

function parts(records: Unsent, size?: number): Unsent[] {
  return (Object.keys(batch) as (keyof Unsent)[]).flatMap((kind) => {
    const step = size ?? batch[kind];
    const all = records[kind];
    return Array.from({ length: Math.ceil(all.length / step) }, (_, index) => ({
      ...empty,
      [kind]: all.slice(index * step, (index + 1) * step),
    }));
  });
}

const count = (part: Unsent) =>
  Object.values(part).reduce((sum, records) => sum + records.length, 0);

function join(a: Unsent, b: Unsent): Unsent {
  return {
    lessons: [...a.lessons, ...b.lessons],
    answers: [...a.answers, ...b.answers],
    stages: [...a.stages, ...b.stages],
    kept: [...a.kept, ...b.kept],
    drafts: [...a.drafts, ...b.drafts],
  };
}

function add(a: MergeResult, b: MergeResult): MergeResult {
  return {
    drafts: a.drafts + b.drafts,
    lessons: a.lessons + b.lessons,
    quizAnswers: a.quizAnswers + b.quizAnswers,
    bothKept: [...a.bothKept, ...b.bothKept],
  };
}

function wire({ lessons, answers, stages, kept, drafts }: Unsent) {
  return {
    device: deviceId(),
    drafts: drafts.map(({ lab, files, savedAt }) => ({ lab, files, savedAt })),
    kept: kept.map(({ lab, files, why, savedAt }) => ({ lab, files, why, savedAt })),
    lessons: lessons.map(({ lesson, readAt }) => ({ lesson, readAt })),
    stages: stages.map(({ lab, stage, doneAt }) => ({ lab, stage, doneAt })),
    quizAnswers: answers.map(({ lesson, question, options, correct, answeredAt }) => ({
      lesson,
      question,
      options,
      correct,
      answeredAt,
    })),
  };
}

/** Of copies of mere typing the account gets one for every two minutes, as it keeps them itself; this browser has them all. */
const typingEveryMs = 2 * 60_000;

function worthSending(copies: Unsent["kept"]): Unsent["kept"] {
  const sent = new Map<string, number>();
  return [...copies]
    .sort((a, b) => a.savedAt - b.savedAt)
    .filter(({ lab, why, savedAt }) => {
      if (why === "edit" && savedAt - (sent.get(lab) ?? -Infinity) < typingEveryMs) return false;
      sent.set(lab, savedAt);
      return true;
    });
}

/** A guest who went to sign in right after typing left words that no page has taken up yet. */
export async function recoverBufferedEdits(guest: Storage): Promise<void> {
  for (const lab of labsWithBufferedEdits(null)) {
    const words = unloadBuffer(null, lab);
    for (const { files, at } of words.find()) {
      await guest.writeDraft(lab, (now) => {
        const newer = !now || at >= now.savedAt;
        const older = newer ? now : { files, savedAt: at };
        return {
          ...(newer && { draft: { lab, files, savedAt: at, base: 0, synced: false } }),
          copies: older
            ? [
                {
                  id: copyKey(lab, older.savedAt),
                  lab,
                  files: older.files,
                  why: "edit",
                  savedAt: older.savedAt,
                  synced: true,
                },
              ]
            : [],
        };
      });
    }
    if (guest.kind === "device") words.forget();
  }
}

/**
 * Moves a guest's work into the account. A record leaves the guest's database only after the account has acknowledged it and
 * only if it has not changed since; a repeated merge changes nothing. Null where there was nothing or no answer.
 */
export async function mergeGuestWork(
  guest: Storage,
  account: Storage,
  fetcher: Fetch,
): Promise<MergeResult | null> {
  const copies = await guest.all("kept");
  const sending = worthSending(copies);
  const everything: Unsent = {
    lessons: await guest.all("lessons"),
    answers: await guest.all("answers"),
    stages: await guest.all("stages"),
    kept: sending,
    drafts: await guest.all("drafts"),
  };
  const passes = await guest.all("passes");
  const runs = await guest.all("runs");
  const sent = await sendToAccount(fetcher, everything);
  if (!sent) return null;
  const { accepted } = sent;
  // What the account did not take stays with the guest.
  const moved = [...accepted.kept, ...copies.filter((copy) => !sending.includes(copy))];
  // The account's own database here gets what only devices know, and a history that is as dense as the guest's was.
  for (const pass of passes) await account.update("passes", pass.lab, (now) => now ?? pass);
  for (const run of runs) await account.update("runs", run.lab, (now) => now ?? run);
  for (const record of accepted.lessons)
    await account.update("lessons", record.lesson, (now) => now ?? { ...record, synced: true });
  for (const record of accepted.stages)
    await account.update("stages", stageKey(record), (now) => now ?? { ...record, synced: true });
  for (const record of accepted.answers)
    await account.update("answers", answerKey(record), (now) =>
      now && now.answeredAt > record.answeredAt ? now : { ...record, synced: true },
    );
  for (const record of moved)
    await account.update("kept", record.id, () => ({ ...record, synced: true }));
  for (const { lab, files, savedAt } of accepted.drafts) {
    const id = copyKey(lab, savedAt);
    await account.update("kept", id, () => ({
      id,
      lab,
      files,
      why: "merge",
      savedAt,
      synced: true,
    }));
  }
  await clear(guest, "lessons", accepted.lessons, (record) => record.lesson);
  await clear(guest, "answers", accepted.answers, answerKey);
  await clear(guest, "stages", accepted.stages, stageKey);
  await clear(guest, "runs", runs, (record) => record.lab);
  await clear(guest, "kept", moved, (record) => record.id);
  await clear(guest, "drafts", accepted.drafts, (record) => record.lab);
  await clear(guest, "passes", passes, (record) => record.lab);
  return count(accepted) > 0 ? sent.result : null;
}

async function clear<N extends StoreName>(
  guest: Storage,
  store: N,
  sent: readonly Stores[N][],
  key: (record: Stores[N]) => string,
): Promise<void> {
  for (const record of sent)
    await guest.update(store, key(record), (now) =>
      JSON.stringify(now) === JSON.stringify(record) ? undefined : now,
    );
}
