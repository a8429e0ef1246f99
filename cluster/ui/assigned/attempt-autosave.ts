import type { Saver } from "@/lib/browser/savers";
import { Store } from "@/lib/browser/store";
import type { AssignedMissionStatus } from "@/lib/contract/assigned-mission";
import type {
  AttemptChoice,
  AttemptRepository,
  ListedAttempt,
  OpenedAttempt,
  Run,
  Work,
} from "../store/attempt-repository";
import { isAhead, sameInputs } from "../store/recordings";
import { tabMemory, type TabMemory } from "../attempts/tab-memory";
import type { AssignmentServer, Refusal, Reply } from "./services";

export interface SaveState {
  /** The assignment's times and verdicts, as the server last reported them. */
  readonly standing?: AssignedMissionStatus;
  /** The attempt that is being played. */
  readonly run?: Run | undefined;
  /** Whether the browser has work that the server doesn't. */
  readonly hasUnsent: boolean;
  readonly isOffline: boolean;
  /** The browser's storage is full or blocked, so unsent work would not survive a reload. */
  readonly isStorageUnavailable: boolean;
  readonly refusal?: Refusal | undefined;
}

/** Collects keystrokes in a file into one request, in ms. */
const sendDelay = 500;

const newKey = (): string => crypto.getRandomValues(new Uint32Array(3)).join("-");

/**
 * Saves a student's attempts at an assigned mission. Each change is written to the browser's
 * storage at once, and stays there until the server has confirmed it.
 */
export class AttemptAutosave extends Store<SaveState> implements AttemptRepository, Saver {
  /** Names the student and the assignment. */
  readonly owner: string;
  readonly #server: AssignmentServer;
  readonly #prefix: string;
  readonly #storage: () => Storage;
  readonly #tab: TabMemory;
  /** By key. */
  readonly #unsent = new Map<string, Run>();
  /** Not sent again until the page is reloaded. */
  readonly #refused = new WeakSet<Run>();
  /**
   * The server's clock minus the browser's monotonic one, which ignores changes to the computer's
   * date and time. That clock may stop while the computer sleeps, so every reply corrects this.
   */
  #clockOffset = Date.now() - performance.now();
  #syncing = Promise.resolve();
  /** Whether the last `sync` failed to save an attempt. */
  #hasFailedSave = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param owner names the student and the assignment, since people may share a computer */
  constructor(
    server: AssignmentServer,
    owner: string,
    storage = () => localStorage,
    tab = tabMemory(owner),
  ) {
    super({ hasUnsent: false, isOffline: false, isStorageUnavailable: false });
    this.owner = owner;
    this.#tab = tab;
    this.#server = server;
    this.#prefix = `reconcile-attempt/${owner}/`;
    this.#storage = storage;
  }

  /** The time on the server's clock. */
  readonly now = (): number => Math.round(performance.now() + this.#clockOffset);

  /** The attempts that are waiting to be sent. The server has refused none of them for good. */
  get waiting(): Run[] {
    return [...this.#unsent.values()].filter((run) => !this.#refused.has(run));
  }

  /** Takes over what an earlier page could not send. */
  recover(): void {
    try {
      const storage = this.#storage();
      for (let index = 0; index < storage.length; index++) {
        const name = storage.key(index);
        const run = name?.startsWith(this.#prefix) && (JSON.parse(storage.getItem(name)!) as Run);
        if (run && run.playedAt > (this.#unsent.get(run.key)?.playedAt ?? -1))
          this.#unsent.set(run.key, run);
      }
      // A full storage can still be read, so only a write ends its unavailability.
      this.#set({ hasUnsent: this.#unsent.size > 0 });
    } catch {
      this.#set({ isStorageUnavailable: true });
    }
  }

  async open(choice: AttemptChoice): Promise<OpenedAttempt | undefined> {
    const key =
      typeof choice === "object" ? choice.key : choice === "own" ? this.#tab.read() : undefined;
    // Another tab's latest work is in the storage until the server has it, so both are read in that order.
    this.recover();
    const unsent = [...this.#unsent.values()];
    const start = this.#unwrapReply(await this.#server.start(key));
    if (!start) return undefined;
    const runs = [...unsent, start.run, start.requested]
      .filter((run): run is Run => run?.recording.seed === start.seed)
      .sort((a, b) => b.playedAt - a.playedAt);
    // `wanted` is the attempt with the requested key, if there is one.
    const newest = runs[0];
    const wanted = runs.find((run) => run.key === key);
    // This tab's attempt may have continued under another key, on another computer.
    const isOvertaken =
      choice === "own" && newest && wanted && isAhead(newest.recording, wanted.recording);
    const run = choice === "fresh" ? undefined : isOvertaken ? newest : (wanted ?? newest);
    this.#set({ run });
    return { seed: start.seed, judging: start.judging, run };
  }

  /** Rejects if the server didn't give the list. */
  async list(): Promise<ListedAttempt[]> {
    const unsent = [...this.#unsent.values()];
    const start = this.#unwrapReply(await this.#server.start());
    if (!start) throw new Error("The server did not list the attempts.");
    const byKey = new Map([...(start.attempts ?? []), ...unsent].map((run) => [run.key, run]));
    return [...byKey.values()]
      .map(({ key, playedAt, isFinished }) => {
        return { key, playedAt, isFinished, isCurrent: key === this.state().run?.key };
      })
      .sort((a, b) => b.playedAt - a.playedAt);
  }

  /** The next recording begins a new attempt. */
  startOver(): void {
    this.#set({ run: undefined, refusal: undefined });
  }

  record({ notes: _, ...work }: Work): void {
    const previousRun = this.state().run;
    if (previousRun?.isFinished) return;
    const hasSameInputs =
      previousRun !== undefined && sameInputs(previousRun.recording, work.recording);
    // A slow response sets the clock back, and the version with the later time wins.
    const playedAt = hasSameInputs
      ? previousRun.playedAt
      : Math.max(this.now(), (previousRun?.playedAt ?? 0) + 1);
    const run = { ...work, key: previousRun?.key ?? newKey(), playedAt };
    this.#addUnsent(run);
    this.#set({ run });
    // If only the cluster's clock has moved, that can wait for the page's next call of `sync`.
    if (work.isFinished) void this.sync();
    else if (!hasSameInputs) this.#timer ??= setTimeout(() => void this.sync(), sendDelay);
  }

  /** Sends what is unsent, or else asks for the standing. Calls run one after another. */
  sync(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return (this.#syncing = this.#syncing.then(async () => {
      let wasSaved = false;
      let hasFailed = false;
      for (const run of this.waiting) {
        wasSaved = await this.#send(run);
        hasFailed ||= !wasSaved;
      }
      this.#hasFailedSave = hasFailed;
      if (!wasSaved) this.#applyStanding(await this.#server.standing());
    }));
  }

  async send(): Promise<boolean> {
    this.recover();
    if (this.waiting.length === 0) return true;
    await this.sync();
    // The cluster's clock keeps adding to the recording, so `waiting` may never be empty.
    return !this.#hasFailedSave || this.waiting.length === 0;
  }

  holdsWork(): boolean {
    return this.waiting.length > 0 && this.state().isStorageUnavailable;
  }

  /** Returns whether the server stored it. */
  async #send(run: Run): Promise<boolean> {
    const reply = await this.#server.save(run);
    if (reply !== "offline" && "code" in reply) {
      if (reply.code === "recording-conflict") return this.#send(this.#fork(run));
      if (!reply.isTemporary) this.#refused.add(run);
      // The server has it as far as the limit, and will never accept more.
      if (["recording-too-long", "too-large"].includes(reply.code)) this.#removeUnsent(run);
    } else if (reply !== "offline") {
      this.#removeUnsent(run);
      this.#set({ refusal: undefined });
    }
    return this.#applyStanding(reply);
  }

  /** Another tab has continued this attempt differently. Both are kept, this one under a new key. */
  #fork(sent: Run): Run {
    const newest = this.#unsent.get(sent.key) ?? sent;
    const fork = { ...newest, key: newKey() };
    this.#addUnsent(fork);
    this.#removeUnsent(newest);
    if (this.state().run?.key === sent.key) this.#set({ run: fork });
    return fork;
  }

  /** Stores the assignment's status, and corrects the clock. Returns false if the reply has no status. */
  #applyStanding(reply: Reply<AssignedMissionStatus>): boolean {
    const standing = this.#unwrapReply(reply);
    if (!standing) return false;
    this.#clockOffset = standing.now - performance.now();
    this.#set({ standing });
    return true;
  }

  /** Returns the reply's value, and records whether the request was refused or got no response. */
  #unwrapReply<T>(reply: Reply<T>): T | undefined {
    this.#set({ isOffline: reply === "offline" });
    if (reply === "offline") return undefined;
    if ("value" in reply) {
      if (this.#unsent.size === 0 && this.state().refusal?.isTemporary)
        this.#set({ refusal: undefined });
      return reply.value;
    }
    this.#set({ refusal: reply });
    return undefined;
  }

  #addUnsent(run: Run): void {
    this.#unsent.set(run.key, run);
    this.#writeStorage((storage) => storage.setItem(this.#prefix + run.key, JSON.stringify(run)));
  }

  #removeUnsent(run: Run): void {
    // It has changed while the request was under way.
    if (this.#unsent.get(run.key) !== run) return;
    this.#unsent.delete(run.key);
    this.#writeStorage((storage) => {
      const name = this.#prefix + run.key;
      const stored = JSON.parse(storage.getItem(name) ?? "null") as Run | null;
      // Another tab may have stored a newer version.
      if (stored && stored.playedAt <= run.playedAt) storage.removeItem(name);
    });
  }

  #writeStorage(action: (storage: Storage) => void): void {
    try {
      action(this.#storage());
      this.#set({ isStorageUnavailable: false });
    } catch {
      this.#set({ isStorageUnavailable: true });
    }
  }

  #set(change: Partial<SaveState>): void {
    if (change.run) this.#tab.write(change.run.key);
    this.setState({ ...this.state(), ...change, hasUnsent: this.#unsent.size > 0 });
  }
}
