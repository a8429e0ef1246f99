import type { HttpRequest, HttpResponse, StorageClass } from "@reconcile/api";
import type { ClusterShape } from "@/lib/contract/mission";
import { Simulation, type SimulationOptions } from "@/lib/sim";
import { noOldBehaviors, type OldBehaviors } from "@/cluster/basics/old-behaviors";
import { newEventClock, type EventClock } from "@/cluster/basics/client/event-time";
import { newLegacyEventRecorder } from "@/cluster/basics/client/legacy-event-recorder";
import { defaultClassAnnotation } from "@/cluster/kubernetes/apiserver/admission/storage";
import type { NodeGroupSpec } from "@/cluster/kubernetes/controllers/cluster-autoscaler/node-groups";
import { admin, Cluster, newNode, type Programs } from "@/cluster/kubernetes/cluster";
import { ClusterNetwork } from "@/cluster/kubernetes/network/cluster-network";
import type { ContainerFilter } from "@/cluster/kubernetes/node/endless-containers";
import type { ClusterBundle } from "./linker/cluster-bundle";
import type * as Sh from "@/cluster/shell";
import { link, linkLibrary, linkRaft, shellId, type Replacements } from "./linker/link";
import { persist } from "@/cluster/basics/client/persist";
import { CauseRecorder } from "./causes/cause-recorder";
import type { Origin } from "./causes/facts";
import type { LedgerLimits } from "./causes/ledger";
import { Faults } from "./faults";
import { FlightRecorder } from "./flight-recorder";
import { noticingGatewayClasses } from "./gateway-addon";
import { httpUser } from "./http-user";
import { replicatedEtcd } from "./live-etcd";
import { Machines } from "./machines/machines";
import { MirrorPods } from "./machines/mirror-pods";
import { PodApiClient } from "./pod-api-client";
import { homeOf, swappableParts } from "./swappable-parts";
import { Stored } from "./stored";

/** Unless it says otherwise, a cluster has three nodes, all add-ons but `coredns`, and a default StorageClass. */
export interface LiveOptions extends Partial<ClusterShape> {
  readonly kit: ClusterBundle;
  readonly drain?: () => Promise<void>;
  /** In place of `drain`, for the grader's harness, which makes the simulations of a test itself. */
  readonly newSimulation?: (options: SimulationOptions) => Simulation;
  readonly seed?: number;
  readonly replacements?: Replacements;
  /** `ClusterOptions` describes these five. */
  readonly warnsOfReplacements?: boolean;
  readonly hasRealPorts?: boolean;
  readonly mountsThroughDriver?: boolean;
  readonly isProvided?: ContainerFilter | undefined;
  readonly oldBehaviors?: OldBehaviors;
  /** The virtual time at which it boots, in ms. */
  readonly startAt?: number;
  /** `false` records nothing for `why`. The run is the same either way. */
  readonly causes?: false | LedgerLimits | undefined;
  /** `false` leaves messages out of the trace, which only the page draws. The run is the same. */
  readonly tracesMessages?: boolean;
}

/** A small cluster gets a small API server, so that a flood can fill it without a large simulation. */
const seatsFor = (nodes: number) => Math.min(600, 40 + 3 * nodes);

/** Above this size, etcd has one member, only warnings become Events, only kubectl's messages are traced, and the remaining nodes get no kube-proxy. */
const smallCluster = 10;

/** Above this size, all nodes but the first {@link smallCluster} are hollow. */
const mostMachines = 100;

const nodeDisk = "100Gi";

/** The cluster autoscaler's nodes. They are tainted, so that other pods that don't fit stay Pending. */
const burstPool: NodeGroupSpec = {
  id: "burst",
  minSize: 0,
  maxSize: 3,
  template: {
    ...newNode("burst", { disk: nodeDisk, labels: { pool: "burst" } }),
    spec: { taints: [{ key: "burst", effect: "NoSchedule" }] },
  },
};

/** A program on the local port is known only by its User-Agent. */
export const realClient = ({ headers, method, url }: HttpRequest): Origin => ({
  actor: "client",
  command: `${headers["user-agent"]?.split(" ")[0] ?? ""} ${method} ${url.split("?")[0]}`.trim(),
});

const defaultAddons: ClusterShape["addons"] = ["raft", "standby", "autoscaler"];

type Shape = Pick<LiveOptions, "nodes" | "addons">;

const hasAddon = ({ nodes = 3, addons = defaultAddons }: Shape, name: "raft" | "autoscaler") =>
  nodes <= smallCluster && addons.includes(name);

/** The labs whose parts a cluster of this shape has no process for. */
export function listAbsentParts(shape: Shape): string[] {
  return [
    ...(hasAddon(shape, "raft") ? [] : ["raft-election", "raft-log"]),
    ...(hasAddon(shape, "autoscaler") ? [] : ["cluster-autoscaler"]),
  ];
}

const isSameCode = (a: Replacements[string] = [], b: Replacements[string] = []) =>
  a.length === b.length &&
  a.every(
    ({ id, code, revision }, i) =>
      id === b[i]?.id && code === b[i].code && revision === b[i].revision,
  );

/** A cluster for people to use: it runs without an end, restarts what crashes, and lets its parts be switched. */
export class LiveCluster {
  readonly recorder: FlightRecorder;
  readonly causes: CauseRecorder | undefined;
  readonly stored = new Stored();
  readonly sim: Simulation;
  readonly cluster: Cluster;
  readonly faults: Faults;
  readonly machines: Machines;
  readonly mirrorPods: MirrorPods = new MirrorPods(this);
  readonly network: ClusterNetwork = new ClusterNetwork({
    cluster: () => this.cluster,
    isPoweredOn: (node) => !this.faults.has("power-off", node),
    isCutOff: (node) => this.faults.has("cut", node),
    list: (path) => this.stored.list(path),
    observer: () => this.causes,
    callApiServer: (node, target) => this.#podApiClient.send(node, target),
  });
  /** Sends a request as the cluster's admin. It is answered as virtual time passes. */
  readonly roundTrip: (request: HttpRequest, origin?: Origin) => Promise<HttpResponse>;
  /** The cluster bundle's copy of the shell, on which the terminal runs. */
  readonly shellModule: typeof Sh;
  /** The bytes of lists that the API server encodes in a second, if that is limited. */
  readonly listRate: number | undefined;
  readonly #bundle: ClusterBundle;
  readonly #podApiClient: PodApiClient;
  readonly #nodes: number;
  readonly #oldBehaviors: OldBehaviors;
  readonly #eventClock: EventClock = newEventClock();
  readonly #hasRaft: boolean;
  #replacements: Replacements;

  constructor({
    kit,
    drain,
    newSimulation = (options) => new Simulation(options),
    seed = 1,
    nodes = 3,
    cpu,
    memory,
    usage,
    hasRealPorts,
    mountsThroughDriver,
    isProvided,
    warnsOfReplacements,
    oldBehaviors = noOldBehaviors,
    listRate,
    addons = defaultAddons,
    defaultStorageClass = true,
    replacements = {},
    startAt = 0,
    causes,
    tracesMessages = true,
  }: LiveOptions) {
    this.#bundle = kit;
    this.listRate = listRate;
    this.shellModule = linkLibrary(kit.table, shellId) as typeof Sh;
    this.#nodes = nodes;
    this.#hasRaft = hasAddon({ nodes, addons }, "raft");
    this.#oldBehaviors = oldBehaviors;
    this.recorder = new FlightRecorder(
      tracesMessages,
      nodes > smallCluster ? "kubectl" : undefined,
    );
    this.#replacements = replacements;

    this.sim = newSimulation({
      seed,
      ...(drain && { drain }),
      trace: { limit: 0, listener: this.recorder.listener },
      network: { delay: { kind: "uniform", min: 1, max: 3 } },
    });
    this.sim.advanceSync(startAt);
    this.causes =
      causes === false ? undefined : new CauseRecorder(() => this.sim.now - startAt, causes);

    const machines = nodes > mostMachines ? smallCluster : nodes;
    const names = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
    const disk = oldBehaviors.listRateChangesObjects && listRate ? undefined : nodeDisk;
    this.cluster = new Cluster(this.sim, {
      programs: this.#link(replacements),
      nodes: names.slice(0, machines).map((name) => newNode(name, { cpu, memory, disk })),
      addons: ["kube-proxy", "cloud", ...(addons.includes("standby") ? ["standby" as const] : [])],
      hollowNodes: names
        .slice(machines)
        .map((name) => newNode(name, { disk, labels: { type: "hollow" } })),
      usage,
      hasRealPorts,
      mountsThroughDriver,
      isProvided,
      warnsOfReplacements,
      oldBehaviors,
      proxies: smallCluster,
      connector: this.network,
      ...(this.#hasRaft && {
        etcd: replicatedEtcd(() => linkRaft(kit.table, this.#replacements), this.stored),
      }),
      ...(hasAddon({ nodes, addons }, "autoscaler") && {
        autoscaling: { nodeGroups: [burstPool] },
      }),
      interactive: { schemas: kit.schemas, mirrorPods: this.mirrorPods, listRate },
    });

    const send = this.sim.spawn("kubectl", (cap) => httpUser(cap, 8_000)).component!.as(admin);
    this.roundTrip = (request, origin = realClient(request)) => {
      const response = send(request);
      this.causes?.noteCommand(origin, request, response);
      return response;
    };

    this.faults = new Faults(this.cluster, this.causes);
    this.#podApiClient = new PodApiClient(this.sim, this.faults);
    this.faults.onCut = (target) => {
      if (this.cluster.machines.has(target)) this.network.firewalls.sync(target);
    };
    this.machines = new Machines(this);

    const classes = this.cluster.client.resource<StorageClass>(
      "storage.k8s.io",
      "v1",
      "storageclasses",
      undefined,
    );
    const annotations = { [defaultClassAnnotation]: "true" };
    const metadata = { name: "disks", ...(defaultStorageClass && { annotations }) };
    void persist(this.sim, () => classes.create({ metadata, provisioner: "disks.csi.reconcile" }));
  }

  /** The code that runs in place of the references. */
  get replacements(): Replacements {
    return this.#replacements;
  }

  /** Restarts what runs a changed part, and returns the names of those processes. etcd keeps its disk. If the new code can't be loaded, nothing changes. */
  switchParts(replacements: Replacements): string[] {
    const { cluster } = this;
    const changed = swappableParts.filter(
      ({ lab }) => !isSameCode(replacements[lab], this.#replacements[lab]),
    );
    if (changed.length === 0) return [];
    // The members link their Raft when they restart, which is too late to refuse it.
    linkRaft(this.#bundle.table, replacements);
    cluster.use(this.#link(replacements));
    this.#replacements = replacements;
    const processKinds = new Set(changed.flatMap(({ runsIn }) => runsIn));
    const restarted = cluster.processes.filter(
      (name) => processKinds.has(homeOf(name)) && cluster.process(name).running,
    );
    for (const name of restarted) cluster.process(name).crash();
    if (processKinds.has("machine"))
      for (const node of cluster.machines.keys()) cluster.resetMachine(node);
    for (const name of restarted) cluster.process(name).restart();
    return restarted;
  }

  #link(replacements: Replacements): Programs {
    const programs = link(this.#bundle.table, replacements);
    const { parts } = programs;
    const adjustedParts: Programs["parts"] = {
      ...parts,
      eventRecorder: (client, clock, component) => {
        const record = this.#oldBehaviors.usesLegacyEventRecorder
          ? newLegacyEventRecorder(client, clock, component)
          : parts.eventRecorder(client, clock, component, this.#eventClock);
        return (object, type, ...rest) => {
          if (type === "Warning" || this.#nodes <= smallCluster) record(object, type, ...rest);
        };
      },
      ...(!this.#hasRaft && {
        etcd: (config) => this.stored.follow(parts.etcd(config)),
      }),
      admission: (config) =>
        noticingGatewayClasses(parts.admission(config), () =>
          this.sim.at(this.sim.now, () => this.cluster.startGatewayController()),
        ),
      flowController: (config) =>
        parts.flowController({ ...config, serverConcurrencyLimit: seatsFor(this.#nodes) }),
    };
    return {
      ...programs,
      parts: this.causes?.attach(adjustedParts, replacements) ?? adjustedParts,
    };
  }
}
