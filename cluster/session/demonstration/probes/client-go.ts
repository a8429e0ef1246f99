import { isDeletedFinalStateUnknown, type KubernetesObject } from "@reconcile/api";
import type * as ResourceClient from "@/labs/rest-client/solution/resource_client";
import type * as Indexer from "@/labs/informer/solution/indexer";
import type * as DeltaFifo from "@/labs/informer/solution/delta_fifo";
import type * as SharedProcessor from "@/labs/resync/solution/shared_processor";
import type * as Queue from "@/labs/workqueue/solution/queue";
import type * as Delaying from "@/labs/workqueue/solution/delaying";
import type * as LeaderElector from "@/labs/leader-lease/solution/leader_elector";
import { at } from "@/cluster/basics/printers/column";
import { deployments, leases, listNodes, listPods, pods, podStatus, replicaSets } from "../objects";
import { code, codeName, codeNames, countOf, isInDefault, toSeconds, type Probes } from "../probe";
import { watchCalls, watchInstances, watchResults } from "../watch";

const isDefaultKey = (key: unknown): boolean => String(key).startsWith("default/");

export const clientGo: Probes = {
  "rest-client/resource_client.ts": {
    objects: [deployments, pods],
    attach(file: typeof ResourceClient, { report }) {
      watchInstances(file, "ResourceClient", (client, [, resource, namespace]) => {
        if (namespace !== "default" || resource === "events") return;
        watchResults(client, "create", (created) =>
          report({
            call: "create",
            en: `Created ${codeName(created)} in ${code(resource)}.`,
            zh: `在 ${code(resource)} 中创建了 ${codeName(created)}。`,
          }),
        );
        watchResults(client, "updateStatus", (updated) =>
          report({
            call: "updateStatus",
            en: `Sent the status of ${codeName(updated)}.`,
            zh: `提交了 ${codeName(updated)} 的 status。`,
          }),
        );
      });
    },
  },
  "informer/indexer.ts": {
    objects: [replicaSets, listPods(podStatus, at("App", ".metadata.labels.app"))],
    attach(file: typeof Indexer, { report }) {
      const lastFound = new Map<string, KubernetesObject[]>();
      watchInstances(file, "Cache", (cache) =>
        watchResults(cache, "byIndex", (found, [index, uid]) => {
          if (index !== "byOwner") return;
          const objects = found as KubernetesObject[];
          const references = objects.flatMap(({ metadata }) => metadata?.ownerReferences ?? []);
          const owner = references.find((reference) => reference.uid === uid);
          if (owner?.kind !== "ReplicaSet") return;
          const names = new Set(objects.map(codeName));
          const dropped = lastFound.get(uid)?.filter((pod) => !names.has(codeName(pod))) ?? [];
          lastFound.set(uid, [...objects]);
          if (dropped.length > 0)
            report({
              call: "byIndex",
              en: `No longer lists ${codeNames(dropped)} under the ReplicaSet.`,
              zh: `不再把 ${codeNames(dropped)} 列在 ReplicaSet 名下。`,
            });
          report({
            call: "byIndex",
            subject: uid,
            en: `Found ${countOf(objects.length, "pod")} of the ReplicaSet: ${codeNames(objects)}.`,
            zh: `查到 ReplicaSet 有 ${objects.length} 个 Pod：${codeNames(objects)}。`,
          });
        }),
      );
    },
  },
  "informer/delta_fifo.ts": {
    objects: [pods, listNodes()],
    attach(file: typeof DeltaFifo, { report }) {
      watchInstances(file, "DeltaFIFO", (queue) =>
        watchResults(queue, "pop", (deltas = []) => {
          for (const { type, object } of deltas) {
            const isTombstone = isDeletedFinalStateUnknown(object);
            const pod = (isTombstone ? object.obj : object) as KubernetesObject;
            if (pod.kind !== "Pod" || !isInDefault(pod)) continue;
            const name = codeName(pod);
            report({
              call: "pop",
              en: isTombstone
                ? `Noticed that the pod ${name} is missing from a new list, and passed on ${code(type)} with a tombstone.`
                : `Passed on ${code(type)} for the pod ${name}.`,
              zh: isTombstone
                ? `发现重新 list 的结果里少了 Pod ${name}，于是补发了带墓碑的 ${code(type)}。`
                : `交出了 Pod ${name} 的 ${code(type)} 事件。`,
            });
          }
        }),
      );
    },
  },
  "resync/shared_processor.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof SharedProcessor, { report }) {
      watchInstances(file, "SharedProcessor", (processor) => {
        let deliveries = 0;
        watchCalls(processor, "addListener", ([listener]) =>
          watchResults(listener, "add", () => deliveries++),
        );
        watchCalls(processor, "distribute", ([notification]) => {
          if (notification.type !== "delete") return undefined;
          const object = notification.oldObj as KubernetesObject;
          deliveries = 0;
          return () => {
            // Other processes have informers too, but don't share them.
            if (!isInDefault(object) || deliveries < 2) return;
            report({
              call: "distribute",
              en: `Told ${deliveries} handlers that the ${object.kind} ${codeName(object)} was deleted.`,
              zh: `把 ${object.kind} ${codeName(object)} 的删除通知给了 ${deliveries} 个 handler。`,
            });
          };
        });
      });
    },
  },
  "workqueue/queue.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof Queue, { report }) {
      watchInstances(file, "Queue", (queue) => {
        const adds = new Map<unknown, number>();
        watchCalls(queue, "add", ([key]) => {
          if (isDefaultKey(key)) adds.set(key, (adds.get(key) ?? 0) + 1);
        });
        watchResults(queue, "get", ({ item: key }) => {
          const count = adds.get(key) ?? 0;
          adds.delete(key);
          if (count < 2) return;
          report({
            call: "get",
            en: `Gave a worker one item for ${count} adds of ${code(key)}.`,
            zh: `${code(key)} 入队 ${count} 次，worker 领到一个任务。`,
          });
        });
      });
    },
  },
  "workqueue/delaying.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof Delaying, { report, now }) {
      watchInstances(file, "DelayingQueue", (queue) => {
        const delays = new Map<unknown, { readonly from: number; readonly until: number }>();
        watchResults(queue, "addAfter", (_, [key, delay]) => {
          const until = now() + delay;
          const isSooner = until < (delays.get(key)?.until ?? Infinity);
          // Retries after a conflict take milliseconds, and a rollout's deadline takes minutes.
          if (!isDefaultKey(key) || !isSooner || delay < 1_000 || delay > 60_000) return;
          delays.set(key, { from: now(), until });
          report({
            call: "addAfter",
            en: `Took the key ${code(key)} with a delay of ${toSeconds(delay)} seconds.`,
            zh: `收下了 key ${code(key)}，要求延迟 ${toSeconds(delay)} 秒。`,
          });
        });
        watchResults(queue, "get", ({ item: key }) => {
          const delay = delays.get(key);
          if (!delay || now() < Math.floor(delay.until)) return;
          delays.delete(key);
          const waited = toSeconds(now() - delay.from);
          report({
            call: "get",
            isYes: true,
            en: `Handed ${code(key)} to a worker, ${waited} seconds after the delayed add.`,
            zh: `延迟入队 ${waited} 秒之后，把 ${code(key)} 交给了 worker。`,
          });
        });
      });
    },
  },
  "leader-lease/leader_elector.ts": {
    objects: [leases],
    attach(file: typeof LeaderElector, { report }) {
      watchInstances(file, "LeaderElector", (elector, [{ lock }]) => {
        if (!lock.identity.startsWith("scheduler")) return;
        const name = code(lock.identity.split("_")[0]);
        watchResults(elector, "tryAcquireOrRenew", (isYes) =>
          report({
            call: "tryAcquireOrRenew",
            subject: name,
            isYes,
            en: isYes ? `${name} holds the Lease.` : `${name} did not take the Lease.`,
            zh: isYes ? `${name} 持有 Lease。` : `${name} 没有取得 Lease。`,
          }),
        );
      });
    },
  },
};
