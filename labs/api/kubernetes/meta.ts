// meta/v1 of k8s.io/apimachinery: what every object carries. Field names are those of the JSON that an API server speaks;
// a timestamp is an RFC 3339 string ("2024-05-01T10:00:00Z").

/**
 * The kind and version of an object. Objects in a list, or from a typed client, often omit them.
 */
export interface TypeMeta {
  /** `"v1"`, `"apps/v1"`: the group (none for the core group) and the version. */
  apiVersion?: string;
  /** `"Pod"`, `"Deployment"`. */
  kind?: string;
}

/** The fields that every API object has. */
export interface KubernetesObject extends TypeMeta {
  metadata?: ObjectMeta;
}

/** The metadata of a stored object. */
export interface ObjectMeta {
  /** Unique in its namespace among the objects of one resource; never changes. */
  name?: string;
  /** A prefix: a server that is given no `name` adds five random characters to it. */
  generateName?: string;
  /** Absent for cluster-scoped objects, such as nodes. */
  namespace?: string;
  /**
   * Assigned by the server and never reused. An object that is deleted and recreated gets a new
   * one.
   */
  uid?: string;
  /**
   * Changes with every write. Clients must treat it as opaque: compare it for equality, or send it
   * back.
   */
  resourceVersion?: string;
  /** Counts changes to the desired state (spec). Status changes do not affect it. */
  generation?: number;
  creationTimestamp?: string;
  /** Set when deletion has been requested but is waiting for finalizers or a grace period. */
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: { [key: string]: string };
  annotations?: { [key: string]: string };
  ownerReferences?: OwnerReference[];
  /** The object stays until this list is empty. */
  finalizers?: string[];
  managedFields?: ManagedFieldsEntry[];
  selfLink?: string;
}

/**
 * A reference to this object's owner. The garbage collector deletes objects whose owners are gone.
 */
export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  /** True for the one owner that manages the object. */
  controller?: boolean;
  /** Whether a foreground deletion of the owner waits for this object. */
  blockOwnerDeletion?: boolean;
}

/** Which fields of an object a manager has set (server-side apply). */
export interface ManagedFieldsEntry {
  manager?: string;
  operation?: "Apply" | "Update";
  apiVersion?: string;
  time?: string;
  fieldsType?: string;
  fieldsV1?: object;
  subresource?: string;
}

/** The metadata of a list. */
export interface ListMeta {
  /** The version of the list's snapshot. A watch can start from it. */
  resourceVersion?: string;
  /** Set if there are more items. Send it back to get the next page. */
  continue?: string;
  remainingItemCount?: number;
  selfLink?: string;
}

/** A list of objects, as the API returns it. */
export interface List<T> extends TypeMeta {
  metadata?: ListMeta;
  items: T[];
}

/**
 * One event of a watch. A bookmark's object has only its kind, a `resourceVersion` and possibly
 * annotations.
 */
export type WatchEvent<T> =
  | { type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK"; object: T }
  | { type: "ERROR"; object: Status };

/** Selects objects by their labels: all of `matchLabels` and all of `matchExpressions`. An empty selector selects everything. */
export interface LabelSelector {
  matchLabels?: { [key: string]: string };
  matchExpressions?: LabelSelectorRequirement[];
}

/** One condition on a label. */
export interface LabelSelectorRequirement {
  key: string;
  /** `NotIn` also matches objects without the label. */
  operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
  /** At least one for `In` and `NotIn`; none for the others. */
  values?: string[];
}

/** One aspect of an object's state, as controllers report it. */
export interface Condition {
  type: string;
  status: "True" | "False" | "Unknown";
  /** The `metadata.generation` that the condition was computed from. */
  observedGeneration?: number;
  /** When `status` last changed. */
  lastTransitionTime: string;
  /** A machine-readable reason in CamelCase. */
  reason: string;
  /** A human-readable explanation. */
  message: string;
}

/** The response that the API sends instead of an object, usually for an error. */
export interface Status extends TypeMeta {
  metadata?: ListMeta;
  status?: "Success" | "Failure";
  message?: string;
  /** Machine-readable; see `StatusReason`. */
  reason?: string;
  details?: StatusDetails;
  /** The HTTP status code. */
  code?: number;
}

/** Identifies the object that a Status refers to. */
export interface StatusDetails {
  name?: string;
  group?: string;
  /** For most errors, the *resource* ("pods"). For a validation error, the kind ("Pod"). */
  kind?: string;
  uid?: string;
  causes?: StatusCause[];
  /** How many seconds to wait before retrying. */
  retryAfterSeconds?: number;
}

/** One cause of an error. */
export interface StatusCause {
  /** `FieldValueRequired`, `FieldValueInvalid`, … */
  reason?: string;
  message?: string;
  /** A path such as `spec.containers[0].name`. */
  field?: string;
}

/** The reasons of apimachinery (meta/v1/types.go). The empty string is its `StatusReasonUnknown`. */
export type StatusReason =
  | ""
  | "Unauthorized"
  | "Forbidden"
  | "NotFound"
  | "AlreadyExists"
  | "Conflict"
  | "Gone"
  | "Invalid"
  | "ServerTimeout"
  | "StoreReadError"
  | "Timeout"
  | "TooManyRequests"
  | "BadRequest"
  | "MethodNotAllowed"
  | "NotAcceptable"
  | "RequestEntityTooLarge"
  | "UnsupportedMediaType"
  | "InternalError"
  | "Expired"
  | "ServiceUnavailable";

/** The name of a kind in one version of a group. */
export interface GroupVersionKind {
  /** `""` is the core group. */
  group: string;
  version: string;
  kind: string;
}

/** The name of a resource ("pods") in one version of a group. */
export interface GroupVersionResource {
  group: string;
  version: string;
  resource: string;
}

/** The name of a resource, without a version. */
export interface GroupResource {
  group: string;
  resource: string;
}

/** The name of a kind, without a version. */
export interface GroupKind {
  group: string;
  kind: string;
}

/** A number, or a string such as `"25%"` or the name of a port. */
export type IntOrString = number | string;

/** Amounts by resource name (`cpu`, `memory`, `example.com/gpu`); each is a quantity such as `"500m"` or `"1Gi"`. */
export type ResourceList = { [name: string]: string };
