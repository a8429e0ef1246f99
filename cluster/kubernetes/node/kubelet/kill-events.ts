import type { Container, Pod, RuntimeService } from "@reconcile/api";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { containerNameLabel, podUidLabel } from "@/labs/kubelet/solution/pod_config";
import type { ProbeType } from "@/labs/kubelet/solution/probe_results";
import { containerOf, runningContainer, type NodeContainers } from "./containers";

/** The recent results of one container's startup and liveness probes. */
interface ProbeHistory {
  /** The numbers of consecutive failures. */
  startup: number;
  liveness: number;
  /** The probe that last reached its threshold, and the id of the container that it ran in. */
  failed?: { readonly type: ProbeType; readonly id: string | undefined };
}

/**
 * Records a `Killing` event when the kubelet stops a container for a failed probe or a new image.
 * The kubelet lab doesn't report its reason, so this class watches the probes too.
 */
export class KillEvents {
  readonly #machine: NodeContainers;
  readonly #pods: () => readonly Pod[];
  readonly #record: RecordEvent;
  /** The keys are a pod's uid, and then a container's name. */
  readonly #histories = new Map<string | undefined, Map<string, ProbeHistory>>();

  constructor(machine: NodeContainers, pods: () => readonly Pod[], record: RecordEvent) {
    this.#machine = machine;
    this.#pods = pods;
    this.#record = record;
  }

  /** Returns the runtime as the kubelet gets it. */
  around(runtime: RuntimeService): RuntimeService {
    const stopContainer: RuntimeService["stopContainer"] = (id, ...rest) => {
      // Events are best effort, and the runtime may no longer know the container.
      this.#recordKill(id).catch(() => {});
      return runtime.stopContainer(id, ...rest);
    };
    return new Proxy(runtime, {
      get: (_, name: keyof RuntimeService) =>
        name === "stopContainer" ? stopContainer : runtime[name],
    });
  }

  async noteProbe(
    pod: Pod,
    container: Container,
    type: "startup" | "liveness",
    hasFailed: boolean,
  ): Promise<void> {
    const history = this.#historyOf(pod, container.name);
    history[type] = hasFailed ? history[type] + 1 : 0;
    const { failureThreshold = 3 } = container[`${type}Probe`] ?? {};
    if (history[type] < failureThreshold) return;
    history[type] = 0;
    history.failed = { type, id: await runningContainer(this.#machine, pod, container.name) };
  }

  forgetDeletedPods(): void {
    const uids = new Set(this.#pods().map(({ metadata }) => metadata?.uid));
    for (const uid of this.#histories.keys()) if (!uids.has(uid)) this.#histories.delete(uid);
  }

  #historyOf({ metadata }: Pod, name: string): ProbeHistory {
    const histories = this.#histories.get(metadata?.uid) ?? new Map<string, ProbeHistory>();
    this.#histories.set(metadata?.uid, histories);
    const history = histories.get(name) ?? { startup: 0, liveness: 0 };
    histories.set(name, history);
    return history;
  }

  async #recordKill(id: string): Promise<void> {
    const { labels = {}, state } = await this.#machine.runtime.containerStatus(id);
    const pod = this.#pods().find(({ metadata }) => metadata?.uid === labels[podUidLabel]);
    // A deletion has its own event.
    if (!pod || pod.metadata?.deletionTimestamp || state !== "CONTAINER_RUNNING") return;
    const container = containerOf(pod, labels[containerNameLabel] ?? "");
    const message = container && this.#describeKill(pod, container, id);
    if (message) this.#record(pod, "Normal", "Killing", message);
  }

  #describeKill(pod: Pod, container: Container, id: string): string | undefined {
    const { name, image, restartPolicy = pod.spec?.restartPolicy } = container;
    const runningImage = this.#machine.shells.setupOf(id)?.image ?? image;
    if (runningImage !== image) return `Container ${name} definition changed, will be restarted`;
    const { failed } = this.#historyOf(pod, name);
    if (failed?.id !== id) return undefined;
    const reason = `${name} failed ${failed.type} probe`;
    if (pod.spec?.initContainers?.includes(container)) return `Init container ${reason}`;
    return `Container ${reason}${restartPolicy === "Never" ? "" : ", will be restarted"}`;
  }
}
