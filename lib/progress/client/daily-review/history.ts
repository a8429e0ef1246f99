/** Collects what the learner has met, from the lessons' records and the review log. */
import { generatorItem, joinAnswers, missionItem, questionItem } from "../../daily-review-log";
import type { DailyReviewRecord } from "../../daily-review-log";
import type { Storage } from "../storage";
import { notesKey } from "./records";
import type { Encounter, ItemHistory, DailyReviewItem } from "./schedule";

/** The ids of everything in a course that the daily review can ask again. */
export interface DailyReviewOutline {
  readonly lessons: readonly {
    readonly id: string;
    /** Its quiz questions and predictions, by the ids of their stored answers. */
    readonly questions: readonly string[];
    readonly generators: readonly string[];
    readonly missions: readonly string[];
  }[];
  /** The topic of each question and generator within its lesson, by the item's id. */
  readonly topics?: Readonly<Record<string, string | undefined>>;
  /** A solved mission is stored as a stage of this lab. */
  readonly missionLab: string;
}

/**
 * The history of each of the course's items that the learner has met. Records of other items are left alone.
 * @param unsaved answers that the storage has refused
 */
export async function readHistories(
  storage: Storage,
  outline: DailyReviewOutline,
  now: number,
  unsaved: readonly DailyReviewRecord[],
): Promise<ItemHistory[]> {
  const [answers, lessons, stages, reviews] = await Promise.all([
    storage.all("answers"),
    storage.all("lessons"),
    storage.all("stages"),
    storage.all("reviews"),
  ]);
  const outsideReview = new Map<string, Omit<Encounter, "inReview">>();
  for (const { lesson, question, correct, answeredAt } of answers) {
    outsideReview.set(questionItem(lesson, question), {
      at: answeredAt,
      result: correct ? "right" : "wrong",
    });
  }
  for (const { lesson, readAt } of lessons) {
    for (const id of outline.lessons.find((lessonOutline) => lessonOutline.id === lesson)
      ?.generators ?? [])
      outsideReview.set(generatorItem(id), { at: readAt, result: "read" });
  }
  for (const { lab, stage, doneAt } of stages) {
    if (lab === outline.missionLab)
      outsideReview.set(missionItem(stage), { at: doneAt, result: "right" });
  }
  const log = new Map<string, DailyReviewRecord["answers"]>();
  for (const record of [...reviews, ...unsaved])
    log.set(record.item, joinAnswers(record.answers, log.get(record.item) ?? []));

  const histories = itemsOf(outline).flatMap((item) => {
    const earlier = outsideReview.get(item.id);
    const encounters = [
      ...(log.get(item.id) ?? []).map((answer) => ({
        ...answer,
        inReview: answer.result !== "missed-in-lesson",
      })),
      ...(earlier ? [{ ...earlier, inReview: false }] : []),
    ];
    return encounters.length > 0
      ? [{ item: { ...item, topic: outline.topics?.[item.id] }, encounters }]
      : [];
  });
  const times = histories.flatMap(({ encounters }) => encounters.map(({ at }) => at));
  const noticed = await noticeFutureTimes(storage, times, now);
  return histories.map(({ item, encounters }) => ({
    item,
    encounters: encounters
      .map((encounter) => ({ ...encounter, at: noticed[encounter.at] ?? encounter.at }))
      .sort((a, b) => a.at - b.at),
  }));
}

function itemsOf({ lessons }: DailyReviewOutline): DailyReviewItem[] {
  return lessons.flatMap(({ id: lesson, questions, generators, missions }): DailyReviewItem[] => [
    ...questions.map((name): DailyReviewItem => ({
      id: questionItem(lesson, name),
      kind: "question",
      lesson,
      name,
    })),
    ...generators.map((name): DailyReviewItem => ({
      id: generatorItem(name),
      kind: "generator",
      lesson,
      name,
    })),
    ...missions.map((name): DailyReviewItem => ({
      id: missionItem(name),
      kind: "mission",
      lesson,
      name,
    })),
  ]);
}

/**
 * An answer that is dated in the future would hold its item back until then. It counts as given when
 * this browser first saw it. The log stays as it is, because the wrong clock may be this device's.
 */
async function noticeFutureTimes(
  storage: Storage,
  times: readonly number[],
  now: number,
): Promise<Readonly<Record<number, number>>> {
  const storedTimes = (await storage.get("reviewNotes", notesKey))?.noticed ?? {};
  const noticed = Object.fromEntries(
    times.filter((at) => at > now).map((at) => [at, Math.min(storedTimes[at] ?? now, now)]),
  );
  if (JSON.stringify(noticed) !== JSON.stringify(storedTimes)) {
    await storage
      .update("reviewNotes", notesKey, (notes) => ({ ...notes, noticed }))
      .catch(() => undefined); // With a full storage, those items wait for their date.
  }
  return noticed;
}
