import { RemoteApi } from "@/labs/world/world";
import {
  StatusError,
  type Capabilities,
  type Json,
  type Pod,
  type ReplicaSet,
  type Watch,
  type WatchEvent,
} from "@reconcile/api";
import { passedOn } from "@/labs/world/rejections";
import { withCallSites } from "./call-sites";
import { OpenRequests, type Caller } from "./open-requests";
import type { Modules } from "./student";

export type Event = WatchEvent<Pod | ReplicaSet>;

/** What reaches the controller instead of these events: fewer, more, or in another order. */
export type Post = (events: readonly Event[]) => readonly Event[];

/** One call of the student's `onEvent`, and what it wrote. */
export interface Pass {
  readonly event: string;
  /** How often this very event has been delivered, this time included. */
  readonly delivery: number;
  readonly writes: readonly string[];
  /** Why it failed; it is called again. */
  readonly error?: string;
}

export interface ControllerOptions {
  readonly controller: Modules["controller"];
  /** Wraps each client before the student's code gets it. */
  readonly guard: <Client extends object>(client: Client) => Client;
  /** The writes so far, of which a pass is told its own. */
  readonly writes: () => readonly string[];
  /** Without watches `onEvent` is never called. */
  readonly watches: boolean;
  /** Is called when there is no end to the events that the controller causes itself. */
  readonly onEndless: () => never;
  /** Is called with the name of each pod that the controller asks to delete. */
  readonly onDelete: (name: unknown) => void;
  /** Is called when `onEvent` or `sync` has returned before one of its requests, such as `pods.create`. */
  readonly onEarlyReturn: (caller: Caller, request: string) => never;
}

/**
 * Twice as many passes as any test needs. Each waiting event counts as a pass, which stops a
 * controller early if every pass causes several events.
 */
const mostPasses = 150;

/** A failed call is repeated after so many ms, as a work queue would do it. */
const retryDelay = 1_000;

/** The student's controller as a process: it watches pods and ReplicaSets, and handles one event at a time. */
export class ControllerProcess {
  readonly api: { readonly pods: PodClient; readonly replicaSets: ReplicaSetClient };
  readonly passes: Pass[] = [];
  post: Post = (events) => events;
  /** While it is true, events wait here. */
  held = false;
  readonly #remote: RemoteApi;
  readonly #requests: OpenRequests;
  readonly #capabilities: Capabilities;
  readonly #options: ControllerOptions;
  readonly #arrived: Event[] = [];
  readonly #mail: Event[] = [];
  readonly #handled = new Map<Event, number>();
  #shown: { readonly pass: Pass; readonly time: number } | undefined;
  readonly #lost: string[] = [];
  /** Whether `onEvent` is running, for the first event in the mail. */
  #isHandling = false;
  #wake = () => {};

  constructor(capabilities: Capabilities, options: ControllerOptions) {
    this.#capabilities = capabilities;
    this.#options = options;
    this.#remote = new RemoteApi(capabilities);
    this.#requests = new OpenRequests(options.onEarlyReturn);
    const { client } = this.#remote;
    const pods = withCallSites(
      client.pods(),
      (method, [name]) => {
        if (method === "delete") options.onDelete(name);
      },
      (method, answer) => this.#requests.add(`pods.${method}`, answer),
    );
    const replicaSets = withCallSites(client.replicaSets(), undefined, (method, answer) =>
      this.#requests.add(`replicaSets.${method}`, answer),
    );
    this.api = { pods: options.guard(pods), replicaSets: options.guard(replicaSets) };
  }

  async start(): Promise<void> {
    if (!this.#options.watches) return;
    const { client } = this.#remote;
    const pods = client.pods();
    const replicaSets = client.replicaSets();
    const { metadata } = await pods.list({});
    const from = { resourceVersion: metadata?.resourceVersion ?? "" };
    await Promise.all([
      this.#follow(await pods.watch(from)),
      this.#follow(await replicaSets.watch(from)),
      this.#work(),
    ]);
  }

  onMessage(from: string, message: Json): void {
    this.#remote.onMessage(from, message);
  }

  /** Calls the student's `sync` once. */
  sync(): Promise<void> {
    return this.#requests.during("sync", () => this.#options.controller.sync(this.api));
  }

  /** Lets the events through that were held. */
  release(): void {
    this.held = false;
    this.#deliver();
  }

  show(): Json {
    const last = this.#shown?.pass;
    const waiting = this.#mail.map(nameOfEvent);
    const handling = this.#isHandling ? waiting.shift() : undefined;
    return {
      ...(handling && { "now handling": handling }),
      "waiting for onEvent": waiting,
      ...(this.#lost.length > 0 && { "lost on the way": this.#lost }),
      ...(last && { calls: this.passes.length, "last call": shown(last) }),
    };
  }

  async #follow(watch: Watch<Pod | ReplicaSet>): Promise<void> {
    for (let event = await watch.next(); event !== undefined; event = await watch.next()) {
      this.#arrived.push(event);
      if (!this.held) this.#deliver();
    }
  }

  #deliver(): void {
    const arrived = this.#arrived.splice(0);
    const delivered = this.post(arrived);
    for (const event of arrived)
      if (!delivered.includes(event)) this.#lost.push(nameOfEvent(event));
    this.#mail.push(...delivered);
    this.#wake();
  }

  async #work(): Promise<void> {
    for (;;) {
      const event = this.#mail[0];
      if (event === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      } else if (this.passes.length + this.#mail.length > mostPasses) {
        this.#options.onEndless();
      } else if (await this.#handle(event)) {
        this.#mail.shift();
      } else {
        await this.#capabilities.clock.sleep(retryDelay);
      }
    }
  }

  /** Whether it went well. What is no answer of the API server is a mistake in the code, and ends the test. */
  async #handle(event: Event): Promise<boolean> {
    const before = this.#options.writes().length;
    let error: string | undefined;
    this.#isHandling = true;
    try {
      await this.#requests.during("onEvent", () =>
        this.#options.controller.onEvent(this.api, event),
      );
    } catch (thrown) {
      const failure = passedOn(thrown, StatusError);
      if (!failure) throw thrown;
      error = `${failure.status.code ?? 0} ${failure.message}`;
    }
    this.#isHandling = false;
    const delivery = (this.#handled.get(event) ?? 0) + 1;
    if (error === undefined) this.#handled.set(event, delivery);
    const pass = {
      event: nameOfEvent(event),
      delivery,
      writes: this.#options.writes().slice(before),
      ...(error === undefined ? {} : { error }),
    };
    this.passes.push(pass);
    // Calls that return at once share one state in the trace with the call before them, and must not hide what it wrote.
    const time = this.#capabilities.clock.now();
    if (this.#shown?.time !== time || this.#shown.pass.writes.length === 0)
      this.#shown = { pass, time };
    return error === undefined;
  }
}

type PodClient = ReturnType<RemoteApi["client"]["pods"]>;
type ReplicaSetClient = ReturnType<RemoteApi["client"]["replicaSets"]>;

/** Only a repeated delivery is worth a mention. */
function shown({ delivery, ...pass }: Pass): Json {
  return { ...pass, ...(delivery > 1 && { delivery }) };
}

/** `DELETED web-b` */
function nameOfEvent({ type, object }: Event): string {
  return type === "ERROR" ? type : `${type} ${object.metadata?.name ?? ""}`;
}
