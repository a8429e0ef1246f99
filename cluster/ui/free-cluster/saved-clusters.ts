import type { AttemptStorage } from "@/lib/contract/saved-attempt";
import { PracticeAttempts } from "../attempts/practice-attempts";
import type { TabMemory } from "../attempts/tab-memory";
import type { AttemptChoice, OpenedAttempt, Work } from "../store/attempt-repository";
import { defaultCluster } from "../store/state";

/** The free cluster's name among the saved attempts. No mission's id has a colon. */
export const freeClusterName = "free:cluster";

/** No page lists the earlier clusters, so the browser needs only one for each open tab. */
export const mostSavedClusters = 10;

/** Saves the free cluster as a practice attempt, which a reset finishes. */
export class SavedClusters extends PracticeAttempts {
  readonly #tab: TabMemory;
  #latest: Work | undefined;

  constructor(storage: AttemptStorage, tab: TabMemory) {
    super(freeClusterName, storage, tab, () => undefined);
    this.#tab = tab;
  }

  override async open(choice: AttemptChoice): Promise<OpenedAttempt> {
    const key = choice === "own" ? this.#tab.read() : undefined;
    // Asking by key finds this tab's cluster even if a reset in another tab has finished it.
    const own = key ? await super.open({ key }) : undefined;
    const { run } = own?.run ? own : await super.open(choice);
    this.#latest = run;
    return { seed: defaultCluster.seed, run };
  }

  override async record(work: Work): Promise<void> {
    // Every tab gets each edit of a file. An unused tab must not become the newest cluster.
    const isUnused = work.recording.inputs.every(({ type }) => type === "save");
    if (isUnused && !work.notes?.branches) return;
    this.#latest = work;
    await super.record(work);
  }

  override startOver(): void {
    if (this.#latest) void super.record({ ...this.#latest, isFinished: true });
    this.#latest = undefined;
    super.startOver();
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
