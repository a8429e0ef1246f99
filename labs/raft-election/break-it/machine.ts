import type { Capabilities, Json } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { lowestRandom } from "@/labs/world/testing/fakes";

/** A server's disk and timers. Nothing happens by itself, so that a test decides the order of all events. */
export class Machine {
  readonly #name: string;
  readonly #send: (to: string, message: Json) => void;
  readonly #timers = new Set<string>();
  #durable = new Map<string, Json>();

  constructor(name: string, send: (to: string, message: Json) => void) {
    this.#name = name;
    this.#send = send;
  }

  /** Loses the timers and the writes that were not synced, and returns a new process's capabilities. */
  boot(): Capabilities {
    const written = new Map(this.#durable);
    this.#timers.clear();
    return {
      name: this.#name,
      clock: new ManualClock(),
      timers: {
        set: (name) => void this.#timers.add(name),
        cancel: (name) => this.#timers.delete(name),
      },
      random: lowestRandom,
      net: { send: this.#send, receive: () => new Promise(() => {}) },
      disk: {
        read: (key) => written.get(key),
        write: (key, value) => void written.set(key, value),
        delete: (key) => void written.delete(key),
        keys: () => [...written.keys()].sort(),
        sync: () => void (this.#durable = new Map(written)),
      },
      log: { info() {}, warn() {}, state() {} },
    };
  }

  /** Removes the oldest pending timer, and returns its name. A correct server has exactly one. */
  takeTimer(): string | undefined {
    const [name] = this.#timers;
    if (name !== undefined) this.#timers.delete(name);
    return name;
  }
}
