import { constants, createContext, runInContext } from "node:vm";
import type { CompiledModule } from "../compile";
import type { Factory } from "../harness/loader";
import type { RunObserver } from "../harness/observed-run";
import type { GuestApi, GuestDescription, GuestEvent, StartOptions } from "../harness/protocol";
import { pumpTests } from "./pump";

/** A lab's bundle in a V8 context of this thread. It is no sandbox, so give it only an author's code. */
export class TrustedRealm {
  readonly #context = createContext(constants.DONT_CONTEXTIFY);
  readonly #guest: GuestApi;

  constructor(bundle: string) {
    const options = { filename: "harness.js", displayErrors: false };
    this.#guest = runInContext(bundle, this.#context, options) as GuestApi;
  }

  describe(): GuestDescription {
    return JSON.parse(this.#guest.describe()) as GuestDescription;
  }

  /** Forgets the modules and the last run. */
  reset(): void {
    this.#guest.reset();
  }

  define(
    { id, code, imports }: CompiledModule,
    wrap = (factory: Factory): Factory => factory,
  ): void {
    const factory = runInContext(code, this.#context) as Factory;
    this.#guest.define(id, wrap(factory), JSON.stringify(imports));
  }

  async run(start: StartOptions, observer?: RunObserver): Promise<GuestEvent[]> {
    const events: GuestEvent[] = [];
    const add = (json: string): void => void events.push(...(JSON.parse(json) as GuestEvent[]));
    await pumpTests(this.#guest, start, add, observer);
    return events;
  }
}
