import {
  StatusError,
  type ListOptions,
  type Pod,
  type Status,
  type Watch,
  type WatchEvent,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { lowestRandom } from "@/labs/world/testing/fakes";
import { requireThis } from "@/labs/world/testing/given";
import { Heard } from "./watching";
import type { Context } from "./student";

/** The server's response to one request, whether it is a list or a watch. */
export interface Reply {
  /** The ms until the server responds. */
  readonly delay?: number;
  readonly refusal?: Status | Error;
  /** The version of a list. */
  readonly version?: string;
  /** The objects in a list. By default there are none. */
  readonly items?: Pod[];
  /** The events that a watch sends right away. */
  readonly events?: readonly WatchEvent<Pod>[];
  /** An event that reaches a waiting `next()` just as the watch is stopped. */
  readonly lastEvent?: WatchEvent<Pod>;
  /** The ms until a watch ends. Without it, the watch stays open. */
  readonly lasts?: number;
}

/**
 * A Reflector whose requests get the given replies in turn, and no response after that. There is no
 * network and by default no jitter, so times are exact: backoffs take 800 ms, 1600 ms, and so on.
 */
export class Scripted {
  readonly sim: Simulation;
  readonly store = new Heard();
  /** Such as `800 ms: list from "0"`. */
  readonly requests: string[] = [];
  readonly watchOptions: ListOptions[] = [];
  readonly reflector: { stop(): void; lastSyncResourceVersion(): string };
  openWatches = 0;
  hasEnded = false;
  readonly #replies: Reply[];
  readonly #t: Context;

  constructor(t: Context, replies: readonly Reply[], random = lowestRandom) {
    this.#t = t;
    this.sim = t.sim();
    this.#replies = [...replies];
    const listerWatcher = {
      list: async (options: ListOptions) => {
        const { version = "10", items = [] } = await this.#reply("list", options);
        return { metadata: { resourceVersion: version }, items };
      },
      watch: async (options: ListOptions) => {
        this.watchOptions.push(options);
        return this.#open(await this.#reply("watch", options));
      },
    };
    const host = this.sim.spawn(
      "informer",
      ({ clock, log }) => {
        const reflector = new t.student.reflector.Reflector<Pod>({
          listerWatcher: requireThis(t, listerWatcher),
          store: this.store,
          clock: requireThis(t, clock),
          random: requireThis(t, random),
          log,
        });
        const start = async (): Promise<void> => {
          await reflector.run();
          this.hasEnded = true;
        };
        return { reflector, start };
      },
      { observe: ({ reflector }) => informerStateJson(reflector) },
    );
    this.reflector = host.component!.reflector;
  }

  async #reply(verb: string, { resourceVersion = "" }: ListOptions): Promise<Reply> {
    const request = `${verb} from "${resourceVersion}"`;
    this.requests.push(`${Math.round(this.sim.now)} ms: ${request}`);
    this.sim.note(request);
    const reply = this.#replies.shift() ?? (await new Promise<never>(() => {}));
    const { delay, refusal } = reply;
    if (delay !== undefined) await this.sim.clock.sleep(delay);
    if (refusal !== undefined) throw refusal instanceof Error ? refusal : new StatusError(refusal);
    return reply;
  }

  #open({ events = [], lastEvent, lasts }: Reply): Watch<Pod> {
    const pending = [...events];
    let isOpen = true;
    let wake: (() => void) | undefined;
    const stop = (): void => {
      if (isOpen) this.openWatches -= 1;
      isOpen = false;
      wake?.();
    };
    this.openWatches += 1;
    if (lasts !== undefined) this.sim.at(this.sim.now + lasts, stop);
    const next = async (): Promise<WatchEvent<Pod> | undefined> => {
      if (!isOpen) return undefined;
      if (pending.length > 0) return pending.shift();
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
      return lastEvent;
    };
    return requireThis(this.#t, { next, stop });
  }
}
