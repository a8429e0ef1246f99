/** The probes of the track's files that have no demonstration. */
import type { Pod } from "@reconcile/api";
import type * as Bundle from "@/labs/cri/solution/bundle";
import type * as Layers from "@/labs/cri/solution/layers";
import type * as VolumeManager from "@/labs/csi/solution/volume_manager";
import type * as Addresses from "@/labs/kube-proxy/solution/addresses";
import type { Rule } from "@/labs/kube-proxy/solution/netfilter";
import type * as Policies from "@/labs/kube-proxy/solution/policies";
import { endpointKey, type ServicePortInfo } from "@/labs/kube-proxy/solution/service_info";
import type * as Actions from "@/labs/kubelet/solution/actions";
import type * as Pleg from "@/labs/kubelet/solution/pleg";
import type { Text } from "@/lib/contract/text";
import {
  code,
  codeList,
  codeName,
  countOf,
  shortenId,
  type Probes,
} from "@/cluster/session/demonstration/probe";
import {
  createForwarder,
  watchCalls,
  watchInstances,
  watchResults,
} from "@/cluster/session/demonstration/watch";

function describeActions(pod: Pod, actions: Actions.PodActions): Text[] {
  const name = codeName(pod);
  const toStop = actions.containersToKill.map(({ id }) => shortenId(id));
  const toStart = actions.containersToStart.map((index) => pod.spec?.containers?.[index]?.name);
  const texts: Text[] = [];
  if (actions.killPod) texts.push({ en: `Decided to stop ${name}.`, zh: `决定停止 ${name}。` });
  if (toStop.length > 0) {
    texts.push({
      en: `Decided to stop the container ${codeList(toStop)}.`,
      zh: `决定停止容器 ${codeList(toStop)}。`,
    });
  }
  if (toStart.length > 0) {
    texts.push({
      en: `Decided to start ${codeList(toStart)} in the existing sandbox.`,
      zh: `决定在现有的沙箱里启动 ${codeList(toStart)}。`,
    });
  }
  if (texts.length > 0) return texts;
  return [
    {
      en: `Decided to leave the containers of ${name} as they are.`,
      zh: `决定不改动 ${name} 的容器。`,
    },
  ];
}

const ownNetwork = {
  en: "A container must join its sandbox's network namespace, or it doesn't have the pod's IP address.",
  zh: "容器必须加入沙箱的网络命名空间，否则它就没有 Pod 的 IP 地址。",
};

/** Every cluster has the Service `kubernetes`, which leads to no pod. */
const isApiServer = ({ name }: ServicePortInfo): boolean => name.startsWith("default/kubernetes:");

/** Lists where the rules send packets, such as `10.128.1.2:80` or `reject`. */
function listTargets(rules: readonly Rule[]): string {
  const targets = rules.flatMap(({ verdict, to = [] }) =>
    verdict === "forward" ? to.map(endpointKey) : verdict,
  );
  return codeList(new Set(targets));
}

export const nodeProbes: Probes = {
  "kubelet/actions.ts": {
    objects: [],
    attach(file: typeof Actions, { report }) {
      watchResults(file, "computePodActions", (actions, [pod]) => {
        // The starter gives the actions for a new sandbox.
        if (actions.createSandbox) return;
        for (const text of describeActions(pod, actions))
          report({ call: "computePodActions", ...text });
      });
    },
  },
  "kubelet/pleg.ts": {
    objects: [],
    attach(file: typeof Pleg, { report }) {
      watchInstances(file, "Pleg", (pleg) =>
        watchResults(pleg, "relist", (events) => {
          for (const { type, id } of events) {
            report({
              call: "relist",
              tag: id,
              en: `Reported ${code(type)} for ${code(shortenId(id))}.`,
              zh: `为 ${code(shortenId(id))} 报告了 ${code(type)}。`,
            });
          }
        }),
      );
    },
  },
  "cri/layers.ts": {
    objects: [],
    attach(file: typeof Layers, { report }) {
      // Only `unpack` is called from outside the file. It passes each layer to `applyLayer`.
      watchResults(file, "unpack", (tree, [layers]) => {
        const files = [...tree.values()].filter(({ type }) => type === "file").length;
        report({
          call: "applyLayer",
          en: `Stacked ${countOf(layers.length, "layer")} into a file system with ${countOf(files, "file")}.`,
          zh: `把 ${layers.length} 个镜像层叠成了文件系统，共 ${files} 个文件。`,
        });
      });
    },
  },
  "cri/bundle.ts": {
    objects: [],
    attach(file: typeof Bundle, { report }) {
      watchResults(file, "bundleOf", ({ config: { linux } }, [, , netns]) => {
        const joined = linux.namespaces.find(({ type }) => type === "network")?.path ?? "";
        report({
          call: "bundleOf",
          violation: joined === netns ? undefined : ownNetwork,
          en: `Built a bundle ${joined === netns ? "inside" : "outside"} the sandbox's network namespace.`,
          zh: `生成了 bundle，它${joined === netns ? "会" : "不会"}加入沙箱的网络命名空间。`,
        });
      });
    },
  },
  "kube-proxy/policies.ts": {
    objects: [],
    attach(file: typeof Policies, { report }) {
      watchResults(file, "internalRules", (rules, [port]) => {
        if (isApiServer(port)) return;
        report({
          call: "internalRules",
          isYes: rules.some(({ verdict }) => verdict === "forward"),
          en: `Chose ${listTargets(rules)} for packets to the cluster IP.`,
          zh: `为发往 cluster IP 的数据包选定了 ${listTargets(rules)}。`,
        });
      });
    },
  },
  "kube-proxy/addresses.ts": {
    objects: [],
    attach(file: typeof Addresses, { report }) {
      watchResults(file, "rulesByAddress", (rules, [port]) => {
        if (isApiServer(port)) return;
        report({
          call: "rulesByAddress",
          en: `Listed the Service's addresses: ${codeList(rules.keys())}.`,
          zh: `列出了 Service 的地址：${codeList(rules.keys())}。`,
        });
      });
    },
  },
  "csi/volume_manager.ts": {
    objects: [],
    attach(file: typeof VolumeManager, { report }) {
      watchCalls(file, "reconcileVolume", (args) => {
        args[1] = createForwarder(args[1]);
        watchResults(args[1], "write", (_, [, { length }]) =>
          report({
            call: "reconcileVolume",
            en: `Recorded ${countOf(length, "pod")} that may have the volume.`,
            zh: `记下了可能在用这个卷的 Pod：${length} 个。`,
          }),
        );
      });
    },
  },
};
