import { isConflict, labelSelectorAsSelector, newInternalError, StatusError } from "@reconcile/api";
import type {
  Clock,
  Eviction,
  KubernetesObject,
  Pod,
  PodDisruptionBudget,
  RESTStorage,
  ServedResource,
  StorageContext,
} from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { isReady } from "@/cluster/basics/objects/pod-state";

const maxAttempts = 20;

/** pods/eviction: a delete that has to get past the pod's disruption budget first (pkg/registry/core/pod/storage/eviction.go). */
export function evictions(registries: readonly ServedResource[], clock: Clock): ServedResource {
  const storageOf = <T extends KubernetesObject>(name: string) =>
    registries.find(({ resource }) => resource === name)?.storage as Required<RESTStorage<T>>;
  const pods = storageOf<Pod>("pods");
  const budgets = storageOf<PodDisruptionBudget>("poddisruptionbudgets");
  const budgetStatuses = storageOf<PodDisruptionBudget>("poddisruptionbudgets/status");

  async function charge(
    context: StorageContext,
    name: string,
    dryRun: string[] | undefined,
  ): Promise<void> {
    const pod = await pods.get(context, name, {});
    if (pod.status?.phase !== "Running" || pod.metadata?.deletionTimestamp) return;

    const [budget, another] = (await budgets.list(context, {})).items.filter(({ spec }) =>
      labelSelectorAsSelector(spec?.selector).matches(pod.metadata?.labels ?? {}),
    );
    if (budget === undefined) return;
    if (another) {
      throw newInternalError(
        "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.",
      );
    }

    const { metadata = {}, spec, status } = budget;
    if (!isReady(pod)) {
      const isHealthy =
        status && status.desiredHealthy > 0 && status.currentHealthy >= status.desiredHealthy;
      if (isHealthy || spec?.unhealthyPodEvictionPolicy === "AlwaysAllow") return;
    }
    if (!status || status.observedGeneration !== metadata.generation)
      throw refusal(`${metadata.name} is still being processed by the server.`);
    if (status.disruptionsAllowed <= 0) {
      throw refusal(
        `${metadata.name} needs ${status.desiredHealthy} healthy pods and has ${status.currentHealthy} currently`,
      );
    }

    const disruptedPods = { ...status.disruptedPods, [name]: timestamp(clock.now()) };
    const charged = { ...status, disruptedPods, disruptionsAllowed: status.disruptionsAllowed - 1 };
    await budgetStatuses.update(
      context,
      metadata.name ?? "",
      { ...budget, status: charged },
      { dryRun },
    );
  }

  const storage: RESTStorage = {
    async create(context, { metadata: { name = "" } = {}, deleteOptions }: Eviction, options) {
      const dryRun = deleteOptions?.dryRun ?? options.dryRun;
      for (let attempt = 1; ; attempt++) {
        try {
          await charge(context, name, dryRun);
          break;
        } catch (error) {
          // Two evictions raced for the same budget. The loser checks again.
          if (!isConflict(error) || attempt === maxAttempts) throw error;
        }
      }
      await pods.delete(context, name, { ...deleteOptions, dryRun });
      return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Success", code: 201 };
    },
  };

  return {
    group: "",
    version: "v1",
    resource: "pods/eviction",
    kind: "Eviction",
    namespaced: true,
    storage,
  };
}

function refusal(why: string): StatusError {
  return new StatusError({
    status: "Failure",
    code: 429,
    reason: "TooManyRequests",
    message: "Cannot evict pod as it would violate the pod's disruption budget.",
    details: { causes: [{ reason: "DisruptionBudget", message: `The disruption budget ${why}` }] },
  });
}
