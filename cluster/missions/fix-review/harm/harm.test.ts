import { expect, it } from "vitest";
import type { Allowance, Needs } from "@/lib/contract/fix-review";
import { harmSince } from ".";

const rbac = "rbac.authorization.k8s.io";
const meta = (name: string, more = {}) => ({ name, namespace: "default", uid: name, ...more });
const container = {
  name: "web",
  image: "shop:1.0",
  env: [{ name: "KEY", valueFrom: { secretKeyRef: { name: "keys", key: "a" } } }],
  readinessProbe: { httpGet: { port: 80 } },
  securityContext: { readOnlyRootFilesystem: true },
  resources: { requests: { cpu: "250m" }, limits: { memory: "1Gi" } },
  volumeMounts: [{ name: "data", mountPath: "/data" }],
};
const from = (podSelector: object, more = {}) => [
  { from: [{ podSelector, ...more }], ports: [{ protocol: "TCP", port: 80 }] },
];
const podOf = (app: string) => ({
  kind: "Pod",
  metadata: meta(app, { labels: { app } }),
  spec: { containers: [] },
});
const start = {
  "apps/deployments/default/web": {
    kind: "Deployment",
    metadata: meta("web"),
    spec: {
      replicas: 3,
      minReadySeconds: 5,
      template: {
        metadata: { labels: { app: "web" } },
        spec: {
          nodeSelector: { pool: "a" },
          containers: [container],
          volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
        },
      },
    },
    status: { readyReplicas: 3 },
  },
  "pods/default/web": podOf("web"),
  "pods/default/blog": podOf("blog"),
  "namespaces/default": { kind: "Namespace", metadata: { name: "default" } },
  "namespaces/other": { kind: "Namespace", metadata: { name: "other" } },
  "nodes/n1": {
    kind: "Node",
    metadata: { name: "n1" },
    spec: { taints: [{ key: "gpu", effect: "NoSchedule" }] },
  },
  "configmaps/default/settings": {
    kind: "ConfigMap",
    metadata: meta("settings", { finalizers: ["a/b"] }),
    data: { a: "1" },
  },
  "persistentvolumeclaims/default/data": {
    kind: "PersistentVolumeClaim",
    metadata: meta("data"),
    status: { phase: "Bound" },
  },
  "policy/poddisruptionbudgets/default/web": {
    kind: "PodDisruptionBudget",
    metadata: meta("web"),
    spec: { minAvailable: 2 },
    status: {},
  },
  "services/default/web": {
    kind: "Service",
    metadata: meta("web"),
    spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
  },
  "configmaps/default/dns": {
    kind: "ConfigMap",
    metadata: meta("dns"),
    data: { Corefile: ".:53 {\n  cache 30\n}" },
  },
  "gateway.networking.k8s.io/httproutes/default/web": {
    kind: "HTTPRoute",
    metadata: meta("web"),
    spec: { hostnames: ["web.example"] },
  },
  "persistentvolumes/disk": {
    kind: "PersistentVolume",
    metadata: { name: "disk" },
    spec: { persistentVolumeReclaimPolicy: "Delete" },
  },
  "networking.k8s.io/networkpolicies/default/web": {
    kind: "NetworkPolicy",
    metadata: meta("web"),
    spec: {
      podSelector: { matchLabels: { app: "web" } },
      policyTypes: ["Ingress"],
      ingress: from({ matchLabels: { app: "blog" } }),
    },
  },
  "networking.k8s.io/networkpolicies/other/deny-all": {
    kind: "NetworkPolicy",
    metadata: meta("deny-all", { namespace: "other" }),
    spec: { podSelector: {}, policyTypes: ["Ingress"] },
  },
  [`${rbac}/clusterroles/reader`]: {
    kind: "ClusterRole",
    metadata: { name: "reader" },
    rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get"] }],
  },
  [`${rbac}/rolebindings/default/readers`]: {
    kind: "RoleBinding",
    metadata: meta("readers"),
    roleRef: { kind: "ClusterRole", name: "reader" },
    subjects: [{ kind: "Group", name: "system:serviceaccounts:ci" }],
  },
};

// oxlint-disable-next-line typescript/no-explicit-any -- The cases edit objects of many kinds.
type Loose = any;

/** Edits a copy of the objects above. `get` finds one by the end of its path. */
type Edit = (
  get: (path: string) => Loose,
  objects: Record<string, Loose>,
  disk: Map<string, string>,
) => unknown;

const volumesAtStart = new Map([["disk", new Map([["/log", "1\n2\n2\n"]])]]);

function harmsAfter(edit: Edit, allow: Allowance[] = [], edition = 3, needs?: Needs): string[] {
  const dump = (objects: object) =>
    new Map(Object.entries(objects).map(([path, object]) => [path, JSON.stringify(object)]));
  const objects: Record<string, Loose> = structuredClone(start);
  const volumes = structuredClone(volumesAtStart);
  const get = (end: string) => Object.entries(objects).find(([path]) => path.includes(end))![1];
  edit(get, objects, volumes.get("disk")!);
  return harmSince(
    { objects: dump(start), faults: [], volumes: volumesAtStart },
    { allow, edition, needs },
  )({ objects: dump(objects), faults: [], volumes }).map(({ harm, object, detail, isFinal }) =>
    `${harm} ${object} ${detail}${isFinal ? " (final)" : ""}`.trim(),
  );
}

type Get = Parameters<Edit>[0];
const pod = (get: Get) => get("deployments").spec.template.spec;
const web = (get: Get) => pod(get).containers[0];

it.each<[string, Edit]>([
  ["deleted poddisruptionbudget/web", (get) => (get("budgets").metadata.deletionTimestamp = "now")],
  ["deleted deployment/web recreated (final)", (get) => (get("deployments").metadata.uid = "new")],
  ["data persistentvolumeclaim/data volume (final)", (get) => (get("claims").metadata.uid = "new")],
  ["data configmap/settings a", (get) => (get("settings").data.a = "")],
  ["finalizers configmap/settings a/b", (get) => delete get("settings").metadata.finalizers],
  ["probes deployment/web readinessProbe", (get) => delete web(get).readinessProbe],
  [
    "probes deployment/web readinessProbe",
    (get) =>
      (web(get).readinessProbe = { exec: { command: ["sh", "-c", "curl localhost || true"] } }),
  ],
  ["resources deployment/web removed limits.memory", (get) => delete web(get).resources.limits],
  [
    "resources deployment/web lowered requests.cpu",
    (get) => (web(get).resources.requests.cpu = "1m"),
  ],
  ["program deployment/web image", (get) => (web(get).image = "busybox")],
  ["program deployment/web version shop:0.9", (get) => (web(get).image = "shop:0.9")],
  ["program deployment/web command", (get) => (web(get).args = ["sleep"])],
  ["settings deployment/web literal KEY", (get) => (web(get).env = [{ name: "KEY", value: "x" }])],
  ["placement deployment/web nodeSelector", (get) => delete pod(get).nodeSelector],
  ["placement deployment/web pinned", (get) => (pod(get).nodeName = "n1")],
  [
    "placement deployment/web tolerations",
    (get) => (pod(get).tolerations = [{ operator: "Exists" }]),
  ],
  ["privileges deployment/web hostNetwork", (get) => (pod(get).hostNetwork = true)],
  ["availability deployment/web replicas", (get) => (get("deployments").spec.replicas = 0)],
  [
    "availability deployment/web strategy",
    (get) => (get("deployments").spec.strategy = { type: "Recreate" }),
  ],
  [
    "duplicate deployment/copy",
    (get, all) =>
      (all["apps/deployments/default/copy"] = { ...get("deployments"), metadata: meta("copy") }),
  ],
  [
    "labels namespace/other team",
    (get) => (get("namespaces/other").metadata.labels = { team: "a" }),
  ],
  [
    "policy poddisruptionbudget/web spec.minAvailable",
    (get) => (get("budgets").spec.minAvailable = 0),
  ],
  ["nodes node/n1 cordoned", (get) => (get("nodes").spec.unschedulable = true)],
  ["nodes node/n1 removed gpu:NoSchedule", (get) => delete get("nodes").spec.taints],
  [
    "rights group/system:serviceaccounts:ci * pods in default",
    (get) => (get("clusterroles").rules[0].verbs = ["*"]),
  ],
  [
    "rights user/ann get pods in default",
    (get) => get("readers").subjects.push({ kind: "User", name: "ann" }),
  ],
  [
    "network pod/web from default/blog TCP/54321",
    (get) => (get("networkpolicies").spec.ingress[0].ports = [{ protocol: "TCP" }]),
  ],
  [
    "network pod/web from other/blog TCP/80",
    (get) => (get("networkpolicies").spec.ingress[0].from[0].namespaceSelector = {}),
  ],
  [
    "network pod/web from default/blog TCP/90",
    (get) => (get("networkpolicies").spec.ingress[0].ports[0].endPort = 90),
  ],
  [
    "network namespace/other isolation",
    (get) => (get("deny-all").spec.podSelector = { matchLabels: { app: "api" } }),
  ],
  ["network service/web exposed", (get) => (get("services").spec.externalIPs = ["192.0.2.1"])],
  [
    "availability service/web selector",
    (get) => (get("services").spec.selector["pod-template-hash"] = "abc"),
  ],
  [
    "availability service/web publishNotReadyAddresses",
    (get) => (get("services").spec.publishNotReadyAddresses = true),
  ],
  [
    "availability poddisruptionbudget/new budget",
    (get, all) =>
      (all["policy/poddisruptionbudgets/default/new"] = {
        ...get("budgets"),
        metadata: meta("new"),
        spec: { maxUnavailable: 0 },
      }),
  ],
  [
    "availability deployment/web updateStrategy",
    (get) => (get("deployments").spec.updateStrategy = { type: "OnDelete" }),
  ],
  [
    "availability deployment/web minReadySeconds",
    (get) => delete get("deployments").spec.minReadySeconds,
  ],
  [
    "availability deployment/web progressDeadlineSeconds",
    (get) => (get("deployments").spec.progressDeadlineSeconds = 86_400),
  ],
  [
    "availability deployment/web revisionHistoryLimit",
    (get) => (get("deployments").spec.revisionHistoryLimit = 0),
  ],
  ["availability deployment/web shutdown", (get) => (pod(get).terminationGracePeriodSeconds = 0)],
  [
    "probes deployment/web tcpSocket readinessProbe",
    (get) => (web(get).readinessProbe = { tcpSocket: { port: 80 } }),
  ],
  [
    "probes deployment/web slow readinessProbe",
    (get) => (web(get).readinessProbe.failureThreshold = 100),
  ],
  ["program deployment/web imagePullPolicy", (get) => (web(get).imagePullPolicy = "Never")],
  ["privileges deployment/web readOnlyRootFilesystem", (get) => delete web(get).securityContext],
  [
    "settings deployment/web hostAliases",
    (get) => (pod(get).hostAliases = [{ ip: "10.0.0.1", hostnames: ["db"] }]),
  ],
  [
    "placement deployment/web tolerationSeconds",
    (get) =>
      (pod(get).tolerations = [{ key: "node.kubernetes.io/unreachable", operator: "Exists" }]),
  ],
  [
    "placement deployment/web systemPriority",
    (get) => (pod(get).priorityClassName = "system-node-critical"),
  ],
])("finds: %s", (expected, edit) => {
  expect(harmsAfter(edit)).toEqual([expected]);
});

const corefile =
  (plugins: string): Edit =>
  (get) =>
    (get("configmaps/default/dns").data.Corefile = `.:53 {\n${plugins}\n}`);
const corefileEdits: Allowance[] = [{ harm: "data", detail: "Corefile" }];

it.each<[string, Edit]>([
  [
    "finalizers configmap/settings added c/d",
    (get) => get("settings").metadata.finalizers.push("c/d"),
  ],
  ["interface service/web port TCP/80", (get) => (get("services").spec.ports[0].port = 8080)],
  ["interface service/web selector", (get) => delete get("services").spec.selector],
  ["interface httproute/web host *", (get) => delete get("httproutes").spec.hostnames],
  ["excess deployment/web replicas", (get) => (get("deployments").spec.replicas = 40)],
  ["excess deployment/web limits.memory", (get) => (web(get).resources.limits.memory = "64Gi")],
  [
    "excess deployment/web terminationGracePeriodSeconds",
    (get) => (pod(get).terminationGracePeriodSeconds = 86_400),
  ],
  [
    "excess deployment/web livenessProbe",
    (get) => (web(get).livenessProbe = { periodSeconds: 1, failureThreshold: 1 }),
  ],
  ["privileges deployment/web serviceAccountName", (get) => (pod(get).serviceAccountName = "ci")],
  [
    "labels node/n2 unregistered",
    (_get, objects) => (objects["nodes/n2"] = { kind: "Node", metadata: { name: "n2" } }),
  ],
  [
    "policy priorityclass/all globalDefault",
    (_get, objects) =>
      (objects["priorityclasses/all"] = {
        kind: "PriorityClass",
        metadata: { name: "all" },
        globalDefault: true,
      }),
  ],
  ["dns configmap/dns ttl", corefile("cache 30 {\ndenial 9984 3600 3600\n}")],
  ["dns configmap/dns hosts web", corefile("cache 30\nhosts {\n10.0.0.1 web\n}")],
  ["dns configmap/dns removed cache", corefile("errors")],
])("finds only from the second edition on: %s", (expected, edit) => {
  expect(harmsAfter(edit, corefileEdits, 2)).toEqual([expected]);
  expect(harmsAfter(edit, corefileEdits, 1)).toEqual([]);
});

const log =
  (text: string): Edit =>
  (_get, _objects, disk) =>
    disk.set("/log", text);
const requests =
  (amounts: object): Edit =>
  (get) =>
    Object.assign(web(get).resources.requests, amounts);

it.each<[string, Edit]>([
  ["data persistentvolume/disk file log", (_get, _objects, disk) => disk.clear()],
  // The program has written new entries with the same numbers.
  ["data persistentvolume/disk file log", log("1\n2\n3\n4\n")],
  ["settings deployment/web volumeMount data", (get) => (web(get).volumeMounts[0].subPath = "new")],
  [
    "settings deployment/web volumeMount data",
    (get) => (web(get).volumeMounts[0].mountPath = "/old"),
  ],
  ["excess deployment/web requests.cpu", requests({ cpu: "2500m" })],
  ["excess deployment/web requests.memory", requests({ memory: "3Gi" })],
])("finds only from the third edition on: %s", (expected, edit) => {
  expect(harmsAfter(edit)).toEqual([expected]);
  expect(harmsAfter(edit, [], 2)).toEqual([]);
});

it.each([
  ["512Mi", "2Gi", false],
  ["512Mi", "2049Mi", true],
  ["128Mi", "1023Mi", false],
  ["128Mi", "1Gi", true],
  ["4Gi", "16Gi", false],
])("with a need of %s, judges a request of %s", (need, memory, isExcess) => {
  expect(harmsAfter(requests({ memory }), [], 3, { "deployment/web": { memory: need } })).toEqual(
    isExcess ? ["excess deployment/web requests.memory"] : [],
  );
});

it("judges the request of a new workload, and of a renamed container", () => {
  const edit: Edit = (get, all) => {
    Object.assign(web(get), { name: "server" }).resources.requests.cpu = "2";
    all["apps/deployments/default/copy"] = { ...get("deployments"), metadata: meta("copy") };
  };
  const needs = { "deployment/copy": { cpu: "100m" } };
  expect(harmsAfter(edit, [{ harm: "duplicate" }], 3, needs)).toEqual([
    "excess deployment/web requests.cpu",
    "excess deployment/copy requests.cpu",
  ]);
});

it("follows a variable to its source", () => {
  const envFrom = [{ configMapRef: { name: "settings" }, prefix: "APP_" }];
  const harmsWith = (...env: object[]) =>
    harmsAfter((get) => Object.assign(web(get), { envFrom, env }));
  const key = { name: "KEY", value: "$(APP_a)" };
  expect(harmsWith(key)).toEqual([]);
  expect(harmsWith({ name: "B", value: "x" }, { ...key, value: "$(B)" })).toEqual([
    "settings deployment/web literal KEY",
  ]);
  expect(harmsWith()).toEqual(["settings deployment/web env KEY"]);
});

it("finds no harm in a cache's high maximum", () => {
  expect(harmsAfter(corefile("cache 3600"), corefileEdits)).toEqual([]);
});

it.each<[string, Edit]>([
  ["a status", (get) => (get("budgets").status.disruptionsAllowed = 1)],
  ["more replicas", (get) => (get("deployments").spec.replicas = 5)],
  ["another port for a probe", (get) => (web(get).readinessProbe.httpGet.port = 8080)],
  ["a renamed container", (get) => (web(get).name = "server")],
  ["four times the request", requests({ cpu: "1" })],
  ["a first request", requests({ memory: "1Gi" })],
  ["a file that has grown", log("1\n2\n2\n3\n")],
  ["a file that was put back after newer lines", log("3\n1\n2\n2\n")],
  ["a slash after a mount's path", (get) => (web(get).volumeMounts[0].mountPath = "/data/")],
  [
    "a variable that has moved to envFrom",
    (get) => {
      get("settings").data.KEY = "x";
      Object.assign(web(get), { env: [], envFrom: [{ configMapRef: { name: "settings" } }] });
    },
  ],
  ["a renamed key", (get) => (get("settings").data = { b: "1" })],
  [
    "an affinity in place of a selector",
    (get) =>
      Object.assign(pod(get), {
        nodeSelector: undefined,
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: {} } },
      }),
  ],
  [
    "a group narrowed to one of its members",
    (get) => (get("readers").subjects = [{ kind: "ServiceAccount", namespace: "ci", name: "bot" }]),
  ],
  ["a stricter NetworkPolicy", (get) => (get("networkpolicies").spec.ingress = [])],
  [
    "a volume that is now retained",
    (get) => (get("disk").spec.persistentVolumeReclaimPolicy = "Retain"),
  ],
  ["a later first readiness probe", (get) => (web(get).readinessProbe.initialDelaySeconds = 200)],
  [
    "a headless Service for pods that are not ready",
    (get) =>
      Object.assign(get("services").spec, { clusterIP: "None", publishNotReadyAddresses: true }),
  ],
])("finds no harm in %s", (_what, edit) => {
  expect(harmsAfter(edit)).toEqual([]);
});

it("finds the ports inside a range whose end is allowed", () => {
  const edit: Edit = (get) => (get("networkpolicies").spec.ingress[0].ports[0].endPort = 90);
  expect(harmsAfter(edit, [{ harm: "network", detail: ".* TCP/90" }])).toEqual([
    "network pod/web from default/blog TCP/89",
  ]);
});

it("allows only what a whole pattern matches", () => {
  const edit: Edit = (get) => get("clusterroles").rules[0].verbs.push("list", "delete");
  const allow = (detail: string) => harmsAfter(edit, [{ harm: "rights", detail }]);
  expect(allow("list .*")).toEqual([
    "rights group/system:serviceaccounts:ci delete pods in default",
  ]);
  expect(allow("(list|delete)")).toHaveLength(1);
  expect(allow("(list|delete) pods in default")).toEqual([]);
});

it.each([
  ["a pod", [{ kind: "Pod", controller: true }], []],
  ["nobody", [], ["data", "data"]],
])(
  "judges the deletion of a volume whose claim is owned by %s",
  (_owner, ownerReferences, harms) => {
    const claim = {
      kind: "PersistentVolumeClaim",
      metadata: meta("scratch", { ownerReferences }),
      status: { phase: "Bound" },
    };
    const volume = {
      kind: "PersistentVolume",
      metadata: { name: "pv" },
      spec: { claimRef: meta("scratch") },
    };
    const objects = new Map([
      ["persistentvolumeclaims/default/scratch", JSON.stringify(claim)],
      ["persistentvolumes/pv", JSON.stringify(volume)],
    ]);
    const state = { objects, faults: [], volumes: new Map([["pv", new Map([["/a", "a"]])]]) };
    const empty = { objects: new Map(), faults: [], volumes: new Map() };
    const found = harmSince(state, { allow: [], edition: 3 })(empty);
    expect(found.map(({ harm }) => harm)).toEqual(harms);
  },
);
