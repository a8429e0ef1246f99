import type { Fault, RelayedEvent } from "@/lib/sim";
import type { PlannedKind } from "@/lib/sim/faults/generate";

const nouns: Readonly<Record<PlannedKind, readonly [one: string, many: string]>> = {
  crash: ["crash", "crashes"],
  "crash-after-send": ["of them after a send", "of them after a send"],
  pause: ["pause", "pauses"],
  partition: ["partition", "partitions"],
  network: ["network fault", "network faults"],
  clock: ["clock fault", "clock faults"],
};

export const plannedKinds = Object.keys(nouns);

/** Counts the faults that really happen, from the events of simulations. */
export class FaultCounts {
  /** The messages that the network or a partition has dropped. */
  lost = 0;
  duplicated = 0;
  readonly #byKind = new Map<PlannedKind, number>();
  readonly #crashes = new Map<string, number>();

  add({ kind, process, payload }: RelayedEvent): void {
    if (kind === "drop" && payload !== "down") this.lost++;
    if (kind === "duplicate") this.duplicated++;
    if (kind === "crash") increment(this.#crashes, process);
    // A test can also cause these two by hand, and a fault may find its process down already.
    if (kind === "crash" || kind === "pause") increment(this.#byKind, kind);
    if (kind !== "fault") return;
    const fault = payload as unknown as Fault;
    if (fault.kind === "crash" && fault.afterSends) increment(this.#byKind, "crash-after-send");
    if (fault.kind !== "crash" && fault.kind !== "pause") increment(this.#byKind, fault.kind);
  }

  count(kind: PlannedKind): number {
    return this.#byKind.get(kind) ?? 0;
  }

  hasCrashed(process: string): boolean {
    return this.#crashes.has(process);
  }

  describe(): string {
    const crashed = [...this.#crashes].map(([name, count]) => `${name} ${count}`).sort();
    const faults = Object.entries(nouns).flatMap(([kind, [one, many]]) => {
      const count = this.count(kind as PlannedKind);
      const detail = kind === "crash" ? ` [${crashed.join(", ")}]` : "";
      return count > 0 ? `${count} ${count === 1 ? one : many}${detail}` : [];
    });
    const lost = this.lost > 0 ? [`${this.lost} lost`] : [];
    const duplicated = this.duplicated > 0 ? [`${this.duplicated} duplicated`] : [];
    const messages = [...lost, ...duplicated].join(", ");
    return [faults.join(", "), messages && `messages: ${messages}`].filter(Boolean).join("; ");
  }
}

function increment<K>(counts: Map<K, number>, key: K): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
