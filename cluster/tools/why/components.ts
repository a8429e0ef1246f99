/** The names of the components and people that write objects, and where the course explains them. */
import type { Text } from "@/lib/contract/text";
import { homeOf } from "@/cluster/live/swappable-parts";
import type { Step } from "./explanation";
import type { Actor, Request } from "@/cluster/live/causes/facts";
import { say } from "./words";

/** The part of the course that explains each topic, as `lesson#section`. */
export const lessons = {
  declare: "why-kubernetes#states",
  controller: "why-kubernetes#controller",
  replicaSets: "rolling-update#replica-sets",
  rollout: "rolling-update#limits",
  pause: "rolling-update#stuck",
  workloads: "clustering-an-app#workloads",
  statefulSets: "statefulsets#identity",
  statefulUpdates: "statefulsets#updates",
  daemonSets: "statefulsets#daemonsets",
  fencing: "statefulsets#fencing",
  jobs: "jobs#counter",
  jobRetries: "jobs#retries",
  cronJobs: "jobs#cron",
  filter: "scheduler#plugins",
  fit: "scheduler#fit",
  nodeConstraints: "scheduler#node",
  neighbors: "scheduler#neighbours",
  gates: "scheduler-architecture#gates",
  preemption: "preemption#doing",
  devices: "gpus#claims",
  budgets: "preemption#budgets",
  kubelet: "kubelet#loop",
  podStatus: "kubelet#status",
  probes: "kubelet#probes",
  shutdown: "kubelet#ending",
  eviction: "kubelet#node-pressure",
  pull: "cri#pull",
  cgroups: "cri#cgroups",
  exit: "pod-diagnosis#exit",
  memory: "pod-diagnosis#memory",
  environment: "config-ports#precedence",
  selector: "service#selector",
  endpoints: "service#endpoints",
  serviceTypes: "service#types",
  trafficPolicies: "service#policies",
  refused: "service#refused",
  dns: "dns#debug",
  routes: "cni#nodes",
  network: "network-policy#isolation",
  firewall: "network-policy#compile",
  gatewayStatus: "gateway-api#status",
  gatewayMatches: "gateway-api#precedence",
  volumes: "csi#who",
  lostNode: "csi#lost-node",
  silentNode: "node-health#silence",
  nodeTaints: "node-health#taints",
  autoscaler: "autoscaling#ratio",
  nodeAutoscaler: "autoscaling#scale-up",
  finalizers: "crd-operator#finalizers",
  garbage: "ownership#request",
  cascade: "ownership#policies",
  gitops: "server-side-apply#gitops",
  pruning: "crd-operator#way",
  rbac: "access-control#rules",
  aggregation: "access-control#aggregation",
  admission: "admission#plugins",
  webhooks: "admission#failure",
  flowControl: "flow-control#levels",
  election: "high-availability#election",
  quorum: "high-availability#quorum",
  apiErrors: "client-objects#errors",
  apiServer: "apiserver-chain#chain",
} as const;

export type Topic = keyof typeof lessons;

export function lessonOn(topic: Topic): NonNullable<Step["lesson"]> {
  const [id = "", section = ""] = lessons[topic].split("#");
  return { id, section };
}

export const linkedLessons = (): string[] =>
  (Object.keys(lessons) as Topic[]).map((topic) => lessonOn(topic).id);

export interface Component {
  readonly id: string;
  /** As the subject of a sentence. */
  readonly name: Text;
  readonly process?: string;
  readonly topic?: Topic;
}

type Entry = readonly [name: Text, topic: Topic];

const controller = (kind: string, topic: Topic, zh = `${kind} 控制器`): Entry => [
  say(`The ${kind} controller`, zh),
  topic,
];

const knownComponents: Readonly<Record<string, Entry>> = {
  DeploymentController: controller("Deployment", "replicaSets"),
  ReplicaSetController: controller("ReplicaSet", "controller"),
  ReplicationManager: controller("replication", "controller", "ReplicationController 控制器"),
  StatefulSetController: controller("StatefulSet", "statefulSets"),
  DaemonSetController: controller("DaemonSet", "daemonSets"),
  JobController: controller("Job", "jobs"),
  CronJobController: controller("CronJob", "cronJobs"),
  DisruptionController: controller("disruption", "budgets", "PodDisruptionBudget 控制器"),
  NamespaceController: controller("namespace", "finalizers", "命名空间控制器"),
  EndpointSliceController: controller("EndpointSlice", "endpoints"),
  EndpointsController: controller("Endpoints", "endpoints"),
  PersistentVolumeController: controller("PersistentVolume", "volumes"),
  ProtectionController: controller("volume protection", "volumes", "卷保护控制器"),
  AttachDetachController: controller("attach/detach", "volumes"),
  NodeLifecycleController: controller("node lifecycle", "silentNode", "节点生命周期控制器"),
  TaintEvictionController: controller("taint eviction", "nodeTaints", "污点驱逐控制器"),
  ResourceClaimController: controller("ResourceClaim", "devices"),
  ResourceQuotaController: controller("ResourceQuota", "admission"),
  HorizontalController: [say("The horizontal pod autoscaler", "HPA 控制器"), "autoscaler"],
  GarbageCollectorController: [say("The garbage collector", "垃圾回收器"), "garbage"],
  GitOpsController: controller("GitOps", "gitops"),
  PodGarbageCollector: [say("The pod garbage collector", "Pod 垃圾回收器"), "fencing"],
  GatewayController: controller("Gateway", "gatewayStatus"),
  Provisioner: [say("The CSI provisioner", "CSI provisioner"), "volumes"],
  Attacher: [say("The CSI attacher", "CSI attacher"), "volumes"],
  scheduler: [say("The scheduler", "调度器"), "filter"],
  apiserver: [say("The API server", "API Server"), "apiServer"],
  "controller-manager": [say("The controller manager", "控制器管理器"), "election"],
  "cloud-controller-manager": [say("The cloud controller manager", "云控制器管理器"), "lostNode"],
  "cluster-autoscaler": [say("The cluster autoscaler", "Cluster Autoscaler"), "nodeAutoscaler"],
  "hollow-nodes": [say("The hollow nodes' process", "模拟节点进程"), "kubelet"],
  user: [say("The cluster's own setup", "集群的初始化程序"), "declare"],
};

export const people: Readonly<Record<Actor, Component>> = {
  you: { id: "you", name: say("You", "你"), process: "kubectl", topic: "declare" },
  mission: {
    id: "someone",
    name: say("Someone else", "别人"),
    process: "kubectl",
    topic: "declare",
  },
  client: { id: "client", name: say("A client", "客户端"), process: "kubectl", topic: "declare" },
};

export function componentOf(sender: Pick<Request, "process" | "controller" | "origin">): Component {
  const { process, origin } = sender;
  if (origin) return people[origin.actor];
  const id = sender.controller ?? homeOf(process);
  if (id === "kubelet") {
    const name = say(`The kubelet on ${process}`, `${process} 上的 kubelet`);
    return { id, process, name, topic: "kubelet" };
  }
  const [name, topic] =
    knownComponents[id] ?? controller(id.replace(/Controller$/, ""), "controller");
  return { id, process, name, topic };
}
