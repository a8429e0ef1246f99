import type { Saver } from "@/lib/browser/savers";
import { Store } from "@/lib/browser/store";
import type { Work } from "../store/attempt-repository";

/** One attempt of a tab. Its writes may still be waiting when the next attempt begins. */
export interface QueuedSlot {
  /** The latest work, until its write has ended. */
  waiting?: Work | undefined;
  /** The latest work, if the browser has refused it. */
  refused?: Work | undefined;
}

/** Writes a tab's attempts to the browser one at a time, and skips a version that a newer one has overtaken. */
export abstract class SaveQueue<Slot extends QueuedSlot> extends Store<boolean> implements Saver {
  /** The attempt that the tab is playing. */
  protected slot: Slot;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(slot: Slot) {
    super(false);
    this.slot = slot;
  }

  /** Whether the browser has refused the latest work. */
  readonly isUnsaved = this.state;

  record(work: Work): Promise<void> {
    const { slot } = this;
    slot.waiting = work;
    return this.enqueue(async () => {
      const { waiting } = slot;
      if (!waiting) return;
      const isSaved = await this.write(slot, waiting).catch(() => false);
      if (slot.waiting === waiting) slot.waiting = undefined;
      slot.refused = isSaved ? undefined : waiting;
      this.setState(!isSaved);
    });
  }

  holdsWork(): boolean {
    return this.slot.refused !== undefined;
  }

  async send(): Promise<boolean> {
    const { waiting, refused } = this.slot;
    await (refused && !waiting ? this.record(refused) : this.written());
    return !this.holdsWork();
  }

  /** Resolves to whether the work would survive a reload. */
  protected abstract write(slot: Slot, work: Work): Promise<boolean>;

  protected enqueue(step: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(step);
    this.#writing = Promise.allSettled([done]);
    return done;
  }

  /** Resolves when the writes so far have ended. */
  protected async written(): Promise<void> {
    await this.#writing;
  }
}
