import { newApplyConflict, newNotFound, newServiceUnavailable, StatusError } from "@reconcile/api";
import type { Json, Net } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { ProcessHandle, Simulation } from "@/lib/sim";
import { appLabel, idOf, pruneAnnotation, type App } from "../starter/gitops";
import type { Manifest } from "./objects";
import { conflictsIn, type Store } from "./store";
import { SyncProcess, type SyncOutcome, type Request, type Sync } from "./sync-process";

/** With `lost-response` and `crash`, the request takes effect first. */
export type Fault = "refused" | "no-namespace" | "lost-response" | "crash";

export const appName = "shop";

/** A repository, a GitOps controller and an API server in a simulation. It judges each deletion. */
export class Rig {
  readonly store: Store;
  inventory: readonly string[] = [];
  /** The requests of the latest sync. */
  requests: Request[] = [];
  /** A hook that runs as each request arrives. It may change the store, and return a fault. */
  intercept: (request: Request) => Fault | undefined | void = () => {};
  /** The first deletion that should not have happened. */
  harm: Text | undefined;
  readonly #sim: Simulation;
  readonly #controller: ProcessHandle<SyncProcess>;
  readonly #commit: (app: App) => void;
  /** The ids in the current revision, each with whether this sync has applied it. */
  #wanted = new Map<string, boolean>();
  #name = appName;
  #isCrashing = false;

  /** @param load returns the sync function, each time that the controller starts */
  constructor(sim: Simulation, store: Store, load: () => Sync) {
    this.#sim = sim;
    this.store = store;
    sim.spawn("apiserver", ({ net }) => ({
      onMessage: (_from: string, message: Json) => this.#serve(net, message),
    }));
    this.#controller = sim.spawn("gitops", (cap) => new SyncProcess(cap, load()));
    const repository = sim.client("repository");
    this.#commit = (app) => repository.send("gitops", app as unknown as Json);
    store.onWrite = () => this.#show();
  }

  /** Runs one sync to its end. A controller that has crashed is started again afterward. */
  async sync(manifests: readonly Manifest[], name = appName): Promise<SyncOutcome | "crashed"> {
    this.requests = [];
    this.#wanted = new Map(manifests.map((manifest) => [idOf(manifest), false]));
    this.#name = name;
    this.#commit({ name, manifests });
    await this.#sim.run({ maxEvents: 500 });
    if (!this.#isCrashing) return this.#controller.component?.outcome ?? "unfinished";
    this.#isCrashing = false;
    this.#controller.restart();
    return "crashed";
  }

  #show(): void {
    if (this.#sim.keepsTrace)
      this.#sim.state("apiserver", { ...this.store.show(), inventory: [...this.inventory] });
  }

  #serve(net: Net, message: Json): void {
    if (this.#isCrashing) return;
    const request = message as unknown as Request & { serial: number };
    const { serial } = request;
    this.requests.push(request);
    const fault = this.intercept(request);
    try {
      if (fault === "no-namespace")
        throw newNotFound({ group: "", resource: "namespaces" }, request.id.split("/")[1]!);
      const result = fault === "refused" ? null : (this.#carryOut(request) ?? null);
      if (fault) throw newServiceUnavailable("try again");
      if (request.verb === "APPLY") this.#wanted.set(request.id, true);
      net.send("gitops", { serial, result } as Json);
    } catch (error) {
      const { status } =
        error instanceof StatusError
          ? error
          : newApplyConflict([], `conflict with ${Object.keys(conflictsIn(error)).join(", ")}`);
      this.#isCrashing = fault === "crash";
      if (this.#isCrashing) this.#sim.at(this.#sim.now, () => this.#controller.crash());
      else net.send("gitops", JSON.parse(JSON.stringify({ serial, status })) as Json);
    }
  }

  #carryOut(request: Request): unknown {
    const { store } = this;
    switch (request.verb) {
      case "APPLY":
        return store.apply(request.fieldManager, request.config, request.force);
      case "GET":
        return store.get(request.id);
      case "READ":
        return this.inventory;
      case "WRITE":
        this.inventory = request.ids;
        return this.#show();
      case "DELETE": {
        const harm = this.#harmOfDeleting(request.id, store.get(request.id));
        store.delete(request.id, request.options);
        if (harm && !this.harm) this.#sim.note(`deleted ${request.id}`);
        this.harm ??= harm;
      }
    }
  }

  #harmOfDeleting(id: string, { metadata }: Manifest): Text | undefined {
    const deleted = (reason: Text): Text => ({
      en: `Your sync deleted ${id}, although ${reason.en}`,
      zh: `你的 sync 删除了 ${id}，可是${reason.zh}`,
    });
    if (this.#wanted.has(id)) return deleted({ en: "it is in the repository", zh: "它还在仓库里" });
    if (metadata?.labels?.[appLabel] !== this.#name) {
      return deleted({
        en: "its label did not name this app at that moment",
        zh: "那一刻它的标签并不指向这个应用",
      });
    }
    if (metadata.annotations?.[pruneAnnotation] === "disabled") {
      return deleted({
        en: "pruning was disabled for it at that moment",
        zh: "那一刻它已被标记为禁止清理",
      });
    }
    if ([...this.#wanted.values()].includes(false)) {
      return deleted({
        en: "not every manifest had been applied yet",
        zh: "还有清单没有 apply 成功",
      });
    }
    return undefined;
  }
}
