/** Decides what a review asks. Everything is derived from the learner's answers, so devices with the same answers agree. */
import { dateChrono, defineScheduler, Rating } from "ts-fsrs";
import {
  schedulerDesiredRetentionMiddleware,
  schedulerMonotonicIntervalMiddleware,
} from "ts-fsrs/middlewares";
import { FSRS6_DEFAULT_WEIGHTS, FSRS6Model } from "ts-fsrs/models/fsrs-6";
import type { DailyReviewResult } from "../../daily-review-log";

export interface DailyReviewItem {
  /** Its name in the log. */
  readonly id: string;
  readonly kind: "question" | "generator" | "mission";
  readonly lesson: string;
  /** The id of the question in its lesson, of the generator, or of the mission. */
  readonly name: string;
  /** Items of a lesson that share this are about the same idea, so a session asks only one of them. */
  readonly topic?: string | undefined;
}

/** One time that the learner met an item. `read` is the reading of a generator's lesson. */
export interface Encounter {
  readonly at: number;
  readonly result: DailyReviewResult | "read";
  /** False if it was in a lesson, or on a mission's own page. */
  readonly inReview: boolean;
}

export interface ItemHistory {
  readonly item: DailyReviewItem;
  /** Oldest first, and never empty. */
  readonly encounters: readonly Encounter[];
}

export interface Session {
  /** The items that today's review has asked, on any device, in that order. */
  readonly done: readonly {
    readonly item: DailyReviewItem;
    readonly result: Encounter["result"];
  }[];
  /** The items that it will ask, in that order. */
  readonly left: readonly DailyReviewItem[];
}

/** A question takes about 45 seconds with its explanation, so either session takes five to ten minutes. */
export const sessionSize = { questions: 8, besideMission: 5 } as const;

/** Roughly how long these items take: 5 minutes for a mission, and 45 seconds for a question. */
export const minutesFor = (items: readonly DailyReviewItem[]): number =>
  Math.ceil(items.reduce((sum, { kind }) => sum + (kind === "mission" ? 5 : 0.75), 0));

/** This many generated questions come before questions that were answered correctly, however many of those are due. */
const generatedFirst = 2;
const daysBetweenMissions = 7;

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
/** A learner's day starts at four in the morning, because many are still up at midnight. */
const dayStartMs = 4 * hourMs;
/** A more recent answer is one of today's, whatever the hour or the time zone. */
const nightMs = 6 * hourMs;

// Due dates are computed from the answers each time, so another model would move everybody's.
// Short-term steps would repeat an item within a day, and fuzz would make devices disagree.
const scheduler = defineScheduler({ model: FSRS6Model, chrono: dateChrono })
  .use(schedulerDesiredRetentionMiddleware, schedulerMonotonicIntervalMiddleware)
  .create({
    config: {
      weights: [...FSRS6_DEFAULT_WEIGHTS],
      enableShortTerm: false,
      numRelearningSteps: 0,
      desiredRetention: 0.9,
      maximumInterval: 180,
    },
  });
type Card = ReturnType<typeof scheduler.review>["card"];

/** The number of the learner's day in the device's time zone. */
function dayOf(time: number): number {
  return Math.floor((time - new Date(time).getTimezoneOffset() * 60_000 - dayStartMs) / dayMs);
}

export const isToday = (at: number, now: number): boolean =>
  dayOf(at) >= dayOf(now) || now - at < nightMs;

/**
 * The scheduler counts days in UTC, so it gets the learner's day as a UTC date. It refuses the first
 * day of 1970, which a device has after its clock was reset.
 */
const dateOf = (time: number): Date => new Date(Math.max(1, dayOf(time)) * dayMs);

interface DueItem {
  readonly item: DailyReviewItem;
  readonly isMissed: boolean;
  /** The chance that the learner still knows it; 0 if it was never asked. */
  readonly recall: number;
  readonly lastAt: number;
}

/**
 * Replays an item's answers in the scheduler, and returns undefined unless the item is due. Only
 * the first answer of each day counts, because the learner has seen the solution after it.
 */
function toDueItem({ item, encounters }: ItemHistory, now: number): DueItem | undefined {
  const lastAt = encounters.at(-1)?.at ?? now;
  if (isToday(lastAt, now)) return undefined;
  let card: Card | undefined;
  let isMissed = false;
  for (const { at, result } of encounters) {
    const date = dateOf(at);
    if (result === "read" || result === "skipped") continue;
    if (card?.lastReviewAt && card.lastReviewAt >= date) continue;
    isMissed = result !== "right";
    const grade = isMissed ? Rating.Again : Rating.Good;
    card = scheduler.review({
      card: card ?? scheduler.newCard({ now: date }),
      grade,
      now: date,
    }).card;
  }
  if (card && card.dueAt > dateOf(now)) return undefined;
  const recall = card?.lastReviewAt
    ? scheduler.model.forgettingCurve(
        card,
        scheduler.chrono.difference(card.lastReviewAt, dateOf(now)),
      )
    : 0;
  return { item, isMissed, recall, lastAt };
}

/** The missions that today's review may end with, the longest ago first. Most days have none. */
export function dueMissions(histories: readonly ItemHistory[], now: number): DailyReviewItem[] {
  const missions = histories.filter(({ item }) => item.kind === "mission");
  const isRecent = ({ at }: Encounter) => dayOf(now) - dayOf(at) < daysBetweenMissions;
  if (missions.some(({ encounters }) => encounters.some((one) => one.inReview && isRecent(one))))
    return [];
  if (doneToday(histories, now).length > sessionSize.besideMission) return [];
  return missions
    .filter(({ encounters }) => !encounters.some(isRecent))
    .flatMap((history) => toDueItem(history, now) ?? [])
    .sort((a, b) => a.lastAt - b.lastAt)
    .map(({ item }) => item);
}

function doneToday(histories: readonly ItemHistory[], now: number): Session["done"] {
  return histories
    .flatMap(({ item, encounters }) => {
      const first = encounters.find(({ at, inReview }) => inReview && isToday(at, now));
      return first ? [{ item, ...first }] : [];
    })
    .sort((a, b) => a.at - b.at)
    .map(({ item, result }) => ({ item, result }));
}

/**
 * Today's session. Its size does not depend on how much is due: the rest waits for another day.
 * @param mission one of {@link dueMissions}, to end with
 * @param unavailable the ids of items that cannot be asked now
 */
export function planSession(
  histories: readonly ItemHistory[],
  now: number,
  mission?: DailyReviewItem,
  unavailable: ReadonlySet<string> = new Set(),
): Session {
  const done = doneToday(histories, now);
  const asked = done.map(({ item }) => item).filter(({ kind }) => kind !== "mission");
  const hasMission = mission !== undefined || asked.length < done.length;
  const freePlaces =
    (hasMission ? sessionSize.besideMission : sessionSize.questions) - asked.length;
  const due = histories
    .filter(({ item }) => item.kind !== "mission" && !unavailable.has(item.id))
    .flatMap((history) => toDueItem(history, now) ?? []);
  const left: DailyReviewItem[] = [];
  while (left.length < freePlaces) {
    const earlier = [...asked, ...left];
    const next = due.sort(byUrgency(earlier)).shift()?.item;
    if (!next) break;
    if (!earlier.some((one) => isSameTopic(one, next))) left.push(next);
  }
  return { done, left: mission ? [...left, mission] : left };
}

function isSameTopic(a: DailyReviewItem, b: DailyReviewItem): boolean {
  return a.lesson === b.lesson && a.topic !== undefined && a.topic === b.topic;
}

/** Missed items come first. Lessons take turns, so that one question's explanation does not answer the next. */
function byUrgency(earlier: readonly DailyReviewItem[]): (a: DueItem, b: DueItem) => number {
  const wantsGenerated = earlier.filter(({ kind }) => kind === "generator").length < generatedFirst;
  // Lower ranks come first: missed items, the first generators, questions, further generators.
  const rank = ({ item, isMissed }: DueItem) =>
    isMissed ? 0 : item.kind !== "generator" ? 2 : wantsGenerated ? 1 : 3;
  const askedFromLesson = ({ item }: DueItem) =>
    earlier.filter((one) => one.lesson === item.lesson).length;
  return (a, b) =>
    rank(a) - rank(b) ||
    askedFromLesson(a) - askedFromLesson(b) ||
    a.recall - b.recall ||
    a.lastAt - b.lastAt;
}
