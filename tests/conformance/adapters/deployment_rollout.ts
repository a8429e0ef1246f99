import {
  getScaledValueFromIntOrPercent,
  type Deployment,
  type IntOrString,
  type ReplicaSet,
} from "@/labs/api";
import { limitsOf, resolveFenceposts } from "@/labs/rolling-update/solution/limits";
import { sizeOf, sum, type Counts } from "@/labs/rolling-update/solution/objects";
import { hasProgressed, hasTimedOut, isComplete } from "@/labs/rolling-update/solution/progress";
import * as rolling from "@/labs/rolling-update/solution/rolling";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** The arithmetic of a rolling update. */
export const deploymentRollout: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  (runs[fields.string("op")] ?? fields.unknown("op"))(fields);
  fields.finish();
};

const runs: Readonly<Record<string, (fields: Fields) => void>> = {
  scaledIntOrPercent(fields) {
    const input = fields.json<IntOrString>("input");
    const total = fields.number("total");
    const roundUp = fields.boolean("roundUp");
    const run = () => getScaledValueFromIntOrPercent(input, total, roundUp);
    if (fields.boolean("error")) fields.failure(run, "the value");
    else expect(fields, run());
  },
  resolveFenceposts(fields) {
    const settings = settingsOf(fields);
    const desired = fields.number("desired");
    const run = () => resolveFenceposts(settings, desired);
    if (fields.boolean("error")) fields.failure(run, "the limits");
    else for (const [name, pods] of Object.entries(run())) expect(fields, pods, name);
  },
  maxUnavailable(fields) {
    expect(fields, limitsOf(deploymentOf(fields, "replicas")).unavailable);
  },
  newRSNewReplicas(fields) {
    const others = fields.numbers("otherRSReplicas").map((size) => replicaSet(size));
    expect(
      fields,
      rolling.scaleUpTarget(
        deploymentOf(fields),
        replicaSet(fields.number("newRSReplicas")),
        others,
      ),
    );
  },
  reconcileNewReplicaSet(fields) {
    const newSet = replicaSet(fields.number("newRSReplicas"));
    const old = replicaSet(fields.number("oldRSReplicas"));
    const size = sizeOf(rolling.reconcileNewReplicaSet(deploymentOf(fields), newSet, [old]));
    expect(fields, size === sizeOf(newSet) ? null : size, "scaledTo");
  },
  reconcileOldReplicaSets(fields) {
    const newSet = replicaSet(fields.number("newRSReplicas"), fields.number("newAvailable"));
    const old = replicaSet(fields.number("oldRSReplicas"), fields.number("oldAvailable"));
    const after = rolling.reconcileOldReplicaSets(deploymentOf(fields), newSet, [old]);
    expect(fields, sum(after, sizeOf) !== sizeOf(old), "scaled");
  },
  cleanupUnhealthyReplicas(fields) {
    const old = replicaSet(fields.number("oldRSReplicas"), fields.number("available"));
    const after = rolling.cleanupUnhealthyReplicas([old], fields.number("maxCleanupCount"));
    expect(fields, sizeOf(old) - sum(after, sizeOf), "cleanedUp");
  },
  scaleDownOldReplicaSets(fields) {
    const available = fields.number("available");
    const old = replicaSet(fields.number("oldRSReplicas"), available);
    const size = sum(rolling.scaleDownAvailable(deploymentOf(fields), [old], available), sizeOf);
    expect(fields, size === sizeOf(old) ? null : size, "scaledTo");
  },
  deploymentComplete(fields) {
    expect(fields, isComplete(deploymentOf(fields, "desired"), countsOf(fields)));
  },
  deploymentProgressing(fields) {
    const before = fields.object("old");
    const after = fields.object("new");
    expect(fields, hasProgressed(countsOf(before), countsOf(after)));
    before.finish();
    after.finish();
  },
  deploymentTimedOut(fields) {
    const reason = optional<string>(fields, "progressingConditionReason");
    const deployment: Deployment = {
      spec: {
        selector: {},
        template: {},
        progressDeadlineSeconds: optional(fields, "progressDeadlineSeconds"),
      },
      status: {
        conditions: [{ type: "Progressing", status: "True", reason, lastUpdateTime: timestamp(0) }],
      },
    };
    // Go's zero time is long ago.
    const seconds = optional<number>(fields, "secondsSinceLastUpdate") ?? Infinity;
    expect(fields, hasTimedOut(deployment, seconds * 1000));
  },
};

function expect(fields: Fields, actual: unknown, name = "expected"): void {
  fields.equal(actual, fields.value(name), name);
}

export function optional<T>(fields: Fields, name: string): T | undefined {
  return fields.isNil(name) ? undefined : fields.json<T>(name);
}

function settingsOf(fields: Fields) {
  return {
    maxSurge: optional<IntOrString>(fields, "maxSurge"),
    maxUnavailable: optional<IntOrString>(fields, "maxUnavailable"),
  };
}

export function deploymentOf(fields: Fields, sizeField = "deploymentReplicas"): Deployment {
  const type = optional<"Recreate" | "RollingUpdate">(fields, "strategy");
  const strategy = { type, rollingUpdate: settingsOf(fields) };
  return { spec: { selector: {}, template: {}, replicas: optional(fields, sizeField), strategy } };
}

export function replicaSet(replicas: number, availableReplicas = 0): ReplicaSet {
  return { spec: { selector: {}, replicas }, status: { replicas, availableReplicas } };
}

function countsOf(fields: Fields): Counts {
  return {
    replicas: fields.number("replicas"),
    updatedReplicas: fields.number("updatedReplicas"),
    readyReplicas: optional<number>(fields, "readyReplicas") ?? 0,
    availableReplicas: fields.number("availableReplicas"),
  };
}
