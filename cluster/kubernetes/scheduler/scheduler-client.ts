import type { Clock, Pod, PodCondition, SchedulerClient } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { conditionPatch } from "@/cluster/basics/objects/pod-state";

interface SchedulerEvents {
  readonly record: RecordEvent;
  readonly clock: Clock;
}

/** What the scheduler writes, as requests to the API server. */
export class RemoteSchedulerClient implements SchedulerClient {
  readonly #client: ClusterClient;
  readonly #events: SchedulerEvents | undefined;

  constructor(client: ClusterClient, events?: SchedulerEvents) {
    this.#events = events;
    this.#client = client;
  }

  async bind(pod: Pod, nodeName: string): Promise<void> {
    const sentAt = this.#events?.clock.now();
    await this.#client.bind(pod, nodeName);
    const { namespace, name } = pod.metadata ?? {};
    const message = `Successfully assigned ${namespace}/${name} to ${nodeName}`;
    this.#events?.record(pod, "Normal", "Scheduled", message, sentAt);
  }

  async deletePod(pod: Pod, preemptor?: Pod): Promise<void> {
    const { metadata, spec } = pod;
    const sentAt = this.#events?.clock.now();
    await this.#client
      .pods(metadata?.namespace ?? "")
      .delete(metadata?.name ?? "", { preconditions: { uid: metadata?.uid ?? "" } });
    const by = preemptor ? `pod ${preemptor.metadata?.uid}` : "a pod";
    const message = `Preempted by ${by} on node ${spec?.nodeName}`;
    this.#events?.record(pod, "Normal", "Preempted", message, sentAt);
  }

  async patchPodStatus(
    pod: Pod,
    {
      condition,
      nominatedNodeName,
    }: { readonly condition?: PodCondition; readonly nominatedNodeName?: string },
  ): Promise<void> {
    const conditions = condition && conditionPatch(pod, condition);
    // An empty name takes the nomination away.
    const nominated =
      nominatedNodeName === undefined
        ? {}
        : { nominatedNodeName: nominatedNodeName === "" ? null : nominatedNodeName };
    await this.#client
      .pods(pod.metadata?.namespace ?? "")
      .patch(
        pod.metadata?.name ?? "",
        "application/strategic-merge-patch+json",
        { status: { ...conditions, ...nominated } },
        {},
        "status",
      );
  }
}
