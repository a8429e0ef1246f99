import { randomId } from "@/lib/browser/random-id";
import type { AttemptStorage, SavedAttempt } from "@/lib/contract/saved-attempt";
import { noNotes } from "../store/state";
import type {
  AttemptChoice,
  AttemptRepository,
  ListedAttempt,
  OpenedAttempt,
  Work,
} from "../store/attempt-repository";
import { hasInput, sameInputs } from "../store/recordings";
import { SaveQueue, type QueuedSlot } from "./save-queue";
import type { TabMemory } from "./tab-memory";

export const randomSeed = (): number => 1 + Math.floor(Math.random() * 999_999);

/** A tab stores this in place of an attempt's key after "Start over", until the new attempt is saved. */
const startedOver = "none";

interface Slot extends QueuedSlot {
  key: string;
  /** The version that this tab last read or wrote. */
  stored?: SavedAttempt;
  /** Until something is stored: the attempt before the student did anything. */
  untouched?: Work;
}

const sameWork = (a: Work, b: Work): boolean =>
  sameInputs(a.recording, b.recording) && JSON.stringify(a.notes) === JSON.stringify(b.notes);

/** Whether writing `next` over `current` would lose work. @param lastSeen the version that this tab last read or wrote */
function wouldLose(current: SavedAttempt, lastSeen: SavedAttempt | undefined, next: Work): boolean {
  return (
    !lastSeen ||
    !sameWork(current, lastSeen) ||
    (current.isFinished && !next.isFinished) ||
    current.recording.kitVersion !== next.recording.kitVersion ||
    current.recording.missionVersion !== next.recording.missionVersion
  );
}

/**
 * Saves practice attempts in the browser. It never overwrites an attempt that another tab has
 * changed, or that another version recorded: this tab's work continues in a copy.
 */
export class PracticeAttempts extends SaveQueue<Slot> implements AttemptRepository {
  readonly #mission: string;
  readonly #storage: AttemptStorage;
  readonly #tab: TabMemory;
  readonly #linkedSeed: () => number | undefined;

  /** @param linkedSeed reads the seed in the page's URL */
  constructor(
    mission: string,
    storage: AttemptStorage,
    tab: TabMemory,
    linkedSeed: () => number | undefined,
  ) {
    super({ key: randomId() });
    this.#mission = mission;
    this.#storage = storage;
    this.#tab = tab;
    this.#linkedSeed = linkedSeed;
  }

  async open(choice: AttemptChoice): Promise<OpenedAttempt> {
    const seed = this.#linkedSeed();
    const run = this.#find(await this.#listAttempts(), choice, seed);
    if (!run) return { seed: seed ?? randomSeed() };
    this.slot = { key: run.key, stored: run };
    this.#tab.write(run.key);
    return { seed: run.recording.seed, run };
  }

  async list(): Promise<ListedAttempt[]> {
    return (await this.#listAttempts()).map((work) => {
      const { key, playedAt, isFinished } = work;
      return { key, playedAt, isFinished, work, isCurrent: key === this.slot.key };
    });
  }

  startOver(): void {
    if (this.slot.stored || this.slot.waiting) this.#tab.write(startedOver);
    this.slot = { key: randomId() };
  }

  override record(work: Work): Promise<void> {
    const { slot } = this;
    if (!slot.stored && !hasInput(work.recording) && !work.isFinished) {
      slot.untouched ??= work;
      if (sameWork(slot.untouched, work)) return this.written();
    }
    return super.record(work);
  }

  /** A storage that can't be read must not keep the student from playing. The first write reports it. */
  async #listAttempts(): Promise<readonly SavedAttempt[]> {
    await this.written();
    return this.#storage.list().catch(() => []);
  }

  #find(
    all: readonly SavedAttempt[],
    choice: AttemptChoice,
    seed: number | undefined,
  ): SavedAttempt | undefined {
    if (choice === "fresh") return undefined;
    if (typeof choice === "object") return all.find(({ key }) => key === choice.key);
    const remembered = choice === "own" ? this.#tab.read() : undefined;
    const withSeed = all.filter(({ recording }) => seed === undefined || recording.seed === seed);
    const found = withSeed.find(({ key }) => key === remembered) ?? withSeed[0];
    // A link without a seed asks for a mission to play, so it never shows a completed attempt.
    if (seed === undefined) return found?.isFinished ? undefined : found;
    return remembered === startedOver ? undefined : found;
  }

  /**
   * Writes the work, under a new key if that avoids a conflict. Resolves to whether it would survive a
   * reload.
   */
  protected async write(slot: Slot, work: Work): Promise<boolean> {
    const { stored } = slot;
    const hasNewWork =
      !stored || !sameWork(stored, work) || (work.isFinished && !stored.isFinished);
    const playedAt = hasNewWork ? Date.now() : stored.playedAt;
    let next = { notes: noNotes, ...work, mission: this.#mission, key: slot.key, playedAt };
    let hasConflict = false;
    let isPersisted = await this.#storage.update(slot.key, (current) => {
      hasConflict = current !== undefined && wouldLose(current, stored, work);
      return current && hasConflict ? current : next;
    });
    // If only the cluster's clock has moved, a copy would add nothing.
    if (hasConflict && !hasNewWork) return isPersisted;
    if (hasConflict) {
      next = { ...next, key: randomId() };
      isPersisted = await this.#storage.update(next.key, () => next);
    }
    slot.key = next.key;
    slot.stored = next;
    if (slot === this.slot) this.#tab.write(next.key);
    return isPersisted;
  }
}
