/** Twelve weeks of the built-in course, at about seven hours a week. docs/assessment.md describes it. */
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { labItem, labPartItem, lessonItem } from "@/lib/classes/model/item";
import type { Syllabus } from "./syllabus";

/** A lesson, followed by a lab. Most labs have the id of their lesson. */
const study = (lesson: string, lab = lesson): string[] => [lessonItem(lesson), labItem(lab)];

/**
 * A week's hours include its exam, and the missions that ask for a diagnosis are left for the
 * exams. A class can withhold the labs' reference solutions: no mission here needs one, and
 * "Break it" comes at least a week after its lab.
 */
const weeks: readonly { topic: Text; items: readonly string[] }[] = [
  {
    topic: { en: "Control loops", zh: "控制循环" },
    items: [
      "lesson:kubectl-basics",
      "mission:deploy",
      "lesson:typescript",
      ...study("why-kubernetes", "reconcile-loop"),
      "mission:pod-vanishes",
      "lesson:kubectl-apply",
      ...study("rolling-update"),
      "mission:bad-release",
    ],
  },
  {
    topic: { en: "etcd and the API server", zh: "etcd 与 API Server" },
    items: [...study("etcd", "mvcc-store"), "lesson:apiserver-chain"],
  },
  {
    topic: { en: "Access control and admission", zh: "访问控制与准入" },
    items: [
      "break-it:rolling-update",
      ...study("access-control", "rbac"),
      "mission:audit-finding",
      "lesson:admission",
      labPartItem("admission-chain", ["chain", "matching", "policy"]),
      "mission:nothing-can-be-deployed",
      "lesson:client-objects",
      "mission:release-conflicts",
    ],
  },
  {
    topic: { en: "Informers and work queues", zh: "Informer 与工作队列" },
    items: [
      "break-it:rbac",
      ...study("workqueue"),
      "lesson:informer",
      labPartItem("informer", ["reflector", "failures", "queue", "store", "process-deltas"]),
      "lesson:resync",
    ],
  },
  {
    topic: { en: "Ownership, Jobs and operators", zh: "属主关系、Job 与 Operator" },
    items: [
      ...study("ownership"),
      "lesson:jobs",
      ...study("crd-operator", "operator"),
      "mission:namespace-terminating",
    ],
  },
  {
    topic: { en: "Scheduling and container runtimes", zh: "调度与容器运行时" },
    items: [
      "lesson:scheduler",
      labPartItem("scheduler", [
        "filter",
        "taint-count",
        "normalize",
        "fit",
        "total",
        "select",
        "message",
      ]),
      "mission:zone-without-replica",
      "lesson:gpus",
      ...study("dockershim", "runtime-adapter"),
      "lesson:cri",
    ],
  },
  {
    topic: { en: "The kubelet, and the midterm exam", zh: "kubelet，期中考试" },
    items: [...study("kubelet"), "mission:pod-keeps-being-replaced"],
  },
  {
    topic: { en: "Networking", zh: "网络" },
    items: [
      "break-it:workqueue",
      ...study("cni"),
      "mission:requests-time-out",
      ...study("service", "kube-proxy"),
    ],
  },
  {
    topic: { en: "Consensus", zh: "共识" },
    items: [
      ...study("raft-election"),
      "mission:kubectl-times-out",
      ...study("raft-log"),
      "mission:etcd-maintenance",
      "lesson:high-availability",
      "mission:scale-up-stalls",
    ],
  },
  {
    topic: { en: "Node failures and stateful work", zh: "节点故障与有状态负载" },
    items: [
      "mission:etcd-partition",
      ...study("node-health"),
      "mission:node-drops-out",
      "lesson:csi",
      "mission:database-stays-down",
      ...study("statefulsets"),
      "mission:duplicate-entry-numbers",
      "lesson:config-ports",
      "lesson:gateway-api",
    ],
  },
  {
    topic: { en: "Sharing a cluster", zh: "共用一个集群" },
    items: [
      "break-it:raft-election",
      ...study("autoscaling", "hpa"),
      "lesson:server-side-apply",
      "mission:setting-never-goes",
      "lesson:dns",
      ...study("network-policy"),
      "mission:orders-stop-after-change",
    ],
  },
  {
    topic: { en: "Outages, and the final exam", zh: "线上故障，期末考试" },
    items: [
      ...study("pod-diagnosis", "pod-doctor"),
      "mission:restarts-like-clockwork",
      "lesson:flow-control",
      "mission:locked-out",
      "mission:everything-fails-at-once",
      "lesson:capstone",
      "mission:on-call",
    ],
  },
];

export function sampleSyllabus(locale: Locale): Syllabus {
  return weeks.map(({ topic, items }) => ({
    topic: topic[locale],
    work: items.map((item) => ({ item })),
  }));
}
