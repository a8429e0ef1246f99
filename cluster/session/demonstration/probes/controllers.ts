import type * as Reconcile from "@/labs/reconcile-loop/solution/reconcile";
import type * as Expectations from "@/labs/ownership/solution/expectations";
import type * as Server from "@/labs/rolling-update/solution/server";
import type * as Graph from "@/labs/ownership/solution/graph";
import type * as Finalizers from "@/labs/ownership/solution/finalizers";
import type * as Sync from "@/labs/server-side-apply/solution/sync";
import type * as Limits from "@/labs/rolling-update/solution/limits";
import type * as Rolling from "@/labs/rolling-update/solution/rolling";
import type * as Collector from "@/labs/statefulsets/solution/collector";
import type * as Autoscaler from "@/labs/hpa/solution/autoscaler";
import type * as Counting from "@/labs/jobs/solution/counting";
import type * as ScaleUp from "@/labs/cluster-autoscaler/solution/scale_up";
import { at } from "@/cluster/basics/printers/columns";
import { nodeStatusText, podStatusText } from "@/cluster/basics/printers/status";
import { deployments, listNodes, listStored, pods, replicaSets, services } from "../objects";
import { code, codeList, codeName, codeNames, countOf, isInDefault, type Probes } from "../probe";
import { createForwarder, watchCalls, watchInstances, watchResults } from "../watch";

export const controllers: Probes = {
  "reconcile-loop/reconcile.ts": {
    objects: [replicaSets, pods],
    attach(file: typeof Reconcile, { report }) {
      watchCalls(file, "reconcile", ([desired, actual]) => {
        // The student's function may change the list.
        const found = actual.length;
        return (plan) =>
          report({
            call: "reconcile",
            subject: "plan",
            en: `With ${desired} wanted and ${found} found, planned to create ${countOf(plan.create, "pod")} and delete ${plan.delete.length}.`,
            zh: `想要 ${desired} 个 Pod，现有 ${found} 个：计划新建 ${plan.create} 个，删除 ${plan.delete.length} 个。`,
          });
      });
    },
  },
  "ownership/graph.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof Graph, { report }) {
      watchInstances(file, "OwnerGraph", (graph) => {
        watchResults(graph, "dependentsOf", (dependents, [uid]) => {
          const owner = dependents[0]?.metadata?.ownerReferences?.find((one) => one.uid === uid);
          if (!owner || !isInDefault(dependents[0])) return;
          report({
            call: "dependentsOf",
            en: `The ${owner.kind} ${code(owner.name)} owns ${codeNames(dependents)}.`,
            zh: `${owner.kind} ${code(owner.name)} 拥有 ${codeNames(dependents)}。`,
          });
        });
        watchResults(graph, "ownerOf", (owner, [dependent]) => {
          if (owner || !isInDefault(dependent)) return;
          report({
            call: "ownerOf",
            isYes: false,
            en: `Found no owner for ${codeName(dependent)}.`,
            zh: `没有找到 ${codeName(dependent)} 的属主。`,
          });
        });
      });
    },
  },
  "ownership/finalizers.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof Finalizers, { report }) {
      for (const call of ["finishOrphaning", "finishForeground"] as const) {
        watchCalls(file, call, (args) => {
          const owner = codeName(args[0]);
          let hasPatched = false;
          args[2] = createForwarder(args[2]);
          watchResults(args[2], "patch", (_, [object, { finalizers, ownerReferences = [] }]) => {
            hasPatched = true;
            const field = code(finalizers ? "finalizers" : "ownerReferences");
            const values = codeList(finalizers ?? ownerReferences.map(({ name }) => name));
            report({
              call,
              en: `Set the ${field} of ${codeName(object)} to ${values}.`,
              zh: `把 ${codeName(object)} 的 ${field} 改为 ${values}。`,
            });
          });
          return () => {
            if (!hasPatched) {
              report({
                call,
                isYes: false,
                en: `Kept ${owner} waiting.`,
                zh: `让 ${owner} 继续等待。`,
              });
            }
          };
        });
      }
    },
  },
  "ownership/expectations.ts": {
    objects: [replicaSets, pods],
    attach(file: typeof Expectations, { report }) {
      watchInstances(file, "Expectations", (expectations) => {
        watchResults(expectations, "expect", (_, [key, creations, uids]) =>
          report({
            call: "expect",
            en: `${code(key)} expects ${countOf(creations, "creation")} and ${countOf(uids.length, "deletion")}.`,
            zh: `${code(key)} 期望 ${creations} 次创建、${uids.length} 次删除。`,
          }),
        );
        watchResults(expectations, "satisfied", (isYes, [key]) =>
          report({
            call: "satisfied",
            subject: key,
            isYes,
            en: `${code(key)} ${isYes ? "may act on its cache" : "must wait for its cache"}.`,
            zh: `${code(key)} ${isYes ? "可以依据缓存行动" : "必须等缓存跟上"}。`,
          }),
        );
      });
    },
  },
  "server-side-apply/sync.ts": {
    objects: [deployments, services],
    attach(file: typeof Sync, { report }) {
      watchCalls(file, "sync", (args) => {
        args[1] = createForwarder(args[1]);
        watchResults(args[1], "apply", (_, [config, { force }]) =>
          report({
            call: "sync",
            en: `Applied the ${config.kind} ${codeName(config)}${force ? ", with force" : ""}.`,
            zh: `${force ? "强制" : ""}应用了 ${config.kind} ${codeName(config)}。`,
          }),
        );
        watchResults(args[1], "delete", (_, [id]) =>
          report({
            call: "sync",
            en: `Pruned ${code(id)}.`,
            zh: `清理了 ${code(id)}。`,
          }),
        );
      });
    },
  },
  "rolling-update/limits.ts": {
    objects: [deployments, replicaSets],
    attach(file: typeof Limits, { report }) {
      watchResults(file, "limitsOf", ({ surge, unavailable }, [deployment]) => {
        const name = codeName(deployment);
        const replicas = deployment.spec?.replicas;
        report({
          call: "limitsOf",
          subject: name,
          en: `With ${replicas} replicas, ${name} may have ${countOf(surge, "extra pod")} and ${unavailable} unavailable.`,
          zh: `${name} 有 ${replicas} 个副本时，允许多出 ${surge} 个 Pod，不可用 ${unavailable} 个。`,
        });
      });
    },
  },
  "rolling-update/rolling.ts": {
    objects: [replicaSets, pods],
    attach(file: typeof Rolling, { report }) {
      watchResults(file, "reconcileNewReplicaSet", (set) =>
        report({
          call: "reconcileNewReplicaSet",
          subject: codeName(set),
          en: `The new ReplicaSet ${codeName(set)} gets ${countOf(set.spec?.replicas ?? 0, "pod")}.`,
          zh: `新 ReplicaSet ${codeName(set)} 应有 ${set.spec?.replicas} 个 Pod。`,
        }),
      );
      watchResults(file, "reconcileOldReplicaSets", (sets) => {
        for (const set of sets) {
          report({
            call: "reconcileOldReplicaSets",
            subject: codeName(set),
            en: `The old ReplicaSet ${codeName(set)} keeps ${countOf(set.spec?.replicas ?? 0, "pod")}.`,
            zh: `旧 ReplicaSet ${codeName(set)} 保留 ${set.spec?.replicas} 个 Pod。`,
          });
        }
      });
    },
  },
  "rolling-update/server.ts": {
    objects: [pods],
    attach(file: typeof Server, { report }) {
      watchInstances(file, "Server", (server, [host]) => {
        let inFlight = 0;
        watchCalls(server, "onRequest", ([request]) => {
          inFlight++;
          report({ call: "onRequest", en: "Accepted a request.", zh: "接受了一个请求。" });
          watchResults(request, "respond", () => {
            inFlight--;
            report({ call: "onRequest", en: "Sent the response.", zh: "发出了响应。" });
          });
        });
        watchCalls(host, "closeListener", () =>
          report({
            call: "onSigterm",
            en: `Closed the port, with ${countOf(inFlight, "request")} in flight.`,
            zh: `关闭了端口，此时有 ${inFlight} 个在途请求。`,
          }),
        );
        watchCalls(host, "exit", () =>
          report({
            call: "onSigterm",
            isYes: inFlight === 0,
            en: `Exited, with ${countOf(inFlight, "request")} in flight.`,
            zh: `退出了进程，此时有 ${inFlight} 个在途请求。`,
          }),
        );
      });
    },
  },
  "statefulsets/collector.ts": {
    objects: [pods, listNodes()],
    attach(file: typeof Collector, { report }) {
      watchInstances(file, "PodCollector", (collector, [client]) => {
        const deleted = new Set<unknown>();
        watchResults(client, "deletePod", (_, [, name]) => deleted.add(name));
        watchResults(collector, "collect", (_, [all, nodes]) => {
          for (const pod of all.filter(isInDefault)) {
            const node = nodes.get(pod.spec?.nodeName ?? "");
            const nodeStatus = code(node ? nodeStatusText(node) : "NotFound");
            const status = code(podStatusText(pod));
            const isDeleted = deleted.has(pod.metadata?.name);
            report({
              call: "collect",
              subject: codeName(pod),
              en: `${isDeleted ? "Deleted" : "Did not delete"} ${codeName(pod)}, which is ${status} on a ${nodeStatus} node.`,
              zh: `${codeName(pod)} 处于 ${status}，所在节点 ${nodeStatus}：${isDeleted ? "删除" : "不删除"}。`,
            });
          }
          deleted.clear();
        });
      });
    },
  },
  "hpa/autoscaler.ts": {
    objects: [deployments, pods],
    attach(file: typeof Autoscaler, { report }) {
      watchInstances(file, "Autoscaler", (autoscaler) =>
        watchResults(autoscaler, "decide", ({ replicas, reason }, [{ current, proposals }]) =>
          report({
            call: "decide",
            subject: "replicas",
            en: `Chose ${countOf(replicas, "replica")} (${code(reason)}). The count was ${current}, and the metrics proposed ${codeList(proposals)}.`,
            zh: `当前 ${current} 个副本，指标建议 ${codeList(proposals)} 个，决定用 ${replicas} 个（${code(reason)}）。`,
          }),
        ),
      );
    },
  },
  "jobs/counting.ts": {
    objects: [
      listStored(
        "Job",
        "batch/jobs/default",
        at("Succeeded", ".status.succeeded", "0"),
        at("Failed", ".status.failed", "0"),
      ),
      pods,
    ],
    attach(file: typeof Counting, { report }) {
      watchInstances(file, "PodCounter", (counter) =>
        watchCalls(counter, "count", (args) => {
          args[2] = createForwarder(args[2]);
          watchResults(args[2], "updateStatus", (_, [job]) => {
            const { succeeded = 0, failed = 0, uncountedTerminatedPods = {} } = job.status ?? {};
            const uncounted = Object.values(uncountedTerminatedPods).flat().length;
            report({
              call: "count",
              en: `Wrote to ${codeName(job)}: ${succeeded} succeeded, ${failed} failed, ${uncounted} still to count.`,
              zh: `写入 ${codeName(job)}：成功 ${succeeded} 个，失败 ${failed} 个，待计数 ${uncounted} 个。`,
            });
          });
          watchResults(args[2], "removeFinalizer", (_, [pod]) =>
            report({
              call: "count",
              en: `Removed the finalizer of ${codeName(pod)}.`,
              zh: `移除了 ${codeName(pod)} 的 finalizer。`,
            }),
          );
        }),
      );
    },
  },
  "cluster-autoscaler/scale_up.ts": {
    objects: [pods, listNodes(at("Pool", ".metadata.labels.pool"))],
    attach(file: typeof ScaleUp, { report }) {
      watchResults(file, "podsNeedingNodes", (stuck, [, pending]) => {
        if (pending.length === 0) return;
        report({
          call: "podsNeedingNodes",
          subject: "pending",
          en:
            stuck.length > 0
              ? `A new node is needed for ${codeNames(stuck)}.`
              : `No further node is needed for the pending ${codeNames(pending)}.`,
          zh:
            stuck.length > 0
              ? `${codeNames(stuck)} 需要新节点。`
              : `${codeNames(pending)} 仍在等待，但不必再加节点。`,
        });
      });
      watchResults(file, "planScaleUp", (option) => {
        if (!option) return;
        const { nodeCount, group } = option;
        report({
          call: "planScaleUp",
          isYes: true,
          en: `Ordered ${countOf(nodeCount, "node")} from the pool ${code(group.id)}.`,
          zh: `向节点池 ${code(group.id)} 申请了 ${nodeCount} 个节点。`,
        });
      });
    },
  },
};
