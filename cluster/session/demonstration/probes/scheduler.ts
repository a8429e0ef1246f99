import { ActionType, type ClusterEvent } from "@reconcile/api";
import type * as FailureHandler from "@/labs/scheduling-queue/solution/failure_handler";
import type * as QueueingHints from "@/labs/scheduling-queue/solution/queueing_hints";
import type * as SchedulerCache from "@/labs/scheduling-queue/solution/scheduler_cache";
import type * as Cycle from "@/labs/scheduling-framework/solution/cycle";
import type * as Gangs from "@/labs/gpus/solution/gangs";
import type * as SelectVictims from "@/labs/preemption/solution/select_victims";
import { pods } from "../objects";
import { code, codeList, codeName, codeNames, nameWorkload, type Probes } from "../probe";
import { onceForEach, watchCalls, watchInstances, watchResults } from "../watch";

function nameEvent({ resource, actionType }: ClusterEvent): string {
  const action = Object.entries(ActionType).find(([, bits]) => bits === actionType);
  return code(action ? `${resource}/${action[0]}` : resource);
}

export const scheduler: Probes = {
  "scheduling-queue/queueing_hints.ts": {
    objects: [pods],
    attach(file: typeof QueueingHints, { report }) {
      watchResults(file, "isPodWorthRequeuing", (strategy, [info, { event }]) => {
        const isYes = strategy !== "QueueSkip";
        const name = codeName(info.podInfo.pod);
        const plugins = codeList([...info.unschedulablePlugins, ...info.pendingPlugins]);
        report({
          call: "isPodWorthRequeuing",
          isYes,
          en: `The event ${nameEvent(event)} ${isYes ? "wakes" : "doesn't wake"} ${name}, which was rejected by ${plugins}.`,
          zh: `${name} 被 ${plugins} 拒绝过，事件 ${nameEvent(event)} ${isYes ? "唤醒了它" : "没有唤醒它"}。`,
        });
      });
    },
  },
  "scheduling-queue/failure_handler.ts": {
    objects: [pods],
    attach(file: typeof FailureHandler, { report }) {
      const watchForgetting = onceForEach((cache: FailureHandler.FailureContext["cache"]) => {
        const forgotten = new Set<string | undefined>();
        watchResults(cache, "forgetPod", (_, [pod]) => forgotten.add(pod.metadata?.uid));
        return forgotten;
      });
      watchCalls(file, "handleBindingCycleFailure", ([{ cache }, , assumed]) => {
        const forgotten = watchForgetting(cache);
        forgotten.clear();
        return () => {
          const isYes = forgotten.has(assumed.metadata?.uid);
          const name = codeName(assumed);
          const node = code(assumed.spec?.nodeName);
          report({
            call: "handleBindingCycleFailure",
            isYes,
            en: `${isYes ? "Freed" : "Kept"} the room of ${name} on ${node} after its binding failed.`,
            zh: `${name} 绑定失败后，${isYes ? "释放" : "保留"}了它在 ${node} 上的位置。`,
          });
        };
      });
    },
  },
  "scheduling-queue/scheduler_cache.ts": {
    objects: [pods],
    attach(file: typeof SchedulerCache, { report }) {
      watchInstances(file, "Cache", (cache, [table]) => {
        let countedOn: string | undefined;
        watchResults(table, "addPod", (_, [, node]) => (countedOn = node));
        watchCalls(cache, "assumePod", ([pod]) => {
          countedOn = undefined;
          return () =>
            report({
              call: "assumePod",
              isYes: countedOn !== undefined,
              en: `Counted ${codeName(pod)} against ${countedOn ? code(countedOn) : "no node"} before its binding was confirmed.`,
              zh: countedOn
                ? `不等绑定确认，就把 ${codeName(pod)} 计入了 ${code(countedOn)} 的用量。`
                : `绑定确认之前，没有把 ${codeName(pod)} 计入任何节点。`,
            });
        });
      });
    },
  },
  "scheduling-framework/cycle.ts": {
    objects: [pods],
    attach(file: typeof Cycle, { report }) {
      const watched = new WeakSet<object>();
      watchCalls(file, "schedulingCycle", ([{ framework }]) => {
        if (watched.has(framework)) return;
        watched.add(framework);
        watchResults(framework, "runPostFilterPlugins", ({ nominatingInfo }, [, pod]) => {
          const node = nominatingInfo?.nominatedNodeName;
          if (!node) return;
          report({
            call: "schedulingCycle",
            en: `Ran PostFilter for ${codeName(pod)}, which nominated ${code(node)}.`,
            zh: `为 ${codeName(pod)} 调用了 PostFilter，它提名了 ${code(node)}。`,
          });
        });
      });
      watchResults(file, "schedulingCycle", (placed, [, { podInfo }]) => {
        const name = codeName(podInfo.pod);
        report({
          call: "schedulingCycle",
          subject: name,
          isYes: Boolean(placed),
          en: placed ? `Placed ${name} on ${code(placed.nodeName)}.` : `Left ${name} waiting.`,
          zh: placed ? `把 ${name} 放到了 ${code(placed.nodeName)}。` : `让 ${name} 继续等待。`,
        });
      });
    },
  },
  "gpus/gangs.ts": {
    objects: [pods],
    attach(file: typeof Gangs, { report }) {
      watchResults(file, "placeGang", (placed, [{ key, minCount }]) => {
        const isYes = placed.length > 0;
        report({
          call: "placeGang",
          subject: key,
          isYes,
          en: `Placed ${isYes ? codeNames(placed) : "no pod"} of the gang ${code(key)}, which needs ${minCount}.`,
          zh: `gang ${code(key)} 至少需要 ${minCount} 个 Pod，${isYes ? `放置了 ${codeNames(placed)}` : "一个也没有放置"}。`,
        });
      });
    },
  },
  "preemption/select_victims.ts": {
    objects: [pods],
    attach(file: typeof SelectVictims, { report }) {
      watchResults(file, "selectVictimsOnNode", (selected, [, , pod, { node }]) => {
        const victims = "victims" in selected ? codeNames(selected.victims.pods) : undefined;
        const name = nameWorkload(pod);
        report({
          call: "selectVictimsOnNode",
          subject: `${name} ${codeName(node)}`,
          isYes: victims !== undefined,
          en: victims
            ? `On ${codeName(node)}, deleting ${victims} would make room for ${name}.`
            : `On ${codeName(node)}, found no victim for ${name}.`,
          zh: victims
            ? `在 ${codeName(node)} 上删除 ${victims}，就能放下 ${name}。`
            : `在 ${codeName(node)} 上，没有可供 ${name} 抢占的 Pod。`,
        });
      });
    },
  },
};
