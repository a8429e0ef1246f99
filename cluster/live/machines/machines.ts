import { toYaml } from "@/cluster/basics/serializer/to-yaml";
import type { FileStore } from "@/cluster/shell/file-system";
import type { Origin } from "../causes/facts";
import type { ActiveFault } from "../faults";
import type { JournalLine } from "../flight-recorder";
import type { LiveCluster } from "../live-cluster";
import { isControlPlane, manifestOf, staticPodOf, staticPodsOf, type StaticPod } from "./layout";

export const manifestDirectory = "/etc/kubernetes/manifests";

/** How long a machine is down when it reboots, in ms. */
const rebootTime = 15_000;
const keptLines = 100;

export const manifestText = (pod: StaticPod): string => toYaml(manifestOf(pod));

/**
 * The machines as an operator on them sees them: their files, their kubelet and their power. Whatever an operator breaks or
 * repairs here is one of the cluster's faults, so missions, their review and `fault heal` need to know nothing about machines.
 */
export class Machines {
  readonly #live: LiveCluster;
  /** The name of each process's manifest, or null while it has none. A process that is not listed has its original file. */
  readonly #manifests = new Map<string, string | null>();
  /** The processes that a kubelet has stopped because their manifest is gone. */
  readonly #removed = new Set<string>();
  /** By process: the command that last removed its manifest. */
  readonly #removedBy = new Map<string, Origin>();
  readonly #journals = new Map<string, JournalLine[]>();

  constructor(live: LiveCluster) {
    this.#live = live;
    live.faults.onHeal = (fault) => this.#afterHeal(fault);
  }

  get names(): string[] {
    const { cluster } = this.#live;
    const planes = staticPodsOf(cluster).map(({ machine }) => machine);
    return [...new Set(planes.filter(isControlPlane).sort()), ...cluster.machines.keys()];
  }

  /** Finds a machine by its name, or by the name of the etcd member on it. */
  resolve(host: string): string | undefined {
    const name = this.#live.cluster.etcdMembers.includes(host) ? staticPodOf(host)!.machine : host;
    return this.names.includes(name) ? name : undefined;
  }

  isOn(machine: string): boolean {
    return !this.#live.faults.has("power-off", machine);
  }

  /** A control plane machine's kubelet is no process of the simulation. It only decides which static pods run. */
  hasKubelet(machine: string): boolean {
    const { cluster, faults } = this.#live;
    return isControlPlane(machine)
      ? this.isOn(machine) && !faults.has("stop", machine)
      : cluster.process(machine).running;
  }

  /** Whether the kubelet knows the pod. It learns that a manifest is gone only while it runs. */
  isConfigured({ process }: StaticPod): boolean {
    return !this.#removed.has(process);
  }

  /** What systemd has logged about the kubelet. */
  journalOf(machine: string): readonly JournalLine[] {
    return this.#journals.get(machine) ?? [];
  }

  stopKubelet(machine: string, origin: Origin): void {
    if (this.#live.faults.has("stop", machine)) return;
    this.#log(machine, "Stopped");
    this.#live.faults.begin({ kind: "stop", target: machine }, 0, origin);
  }

  /** A kubelet that starts runs every pod that has a manifest, whatever had stopped it. */
  startKubelet(machine: string): void {
    if (!this.hasKubelet(machine)) this.#runKubelet(machine);
  }

  #runKubelet(machine: string): void {
    const { cluster, faults } = this.#live;
    this.#log(machine, "Started");
    // The faults of the removed pods begin first, so that these don't run for a moment.
    this.#stopRemoved(machine);
    faults.end("stop", machine);
    if (!isControlPlane(machine)) cluster.process(machine).restart();
    for (const pod of staticPodsOf(cluster, machine))
      if (this.#fileOf(pod) !== null) faults.end("stop", pod.process);
  }

  /** @param onBoot makes this a reboot, and undoes the settings that don't survive one */
  powerOff(machine: string, origin: Origin, onBoot?: () => void): void {
    const { faults, sim } = this.#live;
    const fault = { kind: "power-off", target: machine } as const;
    faults.begin(fault, 0, origin);
    if (!onBoot) return;
    sim.clock.setTimer(rebootTime, () => {
      if (!faults.active.includes(fault)) return;
      faults.heal((one) => one === fault);
      // The cloud may have deleted the machine in the meantime.
      if (!this.names.includes(machine)) return;
      onBoot();
      this.#runKubelet(machine);
    });
  }

  /** @param refuse throws the error for a file that is not one of the machine's own manifests */
  manifestsOf(machine: string, origin: Origin, refuse: (path: string) => never): FileStore {
    const pods = staticPodsOf(this.#live.cluster, machine);
    const podAt = (path: string) => pods.find((pod) => this.#fileOf(pod) === path);
    return {
      size: pods.length,
      keys: () => ["/", ...pods.flatMap((pod) => this.#fileOf(pod) ?? [])],
      has: (path) => podAt(path) !== undefined,
      get: (path) => podAt(path) && manifestText(podAt(path)!),
      set: (path, text) => {
        const pod = pods.find((one) => manifestText(one) === text);
        const isFree = (podAt(path) ?? pod) === pod;
        if (!pod || !isFree || (this.#fileOf(pod) ?? path) !== path) return refuse(path);
        this.#manifests.set(pod.process, path);
        this.#syncManifests(machine);
      },
      delete: (path) => {
        const pod = podAt(path);
        if (!pod) return false;
        this.#manifests.set(pod.process, null);
        this.#removedBy.set(pod.process, origin);
        this.#syncManifests(machine);
        return true;
      },
    };
  }

  #fileOf({ process, component }: StaticPod): string | null {
    const name = this.#manifests.get(process);
    return name === undefined ? `/${component}.yaml` : name;
  }

  #syncManifests(machine: string): void {
    if (!this.isOn(machine) || this.#live.faults.has("stop", machine)) return;
    this.#stopRemoved(machine);
    for (const pod of staticPodsOf(this.#live.cluster, machine)) {
      if (this.#fileOf(pod) !== null && this.#removed.delete(pod.process))
        this.#live.faults.end("stop", pod.process);
    }
  }

  #stopRemoved(machine: string): void {
    const { cluster, faults } = this.#live;
    for (const pod of staticPodsOf(cluster, machine)) {
      if (this.#fileOf(pod) !== null) continue;
      this.#removed.add(pod.process);
      if (!faults.has("stop", pod.process))
        faults.begin({ kind: "stop", target: pod.process }, 0, this.#removedBy.get(pod.process));
    }
  }

  /** `fault heal` repairs whatever keeps its target down, so it also restores a manifest and starts a kubelet. */
  #afterHeal({ kind, target }: ActiveFault): void {
    const { faults, cluster } = this.#live;
    if (kind !== "stop") return;
    if (isControlPlane(target) || cluster.machines.has(target)) return this.#syncManifests(target);
    for (const process of faults.processesOf(target)) {
      if (faults.has("stop", process)) continue;
      if (this.#removed.delete(process)) this.#manifests.delete(process);
      const { machine = "" } = staticPodOf(process) ?? {};
      if (isControlPlane(machine) && this.isOn(machine)) faults.end("stop", machine);
    }
  }

  #log(machine: string, verb: string): void {
    const text = `${verb} kubelet.service - kubelet: The Kubernetes Node Agent.`;
    const lines = [...this.journalOf(machine), { time: this.#live.sim.now, text }];
    this.#journals.set(machine, lines.slice(-keptLines));
  }
}
