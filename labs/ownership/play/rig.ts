import { newServiceUnavailable, StatusError } from "@reconcile/api";
import type { Json, KubernetesObject, Net, ObjectMeta } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { ProcessHandle, Simulation } from "@/lib/sim";
import { finalizersOf, isTerminating, referencesOf, uidOf, versionOf } from "../starter/objects";
import { ControllerProcess, type Host, type Program, type Request } from "./controller-process";
import { addressOf, Store, type WatchEvent } from "./store";

/** One of the controller's writes that the server has carried out. */
export interface Write extends Request {
  readonly before: KubernetesObject | undefined;
  readonly after: KubernetesObject | undefined;
}

/** Describes the harm that a write has done, if any. */
export type Judge = (write: Write, store: Store) => Text | undefined;

/** An API server and one controller in a simulation. The test can stall each kind's watch. */
export class Rig {
  readonly store = new Store();
  readonly requests: Request[] = [];
  readonly writes: Write[] = [];
  /** The failure to inject into a request. With `lost-response`, the request takes effect. */
  fault: (request: Request) => "refused" | "lost-response" | undefined = () => undefined;
  readonly #sim: Simulation;
  readonly #judge: Judge;
  readonly #fail: (harm: Text) => never;
  /** The events that each stalled watch has yet to deliver, by kind. */
  readonly #stalled = new Map<string, WatchEvent[]>();
  #net: Net | undefined;
  #controller: ProcessHandle<ControllerProcess> | undefined;
  #life = 0;
  #harm: Text | undefined;
  #beforeWrite: (() => void) | undefined;

  constructor(sim: Simulation, judge: Judge, fail: (harm: Text) => never) {
    this.#sim = sim;
    this.#judge = judge;
    this.#fail = fail;
    sim.spawn("apiserver", ({ net }) => {
      this.#net = net;
      return { onMessage: (_from: string, message: Json) => this.#serve(message) };
    });
    this.store.onEvent = (event) => {
      if (sim.keepsTrace) sim.state("apiserver", stateOf(this.store.all()));
      const backlog = this.#stalled.get(event.object.kind ?? "");
      if (backlog) backlog.push(event);
      else if (this.#controller?.running) this.#send({ ...event, life: this.#life });
    };
  }

  /** Starts the controller, with a cache that is up to date. */
  start(program: (host: Host) => Program): void {
    this.#controller = this.#sim.spawn(
      "controller",
      (cap) => {
        for (const backlog of this.#stalled.values()) backlog.length = 0;
        const listed = JSON.parse(JSON.stringify(this.store.all())) as KubernetesObject[];
        return new ControllerProcess(cap, ++this.#life, listed, program);
      },
      { observe: ({ cache }) => stateOf([...cache.values()]) },
    );
  }

  restart(): void {
    this.#controller?.crash();
    this.#controller?.restart();
  }

  /** Keeps the events of these kinds from the controller, until {@link resume}. */
  stall(...kinds: readonly string[]): void {
    for (const kind of kinds) if (!this.#stalled.has(kind)) this.#stalled.set(kind, []);
  }

  /** Delivers the missed events of one kind, or of all. */
  resume(kind?: string): void {
    for (const [stalled, backlog] of this.#stalled) {
      if (kind !== undefined && kind !== stalled) continue;
      this.#stalled.delete(stalled);
      for (const event of backlog) this.#send({ ...event, life: this.#life });
    }
  }

  /** Lets somebody else act just before the controller's next write arrives. */
  beforeNextWrite(action: () => void): void {
    this.#beforeWrite = action;
  }

  /** Lets time pass, and fails the test if a write has done harm. */
  async advance(ms: number): Promise<void> {
    await this.#sim.advance(ms);
    if (this.#harm) this.#fail(this.#harm);
  }

  /** Gives the controller time for its work and a few retries, and checks that its cache is intact. */
  async run(ms = 450): Promise<void> {
    await this.advance(ms);
    const at = this.#controller?.component?.modified();
    if (at !== undefined) {
      this.#fail({
        en: `Your code modified the cached ${at}. Other controllers share that object, so build a new list instead.`,
        zh: `你的代码修改了缓存里的 ${at}。这个对象与其他控制器共享，请另建一个新列表。`,
      });
    }
  }

  /** The successful writes, such as `DELETE Pod/a`. */
  written(): string[] {
    return this.writes.map(({ verb, at }) => `${verb} ${at}`);
  }

  #serve(message: Json): void {
    const request = message as unknown as Request & { id: number; life: number };
    const { id, life } = request;
    this.requests.push(request);
    try {
      const fault = this.fault(request);
      const object = fault === "refused" ? undefined : this.#carryOut(request);
      if (fault) throw newServiceUnavailable("the API server is overloaded");
      this.#send({ id, life, object });
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      this.#send({ id, life, status: error.status });
    }
  }

  #carryOut({ verb, at, body = {} }: Request): KubernetesObject | undefined {
    const { store } = this;
    if (verb === "GET") return store.get(at);
    const action = this.#beforeWrite;
    this.#beforeWrite = undefined;
    action?.();
    const before = store.find(at);
    let object: KubernetesObject | undefined;
    if (verb === "POST") object = store.create(at, [], body as ObjectMeta);
    else if (verb === "PATCH") object = store.patch(at, body as ObjectMeta);
    else store.delete(at, body);
    const write = { verb, at, body, before, after: store.find(at) };
    this.writes.push(write);
    if (!this.#harm && (this.#harm = this.#judge(write, store))) this.#sim.note(`✗ ${verb} ${at}`);
    return object;
  }

  #send(message: object): void {
    this.#net?.send("controller", message as Json);
  }
}

function stateOf(objects: readonly KubernetesObject[]): Json {
  return {
    objects: objects.map((object) => ({
      address: addressOf(object),
      uid: uidOf(object),
      version: versionOf(object),
      owners: referencesOf(object).map(({ name, uid }) => `${name} (${uid})`),
      finalizers: finalizersOf(object),
      terminating: isTerminating(object),
    })),
  };
}
