import { isWatch, readingTime } from "@/lib/contract/mission";
import type { Status } from "@/cluster/session/worker/protocol";

export type QueuedInput =
  | { readonly type: "run"; readonly line: string }
  | { readonly type: "skip"; readonly ms: number }
  | { readonly type: "interrupt" };

/**
 * Commands whose Run buttons have been pressed. Each waits for the one before it, unless that is a watch, which it
 * interrupts. They run at least `readingTime` apart, as in the content check, so a quick reader gets the same results.
 */
export class CommandQueue {
  readonly #lines: string[] = [];
  /** The earliest time for the next command, on the cluster's clock. */
  #dueAt = 0;

  add(line: string): void {
    this.#lines.push(line);
  }

  clear(): void {
    this.#lines.length = 0;
    this.#dueAt = 0;
  }

  /** Returns the action to take after a tick. @param running the last command that the shell started */
  next({ isBusy, isUrgent, snapshot: { now } }: Status, running: string): QueuedInput | undefined {
    const [line] = this.#lines;
    if (line === undefined || isUrgent || (isBusy && !isWatch(running))) return undefined;
    if (now < this.#dueAt) return { type: "skip", ms: this.#dueAt - now };
    if (isBusy) return { type: "interrupt" };
    this.#lines.shift();
    this.#dueAt = now + readingTime;
    return { type: "run", line };
  }
}
