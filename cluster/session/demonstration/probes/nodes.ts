import type { Container, Pod } from "@reconcile/api";
import type * as Kubelet from "@/labs/kubelet/solution/kubelet";
import type * as Restarts from "@/labs/kubelet/solution/restarts";
import type * as SyncPod from "@/labs/kubelet/solution/sync_pod";
import type * as Eviction from "@/labs/node-health/solution/eviction";
import type * as Runtime from "@/labs/cri/solution/runtime";
import type { Text } from "@/lib/contract/text";
import { at } from "@/cluster/basics/printers/columns";
import { nodeStatusText } from "@/cluster/basics/printers/status";
import { listPods, pods, podStatus, taintedNodes } from "../objects";
import { code, codeList, codeName, toSeconds, type Probes } from "../probe";
import { createForwarder, watchCalls, watchInstances, watchResults } from "../watch";

const restartedPods = listPods(
  podStatus,
  at("Restarts", ".status.containerStatuses[*].restartCount", "0"),
);

/** `kubectl run` gives a container the name of its pod, which is then said only once. */
function nameContainer({ name }: Container, pod: Pod): Text {
  if (name === pod.metadata?.name) return { en: code(name), zh: code(name) };
  return { en: `${code(name)} in ${codeName(pod)}`, zh: `${codeName(pod)} 里 ${code(name)}` };
}

export const nodes: Probes = {
  "runtime-adapter": { objects: [pods] },
  "kubelet/restarts.ts": {
    objects: [restartedPods],
    attach(file: typeof Restarts, { report }) {
      watchResults(file, "restartsAfter", (isYes, [exitCode, container, pod]) => {
        const { en, zh } = nameContainer(container, pod);
        report({
          call: "restartsAfter",
          subject: en,
          isYes,
          en: `${en} exited with code ${exitCode}, and ${isYes ? "will" : "will not"} restart.`,
          zh: `${zh} 的退出码是 ${exitCode}，${isYes ? "需要" : "不再"}重启。`,
        });
      });
      watchInstances(file, "CrashLoopBackOff", (backOff) =>
        watchResults(backOff, "delay", (delay, [key]) => {
          if (delay === 0) return;
          // The student chooses the form of the key, so no name can be read from it.
          report({
            call: "delay",
            subject: key,
            en: `The restart has to wait ${toSeconds(delay)} seconds.`,
            zh: `这次重启需要等待 ${toSeconds(delay)} 秒。`,
          });
        }),
      );
    },
  },
  "kubelet/sync_pod.ts": {
    objects: [restartedPods],
    attach(file: typeof SyncPod, { report }) {
      watchCalls(file, "syncPod", (args) => {
        const name = codeName(args[0]);
        const runtime = createForwarder(args[3].runtime);
        args[3] = { ...args[3], runtime };
        watchCalls(runtime, "runPodSandbox", () =>
          report({
            call: "syncPod",
            isRoutine: true,
            tag: "sandbox",
            en: `Asked the runtime for a sandbox for ${name}.`,
            zh: `请运行时为 ${name} 创建沙箱。`,
          }),
        );
        watchResults(runtime, "startContainer", () =>
          report({
            call: "syncPod",
            subject: name,
            isYes: true,
            en: `Started a container of ${name}.`,
            zh: `启动了 ${name} 的容器。`,
          }),
        );
        return (errors) => {
          for (const { reason } of errors.values()) {
            report({
              call: "syncPod",
              subject: name,
              isYes: false,
              en: `Did not start a container of ${name}: ${code(reason)}.`,
              zh: `暂不启动 ${name} 的容器：${code(reason)}。`,
            });
          }
        };
      });
    },
  },
  "kubelet/kubelet.ts": {
    objects: [restartedPods],
    attach(file: typeof Kubelet, { report }) {
      watchInstances(file, "Kubelet", (kubelet, [{ node }]) => {
        const names = new Map<string | undefined, string>();
        let isUpdating = false;
        watchCalls(kubelet, "update", ([, listed]) => {
          for (const pod of listed) names.set(pod.metadata?.uid, codeName(pod));
          isUpdating = true;
          return () => (isUpdating = false);
        });
        watchCalls(kubelet, "wake", ([uid]) => {
          const name = names.get(uid);
          if (name === undefined) return;
          const text = isUpdating
            ? {
                en: `A new list changed ${name}, so the loop woke it.`,
                zh: `新的列表里 ${name} 有变化，于是唤醒了它。`,
              }
            : {
                en: `Woke ${name} without a new list.`,
                zh: `没有收到新的列表，循环自己唤醒了 ${name}。`,
              };
          report({ call: isUpdating ? "update" : "wake", subject: name, ...text });
        });
        watchResults(node.images, "ensureImageExists", (_, [pod]) =>
          report({
            call: "#act",
            isYes: true,
            en: `A sync is starting a container of ${codeName(pod)}.`,
            zh: `这次同步开始启动 ${codeName(pod)} 的容器。`,
          }),
        );
      });
    },
  },
  "node-health/eviction.ts": {
    objects: [taintedNodes],
    attach(file: typeof Eviction, { report }) {
      watchInstances(file, "EvictionPlanner", (planner) =>
        watchResults(planner, "plan", (tainted, [all]) => {
          const ready = all.filter((node) => nodeStatusText(node).startsWith("Ready")).length;
          report({
            call: "plan",
            subject: "plan",
            en: `With ${ready} of ${all.length} nodes ready, chose ${tainted.size > 0 ? codeList(tainted) : "no node"} for eviction.`,
            zh: `${all.length} 个节点中有 ${ready} 个就绪，${tainted.size > 0 ? `决定驱逐 ${codeList(tainted)} 上的 Pod` : "不驱逐任何节点上的 Pod"}。`,
          });
        }),
      );
    },
  },
  "cri/runtime.ts": {
    objects: [listPods(podStatus, at("Image", ".spec.containers[*].image"))],
    attach(file: typeof Runtime, { report }) {
      watchInstances(file, "ContainerRuntime", (runtime, [{ handlers }]) => {
        const images = new Map<string, string>();
        watchResults(runtime, "createContainer", (id, [, { image }]) =>
          images.set(id, code(image.image)),
        );
        watchResults(runtime, "runPodSandbox", (_, [{ metadata }]) =>
          report({
            call: "runPodSandbox",
            en: `Set up a sandbox for ${code(metadata.name)}.`,
            zh: `为 ${code(metadata.name)} 建好了沙箱。`,
          }),
        );
        watchResults(runtime, "stopPodSandbox", () =>
          report({
            call: "stopPodSandbox",
            isRoutine: true,
            en: "Stopped the sandbox.",
            zh: "停止了沙箱。",
          }),
        );
        for (const oci of new Set(Object.values(handlers))) {
          watchResults(oci, "start", (_, [id]) => {
            if (!images.has(id)) return;
            report({
              call: "startContainer",
              en: `Started a container of ${images.get(id)}.`,
              zh: `启动了 ${images.get(id)} 的容器。`,
            });
          });
          watchResults(oci, "kill", (_, [id, signal]) => {
            if (!images.has(id)) return;
            report({
              call: "stopContainer",
              en: `Sent ${code(signal)} to the container of ${images.get(id)}.`,
              zh: `向 ${images.get(id)} 的容器发送了 ${code(signal)}。`,
            });
          });
        }
      });
    },
  },
};
