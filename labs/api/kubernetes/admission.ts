// admission.k8s.io/v1 and admissionregistration.k8s.io/v1.
import type { UserInfo } from "./authentication";
import type {
  GroupVersionKind,
  GroupVersionResource,
  KubernetesObject,
  LabelSelector,
  ObjectMeta,
  Status,
  TypeMeta,
} from "./meta";

/** The body of a webhook request, and of its response. */
export interface AdmissionReview extends TypeMeta {
  request?: AdmissionRequest;
  response?: AdmissionResponse;
}

export type AdmissionOperation = "CREATE" | "UPDATE" | "DELETE" | "CONNECT";

/** The operation under review. */
export interface AdmissionRequest {
  /** Identifies this call. The response must repeat it. */
  uid: string;
  /** The kind of the object as it is sent, after any conversion due to `matchPolicy`. */
  kind: GroupVersionKind;
  resource: GroupVersionResource;
  subResource?: string;
  /** The kind in the client's original request. */
  requestKind?: GroupVersionKind;
  requestResource?: GroupVersionResource;
  requestSubResource?: string;
  name?: string;
  namespace?: string;
  operation: AdmissionOperation;
  userInfo: UserInfo;
  /** Absent for `DELETE`. */
  object?: KubernetesObject;
  /** For `UPDATE` and `DELETE`. */
  oldObject?: KubernetesObject;
  dryRun?: boolean;
  options?: object;
}

/** A webhook's response. */
export interface AdmissionResponse {
  uid: string;
  allowed: boolean;
  /** The reason for a denial. */
  status?: Status;
  /** A JSON Patch in base64. */
  patch?: string;
  patchType?: "JSONPatch";
  auditAnnotations?: { [key: string]: string };
  /** Shown to the user, whether or not the request is allowed. */
  warnings?: string[];
}

export interface MutatingWebhookConfiguration extends TypeMeta {
  metadata?: ObjectMeta;
  webhooks?: MutatingWebhook[];
}

export interface ValidatingWebhookConfiguration extends TypeMeta {
  metadata?: ObjectMeta;
  webhooks?: ValidatingWebhook[];
}

/** When a webhook is called, and what happens if that fails. */
export interface ValidatingWebhook {
  name: string;
  clientConfig: WebhookClientConfig;
  rules?: RuleWithOperations[];
  /**
   * Applies if the webhook is unreachable or its response is invalid: `Fail` (the default) rejects
   * the request, and `Ignore` continues.
   */
  failurePolicy?: "Fail" | "Ignore";
  /** `Equivalent` (the default) also matches other versions of a resource, after a conversion. */
  matchPolicy?: "Exact" | "Equivalent";
  namespaceSelector?: LabelSelector;
  objectSelector?: LabelSelector;
  matchConditions?: MatchCondition[];
  /**
   * Whether calling the webhook has side effects. `Some` and `Unknown` come from v1beta1. v1 no
   * longer accepts them, but stored objects may still have them.
   */
  sideEffects: "None" | "NoneOnDryRun" | "Some" | "Unknown";
  /** 1 to 30; 10 if absent. */
  timeoutSeconds?: number;
  admissionReviewVersions: string[];
}

export interface MutatingWebhook extends ValidatingWebhook {
  /**
   * With `IfNeeded`, the webhook is called again if a later one changes the object. Defaults to
   * `Never`.
   */
  reinvocationPolicy?: "Never" | "IfNeeded";
}

export interface MatchCondition {
  name: string;
  /** A CEL expression. */
  expression: string;
}

/** Operations on resources. In each list, `*` matches everything. */
export interface RuleWithOperations {
  operations?: (AdmissionOperation | "*")[];
  apiGroups?: string[];
  apiVersions?: string[];
  /** `pods`, `pods/status`, `pods/*`, `*`, `*\/*`. */
  resources?: string[];
  scope?: "Cluster" | "Namespaced" | "*";
}

export interface WebhookClientConfig {
  url?: string;
  service?: { namespace: string; name: string; path?: string; port?: number };
  caBundle?: string;
}
