import type { Recording } from "@/lib/contract/recording";
import type { AttemptNotes } from "@/lib/contract/saved-attempt";
import type { Locale } from "@/lib/i18n/locales";
import type { Request, BootConfig } from "@/cluster/session/worker/protocol";
import type { PartChoice } from "../store/part-choice";
import type { ClusterServices, Compiled, OwnParts, ResumedAttempt } from "../store/services";
import { ConsoleStore } from "../store/store";
import { heldAfterReplay } from "./held-sandbox";

const noParts: OwnParts = { own: {}, files: {}, unavailable: [] };

/** The services of a run that the site's policy has already allowed. It can neither save nor submit anything. */
export function copyServices(
  openSandbox: ClusterServices["openSandbox"],
  parts: OwnParts = noParts,
): ClusterServices {
  return {
    openSandbox,
    ownParts: async () => parts,
    missionPassed() {},
    isGuest: () => true,
    isVerified: () => false,
    verify() {},
    loadAnswer: async () => ({}),
    isCopy: true,
    hasTimeline: true,
  };
}

/** Whether a store has repeated its recording to the end. */
export const hasCaughtUp = (store: ConsoleStore): boolean =>
  store.state().status?.isBooting === false;

/** Replays a recording, and pauses at its end. Returns a function that stops the cluster. */
export function startCopy(
  store: ConsoleStore,
  bootConfig: BootConfig,
  resumed: Omit<ResumedAttempt, "isFinished">,
): () => void {
  store.setPace({ isPaused: true });
  const stop = store.start(bootConfig, { ...resumed, isFinished: false });
  void store.gate.reveal();
  return stop;
}

/** A branch's cluster, in a sandbox of its own. The original's cluster is never touched, and only the original can be verified. */
export class RunCopy extends ConsoleStore {
  /** Until this is called, the cluster stays at the end of its replay. */
  readonly release: () => void;
  readonly #original: ConsoleStore;
  readonly #stop: () => void;
  /** What has to happen when the replay ends. Undefined after that. */
  #waiting: (() => void)[] | undefined = [];
  #settle = (_hasCaughtUp: boolean): void => {};
  /** Resolves to false if the cluster fails or is closed before the replay ends. */
  readonly caughtUp: Promise<boolean> = new Promise((resolve) => (this.#settle = resolve));

  constructor(
    original: ConsoleStore,
    openSandbox: ClusterServices["openSandbox"],
    locale: Locale,
    run: Compiled & { readonly recording: Recording },
  ) {
    const { parts, bootConfig } = original.state();
    let release = (): void => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    super(
      copyServices(() => heldAfterReplay(openSandbox(), released), parts),
      locale,
    );
    this.release = release;
    this.#original = original;
    this.#stop = startCopy(this, bootConfig, run);
    this.subscribe(() => {
      if (this.state().failure) this.#settle(false);
      const waiting = this.#waiting;
      if (!waiting || !hasCaughtUp(this)) return;
      this.#waiting = undefined;
      for (const action of waiting) action();
      this.#settle(true);
    });
  }

  /** Actions and commands keep their order. */
  afterReplay(action: () => void): void {
    if (this.#waiting) this.#waiting.push(action);
    else action();
  }

  close(): void {
    this.#stop();
    this.#settle(false);
  }

  override send(request: Request): void {
    this.afterReplay(() => super.send(request));
  }

  /** A branch is only ever resumed. It can't start over. */
  override boot(
    bootConfig: BootConfig,
    script?: readonly string[],
    resumed?: ResumedAttempt,
  ): void {
    if (resumed) super.boot(bootConfig, script, resumed);
  }

  /** A stopped branch can't restart with other parts. */
  override choose(sources: PartChoice["sources"]): void {
    if (!this.state().failure) super.choose(sources);
  }

  /** Hints and drafts belong to the attempt. */
  override note(change: Partial<AttemptNotes>): void {
    const { drafts } = this.#original.state().notes;
    this.#original.note({ ...change, drafts: { ...drafts, ...change.drafts } });
  }
}
