/** The free cluster's page in a tab, with a list of commands in place of the simulation. */
import { SavedClusters } from "@/cluster/ui/free-cluster/saved-clusters";
import type { Work } from "@/cluster/ui/store/attempt-repository";
import { commandsOf } from "@/cluster/ui/store/recordings";
import { noNotes } from "@/cluster/ui/store/state";
import { clusterStorage } from "@/lib/progress/client/attempts";
import type { OwnedProgress } from "@/lib/progress/client/progress";

const look = "look";

const empty: Work = {
  recording: { seed: 1, locale: "en", lineup: { own: [], mistakes: [] }, inputs: [], end: 0 },
  sources: {},
  isFinished: false,
  notes: { ...noNotes, lastChange: 0 },
};

const changesIn = ({ recording }: Work): string[] =>
  commandsOf(recording).filter((line) => line !== look);

export class ClusterPage {
  readonly saved: SavedClusters;
  #work = empty;

  constructor(progress: OwnedProgress) {
    this.saved = new SavedClusters(clusterStorage(async () => progress));
  }

  get commands(): string[] {
    return commandsOf(this.#work.recording);
  }

  get changes(): string[] {
    return changesIn(this.#work);
  }

  /** The changes of each earlier cluster. */
  get earlier(): string[][] {
    return this.saved.earlier().map(changesIn);
  }

  describe() {
    const { commands, changes, earlier } = this;
    const hasConflict = this.saved.earlier().some(({ isFinished }) => !isFinished);
    return { commands, changes, earlier, hasConflict };
  }

  async open(): Promise<void> {
    const { recording, notes } = (await this.saved.open()) ?? empty;
    this.#work = { ...empty, recording, notes };
  }

  /** Does what the page does every few seconds. */
  async follow(): Promise<void> {
    if (await this.saved.isBehind()) await this.open();
  }

  change(line: string): Promise<void> {
    this.#work = { ...this.#work, notes: { ...noNotes, lastChange: this.commands.length + 1 } };
    return this.#run([line]);
  }

  look(): Promise<void> {
    return this.#run([look]);
  }

  /** Lets the cluster's clock run. */
  wait(): Promise<void> {
    return this.#run([]);
  }

  reset(): Promise<void> {
    this.saved.startOver();
    this.#work = empty;
    return this.wait();
  }

  /** Returns to the newest of the earlier clusters. Resolves to whether there was one. */
  async restore(): Promise<boolean> {
    await this.saved.isBehind();
    const [last] = this.saved.earlier();
    if (!last) return false;
    await this.saved.choose(last.key);
    await this.open();
    return true;
  }

  #run(lines: readonly string[]): Promise<void> {
    const { inputs, end: at } = this.#work.recording;
    const added = lines.map((line) => ({ type: "run", lines: [line], isFast: false, at }) as const);
    const recording = { ...this.#work.recording, inputs: [...inputs, ...added], end: at + 1_000 };
    this.#work = { ...this.#work, recording };
    return this.saved.record(this.#work);
  }
}
