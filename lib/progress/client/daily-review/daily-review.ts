import { isStaticSite } from "@/lib/browser/site-url";
import { joinAnswers, type DailyReviewRecord } from "../../daily-review-log";
import { call, type Fetch } from "../http";
import { askForLastingStorage } from "../lasting-storage";
import type { OwnedProgress } from "../progress";
import { readHistories, type DailyReviewOutline } from "./history";
import { pullDailyReviews } from "./records";
import { dueMissions, isToday, planSession, type DailyReviewItem, type Session } from "./schedule";

export interface DailySession extends Session {
  /** False until the learner has met anything that a review could bring back. */
  readonly hasMetAnything: boolean;
  /** The seed for the mission in `left`. It stays the same until the mission is solved or skipped. */
  readonly missionSeed: number;
}

/**
 * At most this many due missions are tried. Each needs a request, because a class may withhold it.
 */
const missionsTried = 5;

/** One page's access to a learner's review. It keeps no session: a reload, another tab or another device derives the same one. */
export class DailyReview {
  readonly #progress: OwnedProgress;
  readonly #outline: DailyReviewOutline;
  readonly #fetch: Fetch;
  readonly #unsaved: DailyReviewRecord[] = [];
  readonly #unavailable = new Set<string>();
  readonly #openMissions = new Map<string, Promise<boolean>>();

  constructor(
    progress: OwnedProgress,
    outline: DailyReviewOutline,
    fetcher: Fetch = (...args) => fetch(...args),
  ) {
    this.#progress = progress;
    this.#outline = outline;
    this.#fetch = fetcher;
  }

  /** Fetches other devices' answers, and starts to send this one's. It never rejects: without a response, the review uses what is here. */
  async sync(scope: "new" | "all"): Promise<void> {
    const { owner, opened } = this.#progress;
    if (owner === null) return;
    await pullDailyReviews(await opened, this.#fetch, scope).catch(() => false);
    void this.#progress.push();
  }

  async today(): Promise<DailySession> {
    const now = Date.now();
    const storage = await this.#progress.opened;
    const histories = await readHistories(storage, this.#outline, now, this.#unsaved);
    const mission = await this.#findOpenMission(
      dueMissions(histories, now).slice(0, missionsTried),
    );
    const lastPlayed = histories.find(({ item }) => item === mission)?.encounters.at(-1)?.at ?? 0;
    return {
      ...planSession(histories, now, mission, this.#unavailable),
      hasMetAnything: histories.length > 0,
      missionSeed: 1 + (lastPlayed % 999_999),
    };
  }

  /** Logs an answer, unless another tab has logged one today. Resolves to false if it will not outlast the page. */
  async record(
    { id: item }: DailyReviewItem,
    result: "right" | "wrong" | "skipped",
  ): Promise<boolean> {
    const answer = { at: Date.now(), result };
    const isTodays = ({ at }: { at: number }) => at <= answer.at && isToday(at, answer.at);
    const storage = await this.#progress.opened;
    try {
      await storage.update("reviews", item, (stored) =>
        stored?.answers.some(isTodays)
          ? stored
          : { item, answers: joinAnswers(stored?.answers ?? [], [answer]), synced: false },
      );
    } catch {
      this.#unsaved.push({ item, answers: [answer] });
      return false;
    }
    void askForLastingStorage();
    const sent = this.#progress.push();
    return storage.kind === "device" || sent;
  }

  /** Leaves an item out for as long as this page is open, because it could not be loaded. */
  leaveOut({ id }: DailyReviewItem): void {
    this.#unavailable.add(id);
  }

  async #findOpenMission(
    missions: readonly DailyReviewItem[],
  ): Promise<DailyReviewItem | undefined> {
    for (const mission of missions) {
      const isOpen = this.#openMissions.get(mission.id) ?? this.#askIfOpen(mission.name);
      this.#openMissions.set(mission.id, isOpen);
      if (await isOpen) return mission;
    }
    return undefined;
  }

  /** If the server does not respond, the mission may be part of an exam. */
  async #askIfOpen(mission: string): Promise<boolean> {
    if (isStaticSite()) return true;
    const url = `/api/review/missions/${mission}`;
    const response = await call<{ isOpen: boolean }>(this.#fetch, "GET", url, undefined, {
      patienceMs: 5_000,
    });
    return response.kind === "ok" && response.value.isOpen;
  }
}
