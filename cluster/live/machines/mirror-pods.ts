import { newBadRequest, newInternalError } from "@reconcile/api";
import type { ContainerState, HttpResponse, Pod } from "@reconcile/api";
import { asStaticPod, mirrorOf } from "@/labs/kubelet/solution/static_pods";
import { queryOf } from "@/labs/world/apiserver/query";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { isTrue } from "@/cluster/kubernetes/apiserver/handlers/options";
import type { MirrorPodSource } from "@/cluster/kubernetes/apiserver/mirror-pods";
import { logResponse } from "@/cluster/kubernetes/node/kubelet/log-response";
import type { ProcessRun } from "../flight-recorder";
import type { LiveCluster } from "../live-cluster";
import { memberStatus } from "../live-etcd";
import { logOf } from "./component-log";
import { addressOf, manifestOf, podNameOf, staticPodsOf, type StaticPod } from "./layout";

/** How long a kubelet takes to create a mirror pod again, in ms. */
const recreationTime = 1_000;

/** 32 hex digits that depend only on the arguments, so that they use up none of the simulation's randomness. */
export const idOf = (pod: StaticPod, purpose: string): string =>
  asStaticPod({ metadata: { name: `${purpose} ${pod.component}` } }, "file", pod.machine).metadata!
    .uid!;

export const containerIdOf = (pod: StaticPod, { attempt }: ProcessRun): string =>
  idOf(pod, `${attempt} a`) + idOf(pod, `${attempt} b`);

function stateOf({ startedAt, finishedAt, exitCode = 0 }: ProcessRun): ContainerState {
  const started = { startedAt: timestamp(startedAt) };
  return finishedAt === undefined
    ? { running: started }
    : { terminated: { ...started, finishedAt: timestamp(finishedAt), exitCode, reason: "Error" } };
}

/** The mirror pods of the cluster's own processes. Each is computed from its process when somebody asks. */
export class MirrorPods implements MirrorPodSource {
  readonly #live: LiveCluster;
  /** By process: when its mirror pod was last deleted. */
  readonly #deletedAt = new Map<string, number>();
  /** By process: the pod as it was last shown, without its resourceVersion. */
  readonly #shown = new Map<string, { readonly text: string; readonly pod: Pod }>();

  constructor(live: LiveCluster) {
    this.#live = live;
  }

  list(): Pod[] {
    return this.#existing().map((one) => {
      const pod = this.#podOf(one);
      const text = JSON.stringify(pod);
      if (this.#shown.get(one.process)?.text !== text) {
        const metadata = { ...pod.metadata, resourceVersion: String(this.#live.stored.revision) };
        this.#shown.set(one.process, { text, pod: { ...pod, metadata } });
      }
      return this.#shown.get(one.process)!.pod;
    });
  }

  has(name: string): boolean {
    return this.#find(name) !== undefined;
  }

  delete(name: string): void {
    const pod = this.#find(name);
    if (pod) this.#deletedAt.set(pod.process, this.#live.sim.now);
  }

  log(name: string, url: string): HttpResponse {
    const { cluster, machines, recorder, sim } = this.#live;
    const pod = this.#find(name)!;
    const { query } = queryOf(url);
    const container = query.get("container") || pod.component;
    if (container !== pod.component)
      throw newBadRequest(`container ${container} is not valid for pod ${name}`);
    if (!machines.hasKubelet(pod.machine)) {
      throw newInternalError(
        `dial tcp ${addressOf(cluster, pod.machine)}:10250: connect: ${machines.isOn(pod.machine) ? "connection refused" : "no route to host"}`,
      );
    }
    const run = recorder.runs
      .get(pod.process)!
      .findLast(({ finishedAt }) => !isTrue(query.get("previous")) || finishedAt !== undefined);
    if (!run) {
      throw newBadRequest(
        `previous terminated container "${container}" in pod "${name}" not found`,
      );
    }
    return logResponse(url, sim.clock, logOf(pod, run));
  }

  #find(name: string): StaticPod | undefined {
    return this.#existing().find((pod) => podNameOf(pod) === name);
  }

  #existing(): StaticPod[] {
    const { cluster, machines, recorder, sim } = this.#live;
    return staticPodsOf(cluster).filter((pod) => {
      if (!machines.isConfigured(pod) || !recorder.runs.has(pod.process)) return false;
      const deletedAt = this.#deletedAt.get(pod.process);
      if (deletedAt === undefined) return true;
      const wasShown = this.#shown.get(pod.process)?.pod.metadata?.uid === this.#uidOf(pod);
      return (
        wasShown || (sim.now >= deletedAt + recreationTime && machines.hasKubelet(pod.machine))
      );
    });
  }

  #uidOf(pod: StaticPod): string {
    const hex = idOf(pod, `mirror ${this.#deletedAt.get(pod.process)}`);
    return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  }

  /** An etcd member is ready while it can serve a linearizable read. The other programs' probes only ask whether they run. */
  #isReady({ process }: StaticPod): boolean {
    const { cluster, faults } = this.#live;
    if (!cluster.process(process).running) return false;
    const status = memberStatus(cluster, process);
    return !status || (status.leaderId !== null && !faults.has("cut", process));
  }

  #podOf(one: StaticPod): Pod {
    const { cluster, recorder } = this.#live;
    const { metadata, spec } = mirrorOf(asStaticPod(manifestOf(one), "file", one.machine));
    const [run, previous] = [...recorder.runs.get(one.process)!].reverse();
    const deletedAt = this.#deletedAt.get(one.process);
    const startTime = timestamp(run!.firstStartedAt);
    const ready = this.#isReady(one);
    const ip = addressOf(cluster, one.machine);
    const condition = (type: string, holds: boolean) => ({
      type,
      status: holds ? ("True" as const) : ("False" as const),
      ...(!holds && { reason: "ContainersNotReady" }),
    });

    return {
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        ...metadata,
        uid: this.#uidOf(one),
        creationTimestamp:
          deletedAt === undefined ? startTime : timestamp(deletedAt + recreationTime),
      },
      spec: {
        ...spec!,
        restartPolicy: "Always",
        tolerations: [{ operator: "Exists", effect: "NoExecute" }],
      },
      status: {
        phase: "Running",
        conditions: [
          condition("Initialized", true),
          condition("Ready", ready),
          condition("ContainersReady", ready),
          condition("PodScheduled", true),
        ],
        hostIP: ip,
        podIP: ip,
        podIPs: [{ ip }],
        startTime,
        qosClass: "BestEffort",
        containerStatuses: [
          {
            name: one.component,
            image: one.image,
            imageID: one.image,
            containerID: `containerd://${containerIdOf(one, run!)}`,
            ready,
            started: run!.finishedAt === undefined,
            restartCount: run!.attempt,
            state: stateOf(run!),
            lastState: previous ? stateOf(previous) : {},
          },
        ],
      },
    };
  }
}
