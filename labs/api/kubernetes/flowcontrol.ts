// flowcontrol.apiserver.k8s.io/v1: whose requests wait, and for how many seats.
import type { ObjectMeta, TypeMeta } from "./meta";

/** Assigns requests to a priority level. Of all schemas that match a request, the one with the lowest `matchingPrecedence` counts. */
export interface FlowSchema extends TypeMeta {
  metadata?: ObjectMeta;
  spec?: FlowSchemaSpec;
}

export interface FlowSchemaSpec {
  priorityLevelConfiguration: PriorityLevelConfigurationReference;
  /** From 1 to 10,000. Lower numbers are checked first. The default is 1,000. */
  matchingPrecedence?: number;
  /** Absent: all requests of this schema are one flow. */
  distinguisherMethod?: FlowDistinguisherMethod;
  /** A request matches if one of them does. */
  rules?: PolicyRulesWithSubjects[];
}

export interface PriorityLevelConfigurationReference {
  name: string;
}

/** Divides a schema's requests into flows, by user or by namespace. */
export interface FlowDistinguisherMethod {
  type: "ByUser" | "ByNamespace";
}

/** Matches if one of the subjects sent the request, and one of the rules describes it. */
export interface PolicyRulesWithSubjects {
  subjects: FlowSchemaSubject[];
  resourceRules?: ResourcePolicyRule[];
  nonResourceRules?: NonResourcePolicyRule[];
}

/** Who sent the request. The field named after `kind` is set. The name `*` matches everybody. */
export interface FlowSchemaSubject {
  kind: "User" | "Group" | "ServiceAccount";
  user?: NamedSubject;
  group?: NamedSubject;
  serviceAccount?: ServiceAccountSubject;
}

export interface NamedSubject {
  name: string;
}

/** The name `*` matches every service account of the namespace. */
export interface ServiceAccountSubject {
  namespace: string;
  name: string;
}

/** A request for a resource. Each list may be `["*"]`, which matches everything. */
export interface ResourcePolicyRule {
  verbs: string[];
  apiGroups: string[];
  /** `pods`, or `nodes/status` for a subresource. */
  resources: string[];
  /** Applies to namespaced requests. */
  namespaces?: string[];
  /** Whether requests that name no namespace match, too. */
  clusterScope?: boolean;
}

/** A request for a path that is not a resource, such as `/healthz`. */
export interface NonResourcePolicyRule {
  verbs: string[];
  /** `*`, a path, or the beginning of one: `/healthz` matches `/healthz/etcd` as well. */
  nonResourceURLs: string[];
}

/** A share of the server's seats, and what happens to requests that find none free. */
export interface PriorityLevelConfiguration extends TypeMeta {
  metadata?: ObjectMeta;
  spec?: PriorityLevelConfigurationSpec;
}

/** The field named after `type` is set. */
export interface PriorityLevelConfigurationSpec {
  type: "Limited" | "Exempt";
  limited?: LimitedPriorityLevelConfiguration;
  exempt?: ExemptPriorityLevelConfiguration;
}

export interface LimitedPriorityLevelConfiguration {
  /** This level's share of the server's seats, relative to the other levels. The default is 30. */
  nominalConcurrencyShares?: number;
  /** The percentage of its seats that other levels may borrow. The default is 0. */
  lendablePercent?: number;
  /** How many seats it may borrow, as a percentage of its own. If absent, there is no limit. */
  borrowingLimitPercent?: number;
  limitResponse?: LimitResponse;
}

/** Requests of this level are never held up. */
export interface ExemptPriorityLevelConfiguration {
  nominalConcurrencyShares?: number;
  lendablePercent?: number;
}

/** What happens to a request that finds no free seat. */
export interface LimitResponse {
  type: "Queue" | "Reject";
  /** Set if `type` is `Queue`. */
  queuing?: QueuingConfiguration;
}

export interface QueuingConfiguration {
  /** The default is 64. */
  queues?: number;
  /** How many of the queues each flow may use. The default is 8. */
  handSize?: number;
  /** How many requests may wait in one queue. The default is 50. */
  queueLengthLimit?: number;
}
