import { storageName } from "@/lib/browser/site-url";
import { Store } from "@/lib/browser/store";
import type { DailyReview, DailySession } from "@/lib/progress/client/daily-review/daily-review";
import type { DailyReviewItem } from "@/lib/progress/client/daily-review/schedule";

export interface SessionState {
  /** The session as it was when the item on screen appeared. That item is the first of `left`. */
  readonly today?: DailySession;
  readonly isAnswered?: boolean;
  /** The learner has pressed a button since the page opened, so a new item takes the focus. */
  readonly hasMoved?: boolean;
  readonly isUnsaved?: boolean;
  readonly hasFailed?: boolean;
}

/** "Next" waits this many ms for other devices' answers. */
const syncTimeoutMs = 1_500;

/** Leads a page through today's session. If another tab or device answers the item on screen, the page moves on. */
export class SessionStore extends Store<SessionState> {
  readonly #open: () => Promise<DailyReview>;
  #review: DailyReview | undefined;
  #channel: BroadcastChannel | undefined;
  #saving: Promise<unknown> = Promise.resolve();
  #syncing: Promise<unknown> = Promise.resolve();

  constructor(open: () => Promise<DailyReview>) {
    super({});
    this.#open = open;
  }

  /** Returns the function that stops it. */
  start(): () => void {
    const stopped = new AbortController();
    const { signal } = stopped;
    const channel = (this.#channel = new BroadcastChannel(storageName("reconcile-review")));
    const onReturn = () => document.hidden || void this.#refresh(true);
    channel.addEventListener("message", () => void this.#refresh(false));
    document.addEventListener("visibilitychange", onReturn, { signal });
    window.addEventListener("focus", onReturn, { signal });
    void this.load();
    return () => {
      stopped.abort();
      channel.close();
      this.#channel = undefined;
    };
  }

  async load(): Promise<void> {
    this.#set({ hasFailed: false });
    try {
      this.#review ??= await this.#open();
      this.#set({ today: await this.#review.today(), isAnswered: false });
    } catch {
      this.#set({ hasFailed: true });
    }
  }

  answer(item: DailyReviewItem, result: "right" | "wrong" | "skipped"): void {
    const review = this.#review;
    if (!review) return;
    this.#set({ isAnswered: true });
    this.#saving = review.record(item, result).then((isSaved) => {
      this.#set({ isUnsaved: !isSaved });
      this.#channel?.postMessage(item.id);
    });
    // The response arrives while the learner reads the explanation.
    this.#syncing = review.sync("new");
  }

  async next(): Promise<void> {
    await this.#saving;
    await Promise.race([this.#syncing, new Promise((go) => setTimeout(go, syncTimeoutMs))]);
    this.#set({ hasMoved: true });
    await this.load();
  }

  leaveOut(item: DailyReviewItem): Promise<void> {
    this.#review?.leaveOut(item);
    return this.next();
  }

  /** Keeps the item on screen unless it has been answered elsewhere, so that a half-made choice is not lost. */
  async #refresh(asksAccount: boolean): Promise<void> {
    const review = this.#review;
    if (!review) return;
    if (asksAccount) await review.sync("new");
    const today = await review.today().catch(() => undefined);
    const shown = this.state().today?.left[0];
    if (!today || this.state().isAnswered) return;
    if (!today.left.some(({ id }) => id === shown?.id)) this.#set({ today });
  }

  #set(change: SessionState): void {
    this.setState({ ...this.state(), ...change });
  }
}
