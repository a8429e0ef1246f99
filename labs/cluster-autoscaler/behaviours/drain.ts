import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { replica } from "../fixtures";
import { annotations } from "../starter/config";
import {
  budget,
  expectOutcome,
  mounting,
  outcomes,
  safeToEvict,
  scratch,
  system,
} from "./drain-scene";
import { now } from "./scene";
import type { Builder } from "./student";

export function drainTests(lab: Builder): void {
  lab.test(
    "drain.sorts",
    {
      en: "Ordinary pods move, but DaemonSet and mirror pods don't",
      zh: "普通 Pod 要迁走，DaemonSet Pod 和镜像 Pod 不用",
    },
    (t) => {
      const pods = [
        replica("web"),
        replica("daemon", 1, { owner: "DaemonSet", metadata: safeToEvict("true") }),
        replica("mirror", 1, { metadata: { annotations: { "kubernetes.io/config.mirror": "1" } } }),
        replica("stuck", 1, { metadata: { deletionTimestamp: timestamp(0) } }),
      ];
      t.expect(outcomes(t.student, pods), {
        en: "An ordinary pod should be in the move list, and a DaemonSet pod in the daemonSet list. A mirror pod and a pod stuck terminating should be in no list",
        zh: "普通 Pod 应归入 move，DaemonSet Pod 应归入 daemonSet；镜像 Pod 和卡在终止中的 Pod 不应进任何列表",
      }).toEqual({ web: "move", daemon: "daemonSet" });
      const mirror = { annotations: { "kubernetes.io/config.mirror": "1" } };
      const deletedAt = (time: number) => ({ deletionTimestamp: timestamp(time) });
      const more = [
        replica("mirror", 1, { owner: "Node", metadata: mirror }),
        replica("stuck-daemon", 1, { owner: "DaemonSet", metadata: deletedAt(0) }),
        {
          ...replica("failed-daemon", 1, { owner: "DaemonSet" }),
          status: { phase: "Failed" as const },
        },
        replica("leaving", 1, { metadata: deletedAt(now) }),
      ];
      t.expect(outcomes(t.student, more), {
        en: "A mirror pod and a DaemonSet pod stuck terminating should be in no list. A failed DaemonSet pod should be in the daemonSet list, and an ordinary pod that was just deleted should be in the move list",
        zh: "镜像 Pod 和卡在终止中的 DaemonSet Pod 不应进任何列表；已失败的 DaemonSet Pod 应归入 daemonSet，刚被删除的普通 Pod 应归入 move",
      }).toEqual({ "failed-daemon": "daemonSet", leaving: "move" });
    },
  );

  lab.test(
    "drain.unreplicated",
    {
      en: "A running pod without a controller blocks the node's removal",
      zh: "没有控制器、仍在运行的 Pod 会阻止缩容",
    },
    (t) => {
      const pods: Pod[] = [
        { ...replica("failed", 1, { owner: "" }), status: { phase: "Failed" } },
        replica("debug", 1, { owner: "" }),
        replica("web"),
      ];
      t.expect(outcomes(t.student, pods), {
        en: "Two pods have no owner. The failed one should be in the move list. The running one should block the removal, so the pod after it isn't checked",
        zh: "两个 Pod 没有属主。已失败的应归入 move；运行中的应阻止缩容，后面的 Pod 不再检查",
      }).toEqual({ failed: "move", debug: "NotReplicated" });
      expectOutcome(
        t,
        { en: "A pod owned by a custom resource", zh: "属主是自定义资源的 Pod" },
        { owner: "Database" },
        "NotReplicated",
      );
    },
  );

  lab.test(
    "drain.controllers",
    {
      en: "A pod moves if its controller is one of the replicated kinds",
      zh: "控制器属于 replicatedKinds 的 Pod 可以迁走",
    },
    (t) => {
      for (const owner of ["ReplicationController", "StatefulSet", "Job"]) {
        expectOutcome(
          t,
          { en: `A pod controlled by a ${owner}`, zh: `由 ${owner} 控制的 Pod` },
          { owner },
          "move",
        );
      }
      const reference = (kind: string, controller: boolean) => ({
        apiVersion: "v1",
        kind,
        name: "app",
        uid: kind,
        controller,
      });
      expectOutcome(
        t,
        {
          en: "A pod whose only owner is a ReplicaSet that isn't its controller",
          zh: "唯一的属主是 ReplicaSet、但不受它控制的 Pod",
        },
        { metadata: { ownerReferences: [reference("ReplicaSet", false)] } },
        "NotReplicated",
      );
      expectOutcome(
        t,
        {
          en: "A pod with two owners, the second of which is its controlling ReplicaSet",
          zh: "有两个属主、受其中第二个（ReplicaSet）控制的 Pod",
        },
        {
          metadata: {
            ownerReferences: [reference("ConfigMap", false), reference("ReplicaSet", true)],
          },
        },
        "move",
      );
    },
  );

  lab.test(
    "drain.annotation",
    { en: "safe-to-evict has three values", zh: "safe-to-evict 有三种取值" },
    (t) => {
      for (const [value, owner, expected] of [
        ["true", "", "move"],
        ["on-completion", "", "onCompletion"],
        ["false", "Job", "NotSafeToEvictAnnotation"],
        ["false", "", "NotReplicated"],
      ] as const) {
        expectOutcome(
          t,
          {
            en: `A pod with safe-to-evict=${value} (owner: ${owner || "none"})`,
            zh: `safe-to-evict=${value} 的 Pod（属主：${owner || "无"}）`,
          },
          { owner, metadata: safeToEvict(value) },
          expected,
        );
      }
    },
  );

  lab.test(
    "drain.stops",
    {
      en: "The plan names the first blocking pod, and includes the pods listed before it",
      zh: "计划里记录第一个阻止缩容的 Pod，并保留此前的各个列表",
    },
    (t) => {
      const pods = [
        replica("daemon", 1, { owner: "DaemonSet" }),
        replica("batch", 1, { metadata: safeToEvict("on-completion") }),
        replica("web"),
        replica("first", 1, { owner: "" }),
        replica("second", 1, { owner: "" }),
      ];
      t.expect(outcomes(t.student, pods), {
        en: "A DaemonSet pod, an on-completion pod and an ordinary pod are followed by two pods without an owner. The plan should list the first three, and stop at the fourth",
        zh: "依次是 DaemonSet Pod、on-completion 的 Pod、普通 Pod 和两个没有属主的 Pod。计划应包含前三个，并在第四个停止",
      }).toEqual({
        daemon: "daemonSet",
        batch: "onCompletion",
        web: "move",
        first: "NotReplicated",
      });
    },
  );

  lab.test(
    "drain.system",
    {
      en: "A kube-system pod without a budget blocks removal for its first hour",
      zh: "没有 PDB 的系统 Pod 在第一个小时内阻止缩容",
    },
    (t) => {
      expectOutcome(
        t,
        { en: "A kube-system pod that is 59 minutes old", zh: "创建了 59 分钟的 kube-system Pod" },
        { metadata: system(59) },
        "UnmovableKubeSystemPod",
      );
      expectOutcome(
        t,
        {
          en: "A kube-system pod that is 61 minutes old and has an emptyDir",
          zh: "创建了 61 分钟、带 emptyDir 的 kube-system Pod",
        },
        { metadata: system(61), ...mounting(scratch("tmp")) },
        "move",
      );
      expectOutcome(
        t,
        {
          en: "A new kube-system pod whose budget allows a disruption",
          zh: "刚创建、PDB 允许中断的 kube-system Pod",
        },
        { metadata: system(1) },
        "move",
        budget("kube-system", 1),
      );
      expectOutcome(
        t,
        {
          en: "A kube-system pod that is exactly one hour old",
          zh: "恰好创建了一小时的 kube-system Pod",
        },
        { metadata: system(60) },
        "UnmovableKubeSystemPod",
      );
      expectOutcome(
        t,
        { en: "A new pod in kube-public", zh: "kube-public 里刚创建的 Pod" },
        { metadata: { ...system(1), namespace: "kube-public" } },
        "move",
      );
    },
  );

  lab.test(
    "drain.storage",
    { en: "Local storage blocks the node's removal", zh: "节点磁盘上的数据会阻止缩容" },
    (t) => {
      expectOutcome(
        t,
        { en: "A pod with an emptyDir", zh: "带 emptyDir 的 Pod" },
        mounting(scratch("tmp")),
        "LocalStorageRequested",
      );
      expectOutcome(
        t,
        { en: "A pod with a hostPath", zh: "带 hostPath 的 Pod" },
        mounting({ name: "logs", hostPath: { path: "/var/log" } }),
        "LocalStorageRequested",
      );
      expectOutcome(
        t,
        {
          en: "A pod with an in-memory emptyDir and a ConfigMap",
          zh: "带内存 emptyDir 和 ConfigMap 的 Pod",
        },
        mounting(
          { name: "shm", emptyDir: { medium: "Memory" } },
          { name: "config", configMap: { name: "app" } },
        ),
        "move",
      );
      expectOutcome(
        t,
        {
          en: 'A pod with an in-memory emptyDir, and a second emptyDir whose medium is ""',
          zh: "带两个 emptyDir（一个在内存里，一个 medium 为空字符串）的 Pod",
        },
        mounting(
          { name: "shm", emptyDir: { medium: "Memory" } },
          { name: "tmp", emptyDir: { medium: "" } },
        ),
        "LocalStorageRequested",
      );
      expectOutcome(
        t,
        {
          en: "A pod with an emptyDir whose medium is HugePages",
          zh: "emptyDir 的 medium 为 HugePages 的 Pod",
        },
        mounting({ name: "pages", emptyDir: { medium: "HugePages" } }),
        "LocalStorageRequested",
      );
    },
  );

  lab.test(
    "drain.disposable",
    { en: "Volumes can be declared disposable by name", zh: "可以按名字声明哪些卷允许丢弃" },
    (t) => {
      for (const [names, expected] of [
        ["tmp,tmp2", "move"],
        ["tmp2", "LocalStorageRequested"],
        ["tmp", "LocalStorageRequested"],
      ] as const) {
        expectOutcome(
          t,
          {
            en: `A pod with the emptyDirs tmp and tmp2, and safe-to-evict-local-volumes=${names}`,
            zh: `带 tmp 和 tmp2 两个 emptyDir、safe-to-evict-local-volumes=${names} 的 Pod`,
          },
          {
            ...mounting(scratch("tmp"), scratch("tmp2")),
            metadata: { annotations: { [annotations.safeToEvictLocalVolumes]: names } },
          },
          expected,
        );
      }
      expectOutcome(
        t,
        {
          en: "A pod with a hostPath named logs, and safe-to-evict-local-volumes=logs",
          zh: "带名为 logs 的 hostPath、safe-to-evict-local-volumes=logs 的 Pod",
        },
        {
          ...mounting({ name: "logs", hostPath: { path: "/var/log" } }),
          metadata: { annotations: { [annotations.safeToEvictLocalVolumes]: "logs" } },
        },
        "move",
      );
    },
  );

  lab.test(
    "drain.budget",
    {
      en: "An exhausted disruption budget blocks the node's removal",
      zh: "PDB 的额度用完后会阻止缩容",
    },
    (t) => {
      expectOutcome(
        t,
        { en: "A pod whose budget allows no disruptions", zh: "PDB 不允许中断的 Pod" },
        {},
        "NotEnoughPdb",
        budget("default", 0),
      );
      expectOutcome(
        t,
        {
          en: "A pod whose budget allows one disruption, while an unrelated budget allows none",
          zh: "PDB 允许中断的 Pod，另有一个不允许中断的 PDB 与它无关",
        },
        {},
        "move",
        budget("default", 1),
        budget("other", 0),
      );
      expectOutcome(
        t,
        {
          en: "A pod covered by three budgets, of which only the second allows no disruptions",
          zh: "被三个 PDB 覆盖（只有第二个不允许中断）的 Pod",
        },
        {},
        "NotEnoughPdb",
        budget("default", 1),
        budget("default", 0),
        budget("default", 1),
      );
      t.expect(outcomes(t.student, [replica("web-1"), replica("web-2")], [budget("default", 1)]), {
        en: "Two pods share a budget that allows one disruption. Moving a pod doesn't use up the budget, so both should move",
        zh: "两个 Pod 属于同一个 PDB，它允许中断一个 Pod。迁走 Pod 不消耗额度，所以两个都应归入 move",
      }).toEqual({ "web-1": "move", "web-2": "move" });
      expectOutcome(
        t,
        {
          en: "A new kube-system pod that no budget covers",
          zh: "刚创建、没有被任何 PDB 覆盖的 kube-system Pod",
        },
        { metadata: system(1) },
        "UnmovableKubeSystemPod",
        { ...budget("kube-system", 1), spec: { selector: { matchLabels: { app: "dns" } } } },
      );
    },
  );
}
