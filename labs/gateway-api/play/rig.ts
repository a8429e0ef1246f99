import { newConflict, newNotFound, newServiceUnavailable } from "@reconcile/api";
import type { Capabilities } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type { Modules } from "../behaviours/student";
import type { HTTPRoute, RouteParentStatus } from "../starter/api";
import type { Outputs, Snapshot, Table } from "../starter/model";
import { controllerName, gatewayGroup, keyOf } from "../starter/objects";
import { newParent } from "./fixtures";
import { parentsText, proxyState, responseTo } from "./requests";

const routeResource = { group: gatewayGroup, resource: "httproutes" };
export const otherController = "mesh.example/controller";

export function otherEntry(reason = "Accepted"): RouteParentStatus {
  const condition = { type: "Accepted", reason, message: "", lastTransitionTime: timestamp(0) };
  return {
    parentRef: newParent("mesh/internal"),
    controllerName: otherController,
    conditions: [{ ...condition, status: "True" }],
  };
}

const isForeign = (entry: RouteParentStatus) => entry.controllerName !== controllerName;

/** An API server, a proxy, and a controller that calls `sync` once a second. */
export class Rig {
  /** The statuses that said `Accepted` for a version of a route that the proxy had never got. */
  readonly emptyPromises: string[] = [];
  /** The routes that lost another controller's entry through a write. */
  readonly overwritten: string[] = [];
  /** The routes whose status the controller has tried to write. */
  readonly writes: string[] = [];
  /** The age of the controller's caches, in ms. */
  lag = 0;
  readonly #sim: Simulation;
  readonly #proxy: Modules["proxy"];
  readonly #history: { time: number; objects: Snapshot }[] = [];
  /** The newest generation of each route that the proxy has ever had. */
  readonly #programmed = new Map<string, number>();
  #tables: readonly Table[] = [];
  #responses: Record<string, string> = {};
  #outage: "proxy" | "status" | undefined;
  #version = 1;

  /** @param load returns the lab's modules for a process that starts */
  constructor(sim: Simulation, load: () => Modules, objects: Snapshot) {
    this.#sim = sim;
    this.#proxy = load().proxy;
    sim.spawn("apiserver", () => ({}));
    this.#commit(objects);
    sim.spawn("controller", (capabilities) => this.#control(capabilities, load()));
    sim.spawn("proxy", () => ({}));
  }

  get objects(): Snapshot {
    return this.#history.at(-1)!.objects;
  }

  route(key: string): HTTPRoute {
    return this.objects.routes.find((one) => keyOf(one) === key)!;
  }

  /** Sends a request through `infra/public`. */
  request(url: string): string {
    const table = this.#tables.find(({ gateway }) => keyOf(gateway) === "infra/public");
    const response = responseTo(this.#proxy, table, url);
    this.#responses = { ...this.#responses, [url]: response };
    this.#showProxy();
    return response;
  }

  change(parts: Partial<Snapshot>): void {
    this.#commit({ ...this.objects, ...parts });
  }

  /** Creates a route, or replaces its spec. */
  apply({ metadata, spec }: HTTPRoute): void {
    const old = this.objects.routes.find((one) => keyOf(one) === keyOf({ metadata }));
    const generation = (old?.metadata.generation ?? 0) + 1;
    this.#put({ ...old, metadata: { ...metadata, generation }, spec });
  }

  /** Lets another controller write its entry, which it always puts last. */
  writeAsOther(key: string, reason?: string): void {
    const route = this.route(key);
    const ours = route.status?.parents.filter((one) => !isForeign(one)) ?? [];
    this.#put({ ...route, status: { parents: [...ours, otherEntry(reason)] } });
  }

  /** Makes all calls of `program` or of `updateStatus` fail, or ends that. */
  setOutage(outage: "proxy" | "status" | undefined): void {
    this.#outage = outage;
    this.#sim.note(`outage: ${outage ?? "none"}`);
  }

  restartProxy(): void {
    this.#sim.note("the proxy restarts with an empty table");
    this.#setTables([]);
  }

  async #control({ clock, log }: Capabilities, { controller }: Modules): Promise<void> {
    const outputs: Outputs = {
      program: async (tables) => {
        await clock.sleep(200);
        if (this.#outage === "proxy") throw newServiceUnavailable("the proxy is unreachable");
        this.#setTables([...tables]);
      },
      updateStatus: async (route) => {
        this.writes.push(keyOf(route));
        await clock.sleep(50);
        this.#updateStatus(route);
      },
    };
    for (;;) {
      const time = this.#sim.now - this.lag;
      const { objects } = this.#history.findLast((one) => one.time <= time) ?? this.#history[0]!;
      try {
        await controller.sync(objects, outputs, timestamp(clock.now()));
      } catch (error) {
        if (error instanceof TypeError || /not written yet/.test(String(error))) throw error;
        log.warn(error instanceof Error ? error.message : "sync failed");
      }
      await clock.sleep(1_000);
    }
  }

  #updateStatus({ metadata, status }: HTTPRoute): void {
    const key = keyOf({ metadata });
    const stored = this.objects.routes.find((one) => keyOf(one) === key);
    if (this.#outage === "status") throw newServiceUnavailable("etcd has no quorum");
    if (!stored) throw newNotFound(routeResource, metadata.name);
    if (metadata.resourceVersion !== stored.metadata.resourceVersion)
      throw newConflict(routeResource, metadata.name, "the object has been modified");
    const parents = status?.parents ?? [];
    if (stored.status?.parents.some(isForeign) && !parents.some(isForeign))
      this.overwritten.push(key);
    for (const { conditions } of parents.filter((one) => !isForeign(one))) {
      const { reason, observedGeneration = 0 } = conditions[0] ?? {};
      if (reason === "Accepted" && observedGeneration > (this.#programmed.get(key) ?? 0))
        this.emptyPromises.push(`${key}: Accepted, observedGeneration ${observedGeneration}`);
    }
    this.#put({ ...stored, status: { parents } });
  }

  #setTables(tables: readonly Table[]): void {
    this.#tables = tables;
    for (const { route } of tables.flatMap(({ entries }) => entries)) {
      const known = this.#programmed.get(keyOf(route)) ?? 0;
      this.#programmed.set(keyOf(route), Math.max(known, route.metadata.generation ?? 0));
    }
    this.#showProxy();
  }

  #showProxy(): void {
    if (this.#sim.keepsTrace) this.#sim.state("proxy", proxyState(this.#tables, this.#responses));
  }

  #put(route: HTTPRoute): void {
    const metadata = { ...route.metadata, resourceVersion: String(++this.#version) };
    const routes = [...this.objects.routes];
    const index = routes.findIndex((one) => keyOf(one) === keyOf(route));
    routes[index < 0 ? routes.length : index] = { ...route, metadata };
    this.change({ routes });
  }

  #commit(objects: Snapshot): void {
    this.#history.push({ time: this.#sim.now, objects: frozen(objects) });
    if (!this.#sim.keepsTrace) return;
    this.#sim.state("apiserver", {
      grants: objects.grants.map(keyOf),
      routes: objects.routes.map((route) => ({
        name: keyOf(route),
        generation: route.metadata.generation ?? 0,
        parents: parentsText(route),
      })),
      emptyPromises: this.emptyPromises.length,
    });
  }
}
