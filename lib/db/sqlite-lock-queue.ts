import { setTimeout } from "node:timers/promises";
import pLimit from "p-limit";

/**
 * How long SQLite itself waits for the write lock, which blocks the event loop. That is enough for
 * a write of another of the site's processes.
 */
export const blockingMs = 20;
const pauseMs = 50;

/**
 * Lets writes wait for a lock that another program holds, while the process goes on answering.
 * They wait in line, and only the first one keeps trying.
 */
export class LockQueue {
  readonly #limitMs: number;
  readonly #inTurn = pLimit(1);
  /** The error of the last attempt, if the file was locked then. */
  #refusal: Error | undefined;

  constructor(limitMs = 5_000) {
    this.#limitMs = limitMs;
  }

  /** Runs a statement, which must have no effect if it is refused. Rejects if the lock outlasts the limit. */
  run<T>(statement: () => Promise<T>): Promise<T> {
    const deadline = performance.now() + this.#limitMs;

    return this.#inTurn(async () => {
      for (;;) {
        if (this.#refusal && performance.now() > deadline) throw this.#refusal;
        try {
          this.#refusal = undefined;
          return await statement();
        } catch (error) {
          if (!isLocked(error)) throw error;
          this.#refusal = error;
        }
        await setTimeout(pauseMs);
      }
    });
  }
}

/** Prisma's adapter keeps SQLite's message in the cause. */
function isLocked(error: unknown): error is Error {
  const { originalMessage } = ((error as Error).cause ?? {}) as { originalMessage?: string };
  return originalMessage?.startsWith("SQLITE_BUSY") ?? false;
}
