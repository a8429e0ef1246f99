import {
  newNotFound,
  type AsyncComponent,
  type HttpRequest,
  type HttpResponse,
  type Capabilities,
  type Json,
  type Node,
  type Pod,
  type SharedIndexInformer,
} from "@reconcile/api";
import { HttpServer } from "@/labs/world/http/server";
import { RESTClusterClient } from "@/cluster/basics/client/client";
import { type ClusterClient, selecting } from "@/cluster/basics/client/cluster-client";
import type { ClientParts, NodeParts, StorageParts } from "./parts";
import { withAddresses } from "../node/addresses";
import { recordContainerEvents, withMadeUpNotice, withStartEvents } from "../node/container-events";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { ContainerManager } from "../node/kubelet/container-manager";
import { containerLogs, containerOf } from "../node/kubelet/containers";
import { ExecServer } from "../node/kubelet/exec";
import { KillEvents } from "../node/kubelet/kill-events";
import { MemoryPressure } from "../node/kubelet/memory-pressure";
import { nodeEventRecorder, reportOOMKills } from "../node/kubelet/node-events";
import { forwardPort } from "../node/kubelet/port-forward";
import { probeFailure } from "../node/kubelet/prober";
import { withStatusAdditions } from "../node/kubelet/status-additions";
import { withExitDetails } from "../node/kubelet/termination-messages";
import { Heartbeat } from "../node/heartbeat";
import type { Machine } from "./machine";
import { atSocket } from "../node/socket";
import { VolumeManager } from "../storage/volume-manager";
import { createVolumeReconciler } from "../storage/volume-reconciler";

/** The kubelet as a process: it registers its node, hears of the pods that are bound to it, and runs them on its machine. */
export class KubeletProcess implements AsyncComponent {
  readonly #clock: Capabilities["clock"];
  readonly #client: ClusterClient;
  readonly #server: HttpServer;
  readonly #heartbeat: Heartbeat;
  readonly #node: Node;
  readonly #pods: SharedIndexInformer<Pod>;
  readonly #volumes: VolumeManager;
  readonly #machine: Machine;
  readonly #containers: ContainerManager;
  readonly #exec: ExecServer;
  readonly #pressure: MemoryPressure;
  readonly #running: ReturnType<NodeParts["newKubelet"]>;
  #isTelling = false;

  /** @param node what it registers, beside what the machine knows itself */
  constructor(
    capabilities: Capabilities,
    parts: ClientParts & NodeParts & StorageParts,
    machine: Machine,
    node: Node,
  ) {
    const { clock, random, log, disk } = capabilities;
    const { name } = machine;
    this.#clock = clock;
    this.#machine = machine;
    this.#node = withAddresses(node, machine.number);

    this.#client = new RESTClusterClient(
      capabilities,
      {
        commonName: `system:node:${name}`,
        organizations: ["system:nodes"],
      },
      parts.probe,
    );
    const measure = () => ({ conditions: [this.#pressure.condition] });
    this.#heartbeat = new Heartbeat(this.#client, this.#node, clock, measure, log);

    const driver = atSocket(machine.csi, clock);
    const controller = machine.csiController && atSocket(machine.csiController, clock);
    this.#volumes = new VolumeManager({
      clock,
      disk,
      log,
      client: this.#client,
      nodeName: name,
      runtime: atSocket(machine.runtime, clock),
      driver,
      reconcile:
        controller &&
        createVolumeReconciler(parts.reconcileVolume, { controller, node: () => driver }, disk),
      podOf: (uid) =>
        this.#pods
          .getIndexer()
          .list()
          .find(({ metadata }) => metadata?.uid === uid),
      onMount: (pod, claimName, volume) =>
        this.#containers.volumes.connectClaim(pod, claimName, volume),
    });

    this.#server = new HttpServer(capabilities, (request) =>
      this.#serve(request).catch(errorResponse),
    );
    const record = parts.eventRecorder(this.#client, clock, "kubelet");
    const podAt = (key: string) => this.#pods.getIndexer().getByKey(key);
    this.#containers = new ContainerManager({
      clock,
      machine,
      record,
      podAt,
      client: this.#client,
      node: this.#node,
      pods: () => this.#pods.getIndexer().list(),
      hasSynced: () => this.#pods.hasSynced(),
    });
    this.#exec = new ExecServer(machine, this.#containers.volumes, clock);

    const runtime = this.#containers.around(this.#volumes.runtime);
    const pods = () => this.#pods.getIndexer().list();
    const kills = new KillEvents(machine, pods, record);
    const { omitsKillEvents, startEventsFollowStatus } = machine.oldBehaviors;
    const withKills = omitsKillEvents ? runtime : kills.around(runtime);

    this.#running = parts.newKubelet({
      clock,
      nodeName: name,
      runtime: startEventsFollowStatus
        ? withKills
        : withStartEvents(withKills, { clock, source: machine.runtime, pods, record }),
      images: atSocket(machine.images, clock),
      pods: withStatusAdditions(
        (namespace) => this.#client.pods(namespace),
        podAt,
        (pod, status) =>
          this.#pressure.withDisruption(
            pod,
            withExitDetails(pod, status, this.#containers.exitDetailsOf),
          ),
      ),
      record: (pod, reason, message) => {
        log.info(`${pod.metadata?.name}: ${reason}`, { message });
        const hasNotice = reason === "Pulled" && machine.hasPullNotices;
        const text = hasNotice ? withMadeUpNotice(message, pod, machine) : message;
        record(pod, /Failed|Err/.test(reason) ? "Warning" : "Normal", reason, text);
      },
      probe: async (type, first, { name }) => {
        // A probe worker keeps the pod as it first saw it, without its address or a later image.
        const latest = podAt(`${first.metadata?.namespace}/${first.metadata?.name}`);
        const pod = latest && latest.metadata?.uid === first.metadata?.uid ? latest : first;
        const container = containerOf(pod, name)!;
        const probe = container[`${type}Probe`] ?? {};
        const failure = await probeFailure(machine, clock, pod, container, probe);
        if (type !== "readiness" && !omitsKillEvents)
          await kills.noteProbe(pod, container, type, failure !== undefined);
        if (failure === undefined) return "success";
        const kind = type.replace(/^./, (first) => first.toUpperCase());
        record(pod, "Warning", "Unhealthy", `${kind} probe failed: ${failure}`);
        return "failure";
      },
    });

    const recordOnNode = nodeEventRecorder(this.#client, clock, name, record);
    const recordAsMonitor = parts.eventRecorder(this.#client, clock, "kernel-monitor");
    reportOOMKills(machine.kernel, clock, {
      kubelet: recordOnNode,
      kernelMonitor: nodeEventRecorder(this.#client, clock, name, recordAsMonitor),
    });
    this.#pressure = new MemoryPressure({
      clock,
      runtime,
      record,
      recordOnNode,
      nodeName: name,
      kernel: machine.kernel,
      evictions: machine.evictions,
      running: this.#running,
      pods: () => this.#pods.getIndexer().list(),
      onChange: () => this.#heartbeat.postStatus(),
    });

    const fieldSelector = `spec.nodeName=${name}`;
    this.#pods = parts.informer({
      listerWatcher: selecting(this.#client.pods(""), { fieldSelector }),
      clock,
      random,
      log,
    });
    const tell = () => this.#tell();

    const onUpdate = (old: Pod, pod: Pod) => {
      recordContainerEvents(old, pod, record, startEventsFollowStatus);
      tell();
    };

    const onDelete = () => {
      kills.forgetDeletedPods();
      tell();
    };

    this.#pods.addEventHandler({ onAdd: tell, onUpdate, onDelete });
  }

  async start(): Promise<void> {
    await Promise.all([
      this.#heartbeat.run(),
      this.#pods.run(),
      this.#tellFirst(),
      this.#running.run(),
      this.#volumes.run(),
      this.#containers.run(),
      this.#pressure.run(),
    ]);
  }

  onMessage(from: string, message: Json): void {
    if (!this.#client.onMessage(from, message)) this.#server.onMessage(from, message);
  }

  show(): Json {
    const pods = this.#pods.getIndexer().list();
    const phases = pods.map((pod) => this.#running.statuses.statusOf(pod).phase);
    return { running: phases.filter((phase) => phase === "Running").length };
  }

  /** /containerLogs, /exec, /attach and /portForward, each followed by /{namespace}/{pod}/{container}. */
  async #serve(request: HttpRequest): Promise<HttpResponse> {
    const [, endpoint, namespace, name = "", container = ""] = request.url.split(/[/?]/);
    const pod = this.#pods.getIndexer().getByKey(`${namespace}/${name}`);
    if (!pod) throw newNotFound({ group: "", resource: "pods" }, name);
    if (endpoint === "portForward") return forwardPort(request, pod, this.#machine.connector);
    return endpoint === "exec" || endpoint === "attach"
      ? this.#exec.serve(request, pod, container)
      : containerLogs(request.url, this.#machine, this.#clock, pod, container);
  }

  /** Also that there are no pods is news: without it, the kubelet ends nothing that it finds on the machine. */
  async #tellFirst(): Promise<void> {
    while (!this.#pods.hasSynced()) await this.#clock.sleep(100);
    this.#tell();
  }

  /** Tells the kubelet of all pods, once for all changes of this moment. */
  #tell(): void {
    // Half a list would look as if the other pods were gone.
    if (this.#isTelling || !this.#pods.hasSynced()) return;
    this.#isTelling = true;
    this.#clock.setTimer(0, () => {
      this.#isTelling = false;
      this.#running.kubelet.update("api", this.#pressure.admit(this.#pods.getIndexer().list()));
    });
  }
}
