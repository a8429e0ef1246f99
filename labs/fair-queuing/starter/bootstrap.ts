import type {
  FlowSchema,
  FlowSchemaSubject,
  LimitedPriorityLevelConfiguration,
  PriorityLevelConfiguration,
} from "@reconcile/api";

/**
 * Given. The default priority levels and FlowSchemas of a new cluster
 * (pkg/apis/flowcontrol/bootstrap/default.go).
 */

const limited = (
  name: string,
  nominalConcurrencyShares: number,
  lendablePercent: number,
  [queues, handSize]: readonly [number, number],
): PriorityLevelConfiguration =>
  level(name, {
    nominalConcurrencyShares,
    lendablePercent,
    limitResponse: { type: "Queue", queuing: { queues, handSize, queueLengthLimit: 50 } },
  });

function level(
  name: string,
  limits: LimitedPriorityLevelConfiguration,
): PriorityLevelConfiguration {
  return { metadata: { name }, spec: { type: "Limited", limited: limits } };
}

/** These two levels always exist, even if someone deletes them. */
export const mandatoryLevels: readonly PriorityLevelConfiguration[] = [
  {
    metadata: { name: "exempt" },
    spec: { type: "Exempt", exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  },
  level("catch-all", {
    nominalConcurrencyShares: 5,
    lendablePercent: 0,
    limitResponse: { type: "Reject" },
  }),
];

export const suggestedLevels: readonly PriorityLevelConfiguration[] = [
  limited("system", 30, 33, [64, 6]),
  limited("node-high", 40, 25, [64, 6]),
  limited("leader-election", 10, 0, [16, 4]),
  limited("workload-high", 40, 50, [128, 6]),
  limited("workload-low", 100, 90, [128, 6]),
  limited("global-default", 20, 50, [128, 6]),
];

const groups = (...names: string[]): FlowSchemaSubject[] =>
  names.map((name) => ({ kind: "Group", group: { name } }));
const users = (...names: string[]): FlowSchemaSubject[] =>
  names.map((name) => ({ kind: "User", user: { name } }));
const everybody = groups("system:unauthenticated", "system:authenticated");
const kubeSystem: FlowSchemaSubject = {
  kind: "ServiceAccount",
  serviceAccount: { name: "*", namespace: "kube-system" },
};

const anyPath = { verbs: ["*"], nonResourceURLs: ["*"] };
const anyResource = {
  verbs: ["*"],
  apiGroups: ["*"],
  resources: ["*"],
  namespaces: ["*"],
  clusterScope: true,
};
const leases = (...verbs: string[]) => ({
  verbs,
  apiGroups: ["coordination.k8s.io"],
  resources: ["leases"],
  namespaces: ["*"],
});

type Rules = Omit<NonNullable<NonNullable<FlowSchema["spec"]>["rules"]>[number], "subjects">;
const anything: Rules = { resourceRules: [anyResource], nonResourceRules: [anyPath] };

function schema(
  name: string,
  levelName: string,
  matchingPrecedence: number,
  flows: "ByUser" | "ByNamespace" | "",
  subjects: FlowSchemaSubject[],
  rules: Rules = anything,
): FlowSchema {
  return {
    metadata: { name },
    spec: {
      priorityLevelConfiguration: { name: levelName },
      matchingPrecedence,
      ...(flows === "" ? {} : { distinguisherMethod: { type: flows } }),
      rules: [{ subjects, ...rules }],
    },
  };
}

/** These two levels always exist, even if someone deletes them. */
export const mandatorySchemas: readonly FlowSchema[] = [
  schema("exempt", "exempt", 1, "", groups("system:masters")),
  schema("catch-all", "catch-all", 10_000, "ByUser", everybody),
];

export const suggestedSchemas: readonly FlowSchema[] = [
  schema("probes", "exempt", 2, "", everybody, {
    nonResourceRules: [{ verbs: ["get"], nonResourceURLs: ["/healthz", "/readyz", "/livez"] }],
  }),
  schema(
    "system-leader-election",
    "leader-election",
    100,
    "ByUser",
    [...users("system:kube-controller-manager", "system:kube-scheduler"), kubeSystem],
    { resourceRules: [leases("get", "create", "update")] },
  ),
  schema("system-node-high", "node-high", 400, "ByUser", groups("system:nodes"), {
    resourceRules: [
      { ...anyResource, apiGroups: [""], resources: ["nodes", "nodes/status"] },
      leases("*"),
    ],
  }),
  schema("system-nodes", "system", 500, "ByUser", groups("system:nodes")),
  schema(
    "kube-controller-manager",
    "workload-high",
    800,
    "ByNamespace",
    users("system:kube-controller-manager"),
  ),
  schema("kube-scheduler", "workload-high", 800, "ByNamespace", users("system:kube-scheduler")),
  schema("kube-system-service-accounts", "workload-high", 900, "ByNamespace", [kubeSystem]),
  schema("service-accounts", "workload-low", 9000, "ByUser", groups("system:serviceaccounts")),
  schema("global-default", "global-default", 9900, "ByUser", everybody),
];

export const defaultLevels: readonly PriorityLevelConfiguration[] = [
  ...mandatoryLevels,
  ...suggestedLevels,
];
export const defaultSchemas: readonly FlowSchema[] = [...mandatorySchemas, ...suggestedSchemas];
