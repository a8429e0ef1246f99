import { isDeepStrictEqual } from "node:util";
import { defaultBackoff, defaultRetry } from "@/labs/api";
import { compactionInterval } from "@/cluster/kubernetes/apiserver/compactor";
import { minRequestTimeoutSeconds } from "@/cluster/kubernetes/apiserver/watch-timeout";
import { statusReportPeriod as nodeStatusReportFrequency } from "@/labs/node-health/solution/config";
import { defaultLevels } from "@/labs/fair-queuing/starter/bootstrap";
import { defaultRequestTimeout } from "@/labs/handler-chain/solution/chain";
import { defaultLimits } from "@/labs/handler-chain/solution/max_in_flight";
import { minWatchTimeoutSeconds, reflectorBackoff } from "@/labs/informer/solution/reflector";
import { pressureTransitionPeriod } from "@/labs/kubelet/solution/eviction_manager";
import { CrashLoopBackOff } from "@/labs/kubelet/solution/restarts";
import { defaultEvictionHard } from "@/labs/kubelet/solution/thresholds";
import { servicePortsOf } from "@/labs/kube-proxy/starter/service_info";
import { defaultTimes, jitterFactor } from "@/labs/leader-lease/starter/config";
import { WatchChannel } from "@/labs/mvcc-store/solution/channel";
import { maxLeaseTTL } from "@/labs/mvcc-store/solution/lease";
import { maxTxnOps } from "@/labs/mvcc-store/solution/txn";
import { maxWatchersPerSync, resyncPeriod } from "@/labs/mvcc-store/solution/watch";
import { electionTimeout, heartbeatInterval } from "@/labs/raft-election/behaviours/scene";
import { ElectionTimer } from "@/labs/raft-election/solution/election_timer";
import { RESTClient } from "@/labs/rest-client/solution/rest_client";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import { numFeasibleNodesToFind } from "@/labs/scheduler/solution/feasible_nodes";
import { defaultProfile } from "@/labs/scheduler/solution/profile";
import { maxNodeScore } from "@/labs/scheduler/starter/score_range";
import { noListers } from "@/labs/scheduler/framework/nothing";
import {
  defaultMaxInUnschedulablePods,
  flushBackoffInterval,
  flushUnschedulableInterval,
} from "@/labs/scheduling-queue/solution/requeueing";
import {
  defaultPodInitialBackoff,
  defaultPodMaxBackoff,
} from "@/labs/scheduling-queue/solution/three_queues";
import { config as autoscaler } from "@/labs/cluster-autoscaler/solution/config";
import { withDefaults as hpaDefaults } from "@/labs/hpa/solution/config";
import { bookmarkFrequency } from "@/labs/watch-cache/solution/bookmarks";
import { eventFreshDuration } from "@/labs/watch-cache/solution/cyclic_buffer";
import { defaultControllerRateLimiter } from "@/labs/workqueue/solution/rate_limiters";
import { maxRequestBytes } from "@/labs/world/etcd/etcd-process";
import { DataTree } from "@/labs/zk-recipes/solution/data_tree";
import { negotiateTimeout, tickTime } from "@/labs/zk-recipes/solution/session_tracker";
import type { RequestRateLimiter } from "@reconcile/api";
import type { Json } from "@/lib/sim/capabilities";
import { excepted } from "../exceptions";
import { Fields } from "../fields";
import { pendingConstants } from "../pending";
import { PendingCase, type Adapter } from "../types";
import { simulation } from "./simulated";

/**
 * What our code has for a constant: imported from where it is used, or observed of what uses it. A lab adds a line for each constant that it grades,
 * and takes it off the list in pending.ts.
 */
const constants: Readonly<Record<string, () => unknown>> = {
  "hpa.tolerance": () => hpaDefaults().tolerances.up,
  clusterAutoscaler: () => ({
    scanIntervalS: autoscaler.scanInterval / 1000,
    scaleDownUnneededS: autoscaler.scaleDownUnneededTime / 1000,
    scaleDownDelayAfterAddS: autoscaler.scaleDownDelayAfterAdd / 1000,
    scaleDownDelayAfterFailureS: autoscaler.scaleDownDelayAfterFailure / 1000,
    scaleDownUnreadyS: autoscaler.scaleDownUnreadyTime / 1000,
    maxNodeProvisionS: autoscaler.maxNodeProvisionTime / 1000,
    okTotalUnreadyCount: autoscaler.okTotalUnreadyCount,
    maxTotalUnreadyPercentage: autoscaler.maxTotalUnreadyPercentage,
    unremovableNodeRecheckS: autoscaler.unremovableNodeRecheckTimeout / 1000,
  }),
  "workqueue.default.exponential.baseMs": () => limiter().when("x"),
  "workqueue.default.exponential.maxMs": () =>
    last(
      Array.from(
        { length: 60 },
        (
          (one) => () =>
            one.when("x")
        )(limiter()),
      ),
    ),
  "workqueue.default.bucket.qps": () => 1000 / last(delaysOfItems(101)),
  "workqueue.default.bucket.burst": () => delaysOfItems(1000).filter((delay) => delay <= 5).length,
  "reflector.watchTimeout.minMs": () => minWatchTimeoutSeconds * 1000,
  "reflector.backoff.initMs": () => reflectorBackoff.duration,
  "reflector.backoff.maxMs": () => reflectorBackoff.cap,
  "reflector.backoff.factor": () => reflectorBackoff.factor,
  "reflector.backoff.jitter": () => reflectorBackoff.jitter,
  "reflector.backoff.resetMs": () => reflectorBackoff.resetInterval,
  "etcd.maxRequestBytes": () => maxRequestBytes,
  "etcd.maxTxnOps": () => maxTxnOps,
  "etcd.maxLeaseTTL": () => maxLeaseTTL / 1000,
  "etcd.watch.chanBufLen": roomOfChannel,
  "etcd.watch.maxWatchersPerSync": () => maxWatchersPerSync,
  "etcd.watch.resyncPeriodMs": () => resyncPeriod,
  "etcd.tickMs": () => heartbeatInterval,
  "etcd.electionMs": () => electionTimeout,
  "raft.randomizedElectionTimeout": randomizedTimeout,
  "leaderElection.leaseDurationMs": () => defaultTimes.leaseDuration,
  "leaderElection.renewDeadlineMs": () => defaultTimes.renewDeadline,
  "leaderElection.retryPeriodMs": () => defaultTimes.retryPeriod,
  "leaderElection.jitterFactor": () => jitterFactor,
  "apiserver.maxRequestsInflight": () => defaultLimits.readOnly,
  "apiserver.maxMutatingRequestsInflight": () => defaultLimits.mutating,
  "apiserver.etcdCompactionIntervalMs": () => compactionInterval,
  "apiserver.minRequestTimeoutS": () => minRequestTimeoutSeconds,
  "apiserver.requestTimeoutMs": () => defaultRequestTimeout,
  "apiserver.watchCache.bookmarkFrequencyMs": () => bookmarkFrequency,
  "apiserver.watchCache.eventFreshDurationMs": () => eventFreshDuration,
  ...Object.fromEntries(
    defaultLevels.map(({ metadata, spec }) => [
      `apf.priorityLevel.${metadata?.name}`,
      () => {
        const { limitResponse, ...shares } = spec?.limited ?? {};
        const refusal = limitResponse?.type === "Reject" ? { limitResponse: "Reject" } : {};
        return { ...shares, ...spec?.exempt, ...limitResponse?.queuing, ...refusal };
      },
    ]),
  ),
  "rest.client.qps": () => limiterOfClient().qps(),
  "rest.client.burst": () => taken(limiterOfClient()),
  "retry.DefaultRetry": () => defaultRetry,
  "service.sessionAffinity.clientIP.timeoutSeconds.default": affinityOfClients,
  "retry.DefaultBackoff": () => defaultBackoff,
  "scheduler.podInitialBackoffMs": () => defaultPodInitialBackoff,
  "scheduler.podMaxBackoffMs": () => defaultPodMaxBackoff,
  "scheduler.flushBackoffIntervalMs": () => flushBackoffInterval,
  "scheduler.flushUnschedulableIntervalMs": () => flushUnschedulableInterval,
  "scheduler.maxInUnschedulablePodsMs": () => defaultMaxInUnschedulablePods,
  "scheduler.minFeasibleNodesToFind": () => numFeasibleNodesToFind(1, 5000),
  "scheduler.minFeasibleNodesPercentageToFind": () => numFeasibleNodesToFind(0, 1_000_000) / 10_000,
  "scheduler.maxNodeScore": () => maxNodeScore,
  "scheduler.defaultScoreWeights": () =>
    Object.fromEntries(
      defaultProfile(new Snapshot(), noListers)
        .filter(({ plugin }) => plugin.score !== undefined)
        .map(({ plugin, weight }) => [plugin.name, weight]),
    ),
  "kubelet.crashLoopBackOff.initialMs": () => crashLoopDelays(1)[0],
  "kubelet.crashLoopBackOff.maxMs": () => last(crashLoopDelays(20)),
  "kubelet.crashLoopBackOff.reduced(alpha gate ReduceDefaultCrashLoopBackOffDecay).maxMs": () =>
    excepted("kubelet:reduced-back-off"),
  "kubelet.nodeStatusReportFrequencyMs": () => nodeStatusReportFrequency,
  // The list comes from the documentation of the configuration's types, which leaves out the fifth default (pkg/kubelet/eviction/defaults_linux.go).
  "kubelet.evictionHard.default": () =>
    Object.fromEntries(
      Object.entries(defaultEvictionHard).filter(([signal]) => signal !== "imagefs.inodesFree"),
    ),
  "kubelet.evictionPressureTransitionMs": () => pressureTransitionPeriod,
  "zookeeper.tickTimeMs": () => tickTime,
  "zookeeper.minSessionTimeoutTicks": () => negotiateTimeout(0) / tickTime,
  "zookeeper.maxSessionTimeoutTicks": () => negotiateTimeout(Infinity) / tickTime,
  // As printf would write it.
  "zookeeper.sequentialSuffixFormat": () => {
    const path = new DataTree().create("/", "", "PERSISTENT_SEQUENTIAL");
    if (!/^\/0+$/.test(path)) throw new Error(`the first sequential znode is ${path}`);
    return `%0${path.length - 1}d`;
  },
};

/** The range of a Raft server's election timeouts, in the words of the constant. */
function randomizedTimeout(): string {
  const drawn: number[] = [];
  for (const extreme of [Math.min, Math.max]) {
    const timers = { set: (_: string, ms: number) => void drawn.push(ms), cancel: () => false };
    const random = { ...simulation().random, int: (min: number, max: number) => extreme(min, max) };
    new ElectionTimer(timers, random, 1000).reset();
  }
  const [least, most] = drawn;
  return least === 1000 && most === 1999
    ? "electionTimeout + rand[0,electionTimeout) ticks"
    : `from ${least} to ${most} for an electionTimeout of 1000`;
}

const limiter = () => defaultControllerRateLimiter<string>(simulation().clock);

/** How long each of so many items has to wait for its first try, all at once. */
function delaysOfItems(count: number): number[] {
  const one = limiter();
  return Array.from({ length: count }, (_, i) => one.when(String(i)));
}

/** The delays of a container that ends as soon as it starts, without the first restart, which comes at once. */
function crashLoopDelays(count: number): number[] {
  const backOff = new CrashLoopBackOff(simulation().clock);
  return Array.from({ length: count }, () => {
    backOff.delay("x", -300_000); // It has waited long enough, and is started.
    return backOff.delay("x", 0);
  });
}

/** The limiter of a client whose configuration says nothing about one. */
function limiterOfClient(): RequestRateLimiter {
  const { rateLimiter } = new RESTClient(
    { clock: simulation().clock, roundTripper: () => Promise.reject(new Error("nothing is sent")) },
    "",
    "v1",
  );
  if (rateLimiter === undefined) throw new Error("a client has no limiter unless told to");
  return rateLimiter;
}

/** How many requests it lets pass at once. */
function taken(limiter: RequestRateLimiter): number {
  let count = 0;
  while (limiter.tryAccept()) count += 1;
  return count;
}

/** For how long a client keeps its endpoint, in seconds, if its Service says nothing of it. */
function affinityOfClients(): number {
  const ports = [{ port: 80 }];
  const spec = { clusterIP: "10.96.0.1", sessionAffinity: "ClientIP" as const, ports };
  return servicePortsOf({ spec })[0]!.affinityTimeout / 1000;
}

/** How many responses a watch takes that nobody reads. */
function roomOfChannel(): number {
  const channel = new WatchChannel(() => {});
  let sent = 0;
  while (channel.send({ header: { revision: 1 }, events: [], canceled: false, compactRevision: 0 }))
    sent += 1;
  return sent;
}

const last = (values: number[]): number => values.at(-1) as number;

export const constantCases: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const expected = fields.json<Json>("value");
  for (const remark of ["source", "checked"]) if (fields.has(remark)) fields.string(remark);
  fields.finish();
  const ours = Object.hasOwn(constants, testCase.name) ? constants[testCase.name] : undefined;
  const why = pendingConstants.get(testCase.name);
  if (!ours && why === undefined) {
    throw new Error(
      "nobody knows this constant: it is neither in adapters/constants.ts nor in pending.ts",
    );
  }
  if (ours && why !== undefined) throw new Error("it is compared and listed in pending.ts as well");
  if (!ours) throw new PendingCase(why);
  const value = ours();
  if (!isDeepStrictEqual(JSON.parse(JSON.stringify(value)), expected))
    throw new Error(`it is ${JSON.stringify(value)}, expected ${JSON.stringify(expected)}`);
};
