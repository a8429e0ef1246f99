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
    const hear = (line: Line) => listener(line.get(id));
    this.#listeners.add(hear);
    if (!this.#polling) void this.#poll();
    return () => this.#listeners.delete(hear);
  }

  async #poll(): Promise<void> {
    this.#polling = true;
    let line: Line = new Map();
    for (;;) {
      // Poll a long queue less often: it costs more to read, and a second hardly matters there.
      await new Promise((resolve) => setTimeout(resolve, Math.min(5_000, 150 + 2 * line.size)));
      const asking = [...this.#listeners];
      if (asking.length === 0) break;
      // During an outage, which the heartbeat logs, everyone keeps their place.
      line = await this.#read().catch(() => line);
      for (const hear of asking) hear(line);
    }
    this.#polling = false;
  }
}
