import { randomId } from "@/lib/browser/random-id";
import { Listeners } from "@/lib/browser/store";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import {
  type ClusterStorage,
  currentCluster,
  earlierClusters,
  freeClusterName,
  hasAllOf,
  hasChangesOf,
  isUnused,
} from "@/lib/contract/saved-cluster";
import { SaveQueue, type QueuedSlot } from "../attempts/save-queue";
import type { Work } from "../store/attempt-repository";
import { noNotes } from "../store/state";

interface Slot extends QueuedSlot {
  key: string;
  /** The version that this tab last read or wrote. */
  stored?: SavedAttempt | undefined;
  /** The cluster comes from a reset, which counts as its first change. */
  readonly isReset?: boolean;
}

const noChanges = { recording: { inputs: [] } };

/** Whether another tab or device has used a cluster since this tab last saw it. */
const hasMovedOn = (current: SavedAttempt, lastSeen: SavedAttempt): boolean =>
  !hasAllOf(lastSeen, current) || !hasChangesOf(current, lastSeen);

/** Saves a tab's free cluster, by the rules in `lib/contract/saved-cluster.ts`. */
export class SavedClusters extends SaveQueue<Slot> {
  readonly #storage: ClusterStorage;
  readonly #listeners = new Listeners();
  #earlier: readonly SavedAttempt[] = [];
  /** The highest `playedAt` that this tab has seen. */
  #newestAt = 0;

  constructor(storage: ClusterStorage) {
    super({ key: randomId() });
    this.#storage = storage;
  }

  /** The clusters that the student can return to, newest first. */
  readonly earlier = (): readonly SavedAttempt[] => this.#earlier;
  readonly subscribeToEarlier = this.#listeners.subscribe;

  /** Finds the student's cluster, which later calls of `record` continue. */
  async open(): Promise<SavedAttempt | undefined> {
    await this.written();
    const stored = currentCluster(await this.#list());
    this.slot = { key: stored?.key ?? randomId(), stored };
    return stored;
  }

  /** Whether the student's cluster has continued elsewhere, so that this tab should open it again. */
  async isBehind(): Promise<boolean> {
    await this.written();
    const { slot } = this;
    const { stored } = slot;
    const all = await this.#storage.listLatest().catch(() => undefined);
    // The list may lack a write that has begun since.
    if (!all || slot !== this.slot || slot.waiting) return false;
    if (stored !== slot.stored) return this.isBehind();

    this.#take(all);
    const current = currentCluster(all);
    if (!current || slot.refused || (slot.isReset && !stored)) return false;
    return current.key !== stored?.key || hasMovedOn(current, stored);
  }

  override async record(work: Work): Promise<void> {
    const { stored, isReset } = this.slot;
    if (stored || isReset || !isUnused(work)) await super.record(work);
  }

  /** Moves the cluster to the earlier ones, unless it is unused. */
  startOver(): void {
    const { slot } = this;
    const latest = slot.waiting ?? slot.refused ?? slot.stored;
    if (!latest || isUnused(latest)) return;
    this.slot = { key: randomId(), isReset: true };
    void this.#change(async () => {
      if (slot.stored) await this.#finish(slot.stored);
    });
  }

  /** Makes an earlier cluster the student's cluster, or confirms the current one. That settles all conflicts. */
  choose(key?: string): Promise<void> {
    return this.#change(async () => {
      const all = await this.#list();
      const current = currentCluster(all);
      const chosen = key === undefined ? current : all.find((one) => one.key === key);
      if (!chosen) return;

      for (const other of [current, ...earlierClusters(all)])
        if (other && other !== chosen && !other.isFinished) await this.#finish(other);
      const playedAt = this.#nextTime();
      await this.#update(chosen.key, (stored = chosen) => ({
        ...stored,
        isFinished: false,
        playedAt,
      }));
    });
  }

  protected async write(slot: Slot, work: Work): Promise<boolean> {
    const { stored } = slot;
    const isChange = (slot.isReset && !stored) || !hasChangesOf(stored ?? noChanges, work);
    const own = { notes: noNotes, ...work, mission: freeClusterName, key: slot.key };
    // A new cluster that was only looked at must yield to one that this browser hasn't heard of yet.
    const playedAt = isChange ? this.#nextTime() : (stored?.playedAt ?? this.#newestAt + 1);
    let next: SavedAttempt = { ...own, playedAt };
    let isOvertaken = false;

    let isPersisted = await this.#update(slot.key, (current) => {
      if (!current || !stored) return next;
      isOvertaken = isChange ? !hasChangesOf(work, current) : hasMovedOn(current, stored);
      if (isOvertaken) return current;
      if (!isChange) next = { ...own, playedAt: current.playedAt, isFinished: current.isFinished };
      return next;
    });
    if (isOvertaken && !isChange) return isPersisted;

    if (isOvertaken) {
      next = { ...next, key: randomId(), playedAt: this.#nextTime() };
      isPersisted = await this.#update(next.key, () => next);
    }
    slot.key = next.key;
    slot.stored = next;
    return isPersisted;
  }

  /** Its time moves a little, so that the finished version wins against a tab that only looks at it. */
  async #finish(cluster: SavedAttempt): Promise<void> {
    await this.#update(cluster.key, (stored = cluster) => ({
      ...stored,
      isFinished: true,
      playedAt: stored.playedAt + 1,
    }));
  }

  /** A change is newer than every cluster that this tab has seen, even if this device's clock is behind. */
  #nextTime(): number {
    return Math.max(Date.now(), this.#newestAt + 2);
  }

  #update(...[key, change]: Parameters<ClusterStorage["update"]>): Promise<boolean> {
    return this.#storage.update(key, (stored) => {
      const next = change(stored);
      this.#newestAt = Math.max(this.#newestAt, next.playedAt);
      return next;
    });
  }

  /** Changes which cluster is current. If the storage is full, the next save says so. */
  #change(step: () => Promise<void>): Promise<void> {
    const changed = this.enqueue(step).catch(() => undefined);
    void changed.then(() => this.#list());
    return changed;
  }

  /** A storage that can't be read must not keep the student from playing. The first write reports it. */
  async #list(): Promise<readonly SavedAttempt[]> {
    const all = await this.#storage.list().catch(() => []);
    this.#take(all);
    return all;
  }

  #take(all: readonly SavedAttempt[]): void {
    this.#newestAt = Math.max(this.#newestAt, all[0]?.playedAt ?? 0);
    this.#earlier = earlierClusters(all);
    this.#listeners.notify();
  }
}

/** The longest run that is resumed without asking, in virtual ms. A cluster of the default size replays it in about ten seconds. */
const longestAutomaticResume = 3_600_000;
/** Up to this size, the control plane causes most of the work. */
const fewNodes = 10;

export function isSlowToResume({ recording, notes }: Work): boolean {
  const sizeFactor = Math.max(1, (notes?.nodes ?? 0) / fewNodes);
  return recording.end * sizeFactor > longestAutomaticResume;
}
