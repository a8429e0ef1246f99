import { registerSaver } from "@/lib/browser/savers";
import { Store } from "@/lib/browser/store";
import type { ExamResults, ExamStanding, ProblemSetStanding } from "@/lib/contract/exam";
import type { AttemptAutosave } from "../assigned/attempt-autosave";
import type { Refusal, Reply } from "../assigned/services";
import { MissionWork } from "./mission-work";
import { refusalIn, valueIn, type ExamServer } from "./services";
import {
  describeSitting,
  hasPendingWork,
  listMissions,
  offersResults,
  type Sitting,
  type SittingState,
} from "./sitting-state";
import { UnsentWork } from "./unsent-work";

/** In ms. The instructor sees a student as offline after several requests are missing. */
const syncPeriod = 5_000;

/** In ms. A number is sent after this pause in typing, and not once for each of its digits. */
const typingPause = 400;

/** In ms. Nobody supervises a problem set, and its page may be open for days. */
const problemSetSyncPeriod = 60_000;

/** The time from which a problem set's answers are late, if that is still to come. A due date lasts until its minute is over. */
function findLateStart(problemSet: ProblemSetStanding | undefined): number {
  return problemSet && !problemSet.isLate ? problemSet.dueAt + 60_000 : Infinity;
}

/** Whether a problem set's page can go on without asking the server. */
function isFresh({ problemSet, now: askedAt }: ExamStanding, now: number): boolean {
  if (!problemSet || now >= findLateStart(problemSet)) return false;
  return document.hidden || now - askedAt < problemSetSyncPeriod;
}

const isFinal = (results: ExamResults | undefined): boolean =>
  results?.tasks.every(({ state }) => state !== "verifying" && state !== "open") ?? false;

/** Leads a page through an exam. Work is kept in the browser until the server has confirmed it. */
export class SittingStore extends Store<SittingState> {
  readonly #server: ExamServer;
  readonly #storage: () => Storage;
  #standing: ExamStanding | undefined;
  #sitting: Sitting | undefined;
  #isOffline = false;
  /** The refusal of the last request. */
  #refusal: Refusal | undefined;
  /** The server's clock minus the browser's monotonic one, which ignores changes to the computer's time. */
  #clockOffset = 0;
  #lastAnsweredAt = 0;
  #typingTimer: ReturnType<typeof setTimeout> | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(server: ExamServer, storage = (): Storage => localStorage) {
    super({
      now: 0,
      answers: {},
      progress: {},
      hasUnsent: false,
      isOffline: false,
      isStorageUnavailable: false,
      shouldStayOpen: false,
    });
    this.#server = server;
    this.#storage = storage;
  }

  /** Keeps in touch with the server, and moves the clock. Returns the function that stops it. */
  watch(): () => void {
    const stopped = new AbortController();
    const { signal } = stopped;
    let isPolling = false;
    const poll = async (): Promise<void> => {
      const { standing, hasUnsent, results } = this.state();
      if (standing && !hasUnsent && !this.#isOffline && isFresh(standing, this.#now())) return;
      const isNeeded = standing?.phase === "running" || hasUnsent;
      if (isPolling || (!isNeeded && (document.hidden || isFinal(results)))) return;
      isPolling = true;
      await this.sync();
      isPolling = false;
    };
    const tick = (): void => {
      const { phase } = this.state();
      this.#publish();
      if (phase !== this.state().phase) void this.sync();
    };
    const timers = [setInterval(() => void poll(), syncPeriod), setInterval(tick, 1_000)];
    addEventListener("online", () => void this.sync(), { signal });
    addEventListener("focus", () => void this.sync(true), { signal });
    const unregister = registerSaver({
      holdsWork: () => this.state().shouldStayOpen,
      send: async () => {
        await this.#enqueue(() => this.#flush());
        return !hasPendingWork(this.#sitting);
      },
    });
    void this.sync();
    return () => {
      stopped.abort();
      unregister();
      for (const timer of timers) clearInterval(timer);
    };
  }

  autosaveOf(taskId: string): AttemptAutosave | undefined {
    return this.#sitting?.missions.get(taskId)?.autosave;
  }

  /**
   * Sends the unsent work, and fetches whatever the phase needs.
   * @param reloadsTasks whether to ask for the work that other tabs have saved
   */
  sync(reloadsTasks = false): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.#sitting?.unsent.answers.length) this.#applyStanding(await this.#server.standing());
      await this.#flush();
      const sitting = this.#sitting;
      if (!sitting || this.#isOffline) return;
      if (this.#standing?.phase === "running") {
        if (!sitting.tasks || sitting.isPaperStale) await this.#fetchPaper();
        await this.#loadTasks(reloadsTasks);
      } else if (this.#needsResults(sitting)) {
        this.#publish();
        sitting.results = this.#unwrapReply(await this.#server.results()) ?? sitting.results;
      }
    });
  }

  /**
   * Sends what earlier pages have left, and neither opens the paper nor asks for the results.
   * Resolves to whether the sitting is over, and the server will accept nothing more from here.
   */
  sendUnsent(): Promise<boolean> {
    return this.#enqueue(async () => {
      this.#applyStanding(await this.#server.standing());
      await this.#flush();
      return this.#standing?.phase === "ended" && !hasPendingWork(this.#sitting);
    });
  }

  /** Starts the sitting. Resolves to the reason if that failed. */
  start(roomCode?: string): Promise<Refusal | "offline" | undefined> {
    return this.#enqueue(async () => {
      const reply = await this.#fetchPaper(roomCode);
      // The form shows this refusal, and keeps it after the next request.
      this.#refusal = undefined;
      this.#publish();
      await this.#loadTasks(false);
      return reply === "offline" ? reply : refusalIn(reply);
    });
  }

  answer(taskId: string, option: string): Promise<void> {
    // A slow response sets the clock back, and the server keeps the answer with the later time.
    const answeredAt = (this.#lastAnsweredAt = Math.max(this.#now(), this.#lastAnsweredAt + 1));
    this.#sitting?.unsent.add({ taskId, option, answeredAt });
    this.#publish();

    clearTimeout(this.#typingTimer);
    const task = this.#sitting?.tasks?.find(({ id }) => id === taskId);
    const isTyped = task?.kind === "question" && task.question.number !== undefined;
    const { endsAt = Infinity, problemSet } = this.#standing ?? {};
    const isNearEnd = Math.min(endsAt, findLateStart(problemSet)) - answeredAt < syncPeriod;
    if (!isTyped || isNearEnd) return this.sync();
    this.#typingTimer = setTimeout(() => void this.sync(), typingPause);
    return Promise.resolve();
  }

  /** Spends a try on a question's current answer. Resolves to the reason if that failed. */
  check(taskId: string): Promise<Refusal | "offline" | undefined> {
    const option = this.state().answers[taskId] ?? "";
    return this.#enqueue(async () => {
      await this.#flush();
      const sittingId = this.#sitting?.id ?? "";
      const reply = await this.#server.save({ sittingId, answers: [], check: { taskId, option } });
      const refusal = refusalIn(reply);
      // Another device may have used the try.
      this.#applyStanding(refusal ? await this.#server.standing() : reply);
      return reply === "offline" ? reply : refusal;
    });
  }

  showResults(): Promise<void> {
    if (this.#sitting) this.#sitting.wantsResults = true;
    return this.sync();
  }

  /** Ends the sitting, but only if the server has all of its work. Resolves to whether it has ended. */
  handIn(): Promise<boolean> {
    return this.#enqueue(async () => {
      await this.#flush();
      const sittingId = this.#sitting?.id;
      if (sittingId === undefined || hasPendingWork(this.#sitting)) return false;
      this.#applyStanding(await this.#server.save({ sittingId, answers: [], handIn: true }));
      return this.#standing?.phase === "ended";
    });
  }

  /** Deletes a trial or practice sitting. */
  discard(): Promise<void> {
    return this.#enqueue(async () => {
      const sitting = this.#sitting;
      this.#applyStanding(await this.#server.discard());
      if (sitting !== this.#sitting) sitting?.unsent.noteMissionTasks([]);
    });
  }

  /** Actions run one after another, so that an old response never replaces a newer one. */
  #enqueue<T>(action: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(action).finally(() => this.#publish());
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #flush(): Promise<void> {
    const sitting = this.#sitting;
    if (!sitting) return;
    await Promise.all([
      this.#sendAnswers(sitting),
      ...listMissions(sitting).map((one) => one.flush()),
    ]);
  }

  async #sendAnswers(sitting: Sitting): Promise<void> {
    sitting.unsent.recover();
    const { answers } = sitting.unsent;
    if (answers.length === 0) return;
    const reply = await this.#server.save({ sittingId: sitting.id, answers });
    this.#applyStanding(reply);
    const refusal = refusalIn(reply);
    if (reply === "offline" || refusal?.isTemporary) return;
    sitting.refusal = refusal;
    sitting.unsent.remove(answers);
  }

  async #fetchPaper(roomCode?: string): Promise<Reply<unknown>> {
    const reply = await this.#server.start(roomCode);
    const paper = this.#unwrapReply(reply);
    if (!paper) return reply;
    this.#applyStanding({ value: paper.standing });
    const sitting = this.#sitting;
    if (!sitting) return reply;
    // A known task keeps its object, because a new one would restart its cluster.
    const known = sitting.tasks ?? [];
    const added = paper.tasks.filter((task) => !known.some(({ id }) => id === task.id));
    sitting.tasks = [...known, ...added].sort((a, b) => a.number - b.number);
    sitting.countedIds = paper.tasks.map(({ id }) => id);
    sitting.isPaperStale = false;
    const ids = sitting.tasks.filter(({ kind }) => kind === "mission").map(({ id }) => id);
    sitting.unsent.noteMissionTasks(ids);
    this.#addMissions(sitting, ids);
    return reply;
  }

  async #loadTasks(forceReload: boolean): Promise<void> {
    await Promise.all(listMissions(this.#sitting).map((work) => work.load(forceReload)));
  }

  #addMissions({ id: sittingId, missions }: Sitting, ids: readonly string[]): void {
    for (const id of ids.filter((one) => !missions.has(one))) {
      const isOffline = (): boolean => this.#isOffline;
      const server = this.#server.task(id);
      const owner = this.#standing?.singleMission?.owner ?? `${sittingId}/${id}`;
      const work = new MissionWork(server, owner, this.#storage, isOffline);
      missions.set(id, work);
      work.autosave.subscribe(() => this.#publish());
    }
  }

  #applyStanding(reply: Reply<ExamStanding>): void {
    const standing = this.#unwrapReply(reply);
    if (!standing) return;
    const { taskCount, points } = this.#standing ?? standing;
    if (this.#sitting && (taskCount !== standing.taskCount || points !== standing.points)) {
      this.#sitting.isPaperStale = true;
      this.#sitting.results = undefined;
    }
    this.#standing = standing;
    this.#clockOffset = standing.now - performance.now();
    const id = standing.sittingId;
    if (id === this.#sitting?.id) return;
    this.#sitting = undefined;
    if (id === undefined) return;
    const unsent = new UnsentWork(id, this.#storage);
    this.#sitting = { id, unsent, missions: new Map() };
    const { singleMission } = standing;
    this.#addMissions(this.#sitting, singleMission ? [singleMission.taskId] : unsent.missionTasks);
  }

  /** Returns the reply's value, and records whether the request was refused or got no response. */
  #unwrapReply<T>(reply: Reply<T>): T | undefined {
    this.#isOffline = reply === "offline";
    this.#refusal = refusalIn(reply);
    return valueIn(reply);
  }

  #needsResults(sitting: Sitting): boolean {
    if (!this.#standing?.hasReview || offersResults(this.#standing, sitting)) return false;
    return !isFinal(sitting.results) && !hasPendingWork(sitting);
  }

  #now(): number {
    return Math.round(performance.now() + this.#clockOffset);
  }

  #publish(): void {
    this.setState(
      describeSitting(this.#sitting, {
        standing: this.#standing,
        now: this.#now(),
        isOffline: this.#isOffline,
        refusal: this.#refusal,
        isInMemory: this.#server.isInMemory?.(),
      }),
    );
  }
}
