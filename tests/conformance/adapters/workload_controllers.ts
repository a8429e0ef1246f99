import type { Pod, ReplicaSet } from "@/labs/api";
import {
  deletionCostAnnotation,
  deletionOrder,
} from "@/cluster/kubernetes/controllers/deletion-order";
import { budgetStatus } from "@/cluster/kubernetes/controllers/disruption-controller";
import {
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  sizeOf,
} from "@/labs/rolling-update/solution/objects";
import { expiredReplicaSets } from "@/labs/rolling-update/solution/revisions";
import { scale } from "@/labs/rolling-update/solution/scaling";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Fields } from "../fields";
import type { Adapter } from "../types";
import { deploymentOf, optional, replicaSet } from "./deployment_rollout";

/** Which pod a ReplicaSet deletes, how a Deployment scales and trims its history, and what a disruption budget allows. */
export const workloadControllers: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  (runs[fields.string("op")] ?? fields.unknown("op"))(fields);
  fields.finish();
};

const runs: Readonly<Record<string, (fields: Fields) => void>> = {
  deleteFirst(fields) {
    const ignoreCost = optional<boolean>(fields, "ignoreDeletionCost") ?? false;
    const a = rankedPod(fields.object("a"), ignoreCost);
    const b = rankedPod(fields.object("b"), ignoreCost);
    const compare = deletionOrder(0, (pod) => (pod === a.pod ? a.rank : b.rank));
    for (const order of [compare(a.pod, b.pod), -compare(b.pod, a.pod)]) {
      fields.equal(
        ["a", "equal", "b"][Math.sign(order) + 1],
        fields.string("expected"),
        "the first to go",
      );
    }
  },
  scale(fields) {
    const spec = fields.object("deployment");
    const deployment = deploymentOf(spec, "replicas");
    spec.finish();
    const current: ReplicaSet[] = [];
    const old: ReplicaSet[] = [];
    for (const set of fields.list("replicaSets")) {
      (set.boolean("current") ? current : old).push({
        ...replicaSet(set.number("replicas"), set.number("available")),
        metadata: {
          name: set.string("name"),
          creationTimestamp: timestamp(set.number("createdMs")),
          annotations: {
            [desiredReplicasAnnotation]: String(sizeOf(deployment)),
            [maxReplicasAnnotation]: String(optional(set, "maxReplicas") ?? ""),
          },
        },
      });
      set.finish();
    }
    const sizes = [...current, ...old, ...scale(deployment, current[0], old)].map((set) => [
      set.metadata?.name,
      sizeOf(set),
    ]);
    fields.equal(Object.fromEntries(sizes), fields.value("expected"), "the sizes");
  },
  cleanup(fields) {
    const sets = fields.list("oldReplicaSets").map((entry, i): ReplicaSet => {
      const deletionTimestamp = optional(entry, "deleting") ? timestamp(0) : undefined;
      const set = {
        ...replicaSet(entry.number("specReplicas")),
        metadata: { creationTimestamp: timestamp(i * 1000), deletionTimestamp },
        status: { replicas: entry.number("statusReplicas") },
      };
      entry.finish();
      return set;
    });
    const spec = {
      selector: {},
      template: {},
      revisionHistoryLimit: fields.number("revisionHistoryLimit"),
    };
    fields.equal(expiredReplicaSets({ spec }, sets).length, fields.number("expected"), "deletions");
  },
  budget(fields) {
    const owners = new Map<Pod, ReplicaSet | undefined>();
    for (const group of fields.isNil("pods") ? [] : fields.list("pods")) {
      const size = optional<number>(group, "controllerReplicas");
      const owner = size === undefined ? undefined : replicaSet(size);
      const healthy = group.number("healthy");
      for (let i = 0; i < healthy + group.number("unhealthy"); i++) {
        owners.set(
          { status: { conditions: [{ type: "Ready", status: i < healthy ? "True" : "False" }] } },
          owner,
        );
      }
      group.finish();
    }
    const status = budgetStatus(fields.manifest("spec"), [...owners.keys()], (pod) =>
      owners.get(pod),
    );
    fields.equal(status, { ...status, ...fields.json<object>("expected") }, "the status");
  },
};

function rankedPod(fields: Fields, ignoreCost: boolean): { pod: Pod; rank: number } {
  const ago = (name: string) => (fields.isNil(name) ? undefined : timestamp(-fields.number(name)));
  const cost = optional<number>(fields, "deletionCost") ?? 0;
  const ready = fields.boolean("ready");
  const pod: Pod = {
    metadata: {
      creationTimestamp: ago("ageMs"),
      annotations: ignoreCost ? {} : { [deletionCostAnnotation]: String(cost) },
    },
    spec: { nodeName: fields.string("node"), containers: [] },
    status: {
      phase: fields.json("phase"),
      conditions: [
        { type: "Ready", status: ready ? "True" : "False", lastTransitionTime: ago("readyForMs") },
      ],
      containerStatuses: [
        { name: "app", image: "", imageID: "", ready, restartCount: fields.number("restarts") },
      ],
    },
  };
  const rank = fields.number("rank");
  fields.finish();
  return { pod, rank };
}
