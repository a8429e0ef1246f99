import type { QueuePosition } from "@/lib/progress/queue-order";

type Line = ReadonlyMap<string, QueuePosition>;

/** Follows the queue for all open streams with one query, since another process may be doing the grading. */
export class QueueWatch {
  readonly #read: () => Promise<Line>;
  readonly #listeners = new Set<(line: Line) => void>();
  #polling = false;

  constructor(read: () => Promise<Line>) {
    this.#read = read;
  }

  /**
   * Keeps reporting the submission's position, or undefined once it has left the queue. Returns a
   * function that stops it.
   */
  follow(id: string, listener: (standing: QueuePosition | undefined) => void): () => void {
    const report = (line: Line) => listener(line.get(id));
    this.#listeners.add(report);
    if (!this.#polling) void this.#poll();
    return () => this.#listeners.delete(report);
  }

  async #poll(): Promise<void> {
    this.#polling = true;
    let line: Line = new Map();
    for (;;) {
      // Poll a long queue less often: it costs more to read, and a second hardly matters there.
      await new Promise((resolve) => setTimeout(resolve, Math.min(5_000, 150 + 2 * line.size)));
      const listeners = [...this.#listeners];
      if (listeners.length === 0) break;
      // During an outage, which the heartbeat logs, everyone keeps their place.
      line = await this.#read().catch(() => line);
      for (const report of listeners) report(line);
    }
    this.#polling = false;
  }
}
