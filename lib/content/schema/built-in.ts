/**
 * The ids of the built-in course. They tell an entry that a course has left out from a typo, even
 * in a checkout whose course.yaml no longer has it. built-in.test.ts keeps them complete.
 */

/** The labs of each lesson of each module. */
export const builtInModules: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> =
  {
    orientation: {
      "why-kubernetes": ["reconcile-loop"],
      "kubectl-basics": [],
      typescript: [],
      "kubectl-apply": [],
      dockershim: ["runtime-adapter"],
    },
    state: {
      etcd: ["mvcc-store"],
      "raft-election": ["raft-election"],
      "raft-log": ["raft-log"],
      zookeeper: ["zk-recipes"],
      "high-availability": ["leader-lease"],
    },
    "api-server": {
      "apiserver-chain": ["handler-chain"],
      "access-control": ["rbac"],
      admission: ["admission-chain"],
      "watch-cache": ["watch-cache"],
      "flow-control": ["fair-queuing"],
      "crd-operator": ["crd", "operator"],
    },
    "client-go": {
      "client-objects": ["rest-client"],
      informer: ["informer"],
      resync: ["resync"],
      workqueue: ["workqueue"],
    },
    controllers: {
      "rolling-update": ["rolling-update"],
      autoscaling: ["hpa", "cluster-autoscaler"],
      helm: ["helm"],
    },
    scheduler: {
      scheduler: ["scheduler"],
      "scheduler-architecture": ["scheduling-queue"],
      "scheduler-framework": ["scheduling-framework"],
      preemption: ["preemption"],
    },
    node: {
      kubelet: ["kubelet"],
      cri: ["cri", "cri-exec"],
      cni: ["cni"],
      csi: ["csi"],
      service: ["kube-proxy"],
    },
    workloads: {
      ownership: ["ownership"],
      "node-health": ["node-health"],
      statefulsets: ["statefulsets"],
      jobs: ["jobs"],
    },
    traffic: {
      dns: ["dns"],
      "network-policy": ["network-policy"],
      "gateway-api": ["gateway-api"],
    },
    platform: {
      "server-side-apply": ["server-side-apply"],
      gpus: ["gpus"],
    },
    operations: {
      "pod-diagnosis": ["pod-doctor"],
      "large-clusters": ["large-cluster"],
      "config-ports": ["config-resolver"],
      "clustering-an-app": ["app-cluster"],
    },
    community: {
      "asking-questions": ["question-triage"],
      contributing: ["contributor-bot"],
      "open-source-business": ["metering"],
    },
    capstone: {
      capstone: [],
    },
  };

export const builtInTracks: readonly string[] = [
  "five-components",
  "weekend",
  "operators",
  "on-call",
  "workloads",
  "traffic",
  "platform",
  "scheduler",
  "node",
  "consensus",
];

/** The labs whose demonstration runs the student's code, so that a track can end with it. */
export const builtInDemonstrations: readonly string[] = [
  "admission-chain",
  "cluster-autoscaler",
  "cni",
  "crd",
  "cri",
  "csi",
  "dns",
  "fair-queuing",
  "gateway-api",
  "gpus",
  "handler-chain",
  "hpa",
  "informer",
  "jobs",
  "kube-proxy",
  "kubelet",
  "leader-lease",
  "mvcc-store",
  "network-policy",
  "node-health",
  "ownership",
  "preemption",
  "raft-election",
  "raft-log",
  "rbac",
  "reconcile-loop",
  "rest-client",
  "resync",
  "rolling-update",
  "scheduler",
  "scheduling-framework",
  "scheduling-queue",
  "server-side-apply",
  "statefulsets",
  "watch-cache",
  "workqueue",
];

/** `path` is the lesson's folder below content/. */
export const builtInLessons: ReadonlyMap<string, { path: string; labs: readonly string[] }> =
  new Map(
    Object.entries(builtInModules).flatMap(([module, lessons]) =>
      Object.entries(lessons).map(([id, labs]) => [id, { path: `${module}/${id}`, labs }] as const),
    ),
  );

export const builtInLabs: ReadonlySet<string> = new Set(
  [...builtInLessons.values()].flatMap(({ labs }) => labs),
);

/** The section that explains how to create a kind cluster. Replayed commands link to it. */
export const kindSetupLink = "lesson:why-kubernetes#kind";
