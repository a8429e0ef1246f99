// The options of requests: meta/v1 of k8s.io/apimachinery. Over HTTP those of list and watch are query parameters.

/** Options for a list or a watch. */
export interface ListOptions {
  labelSelector?: string;
  fieldSelector?: string;
  watch?: boolean;
  allowWatchBookmarks?: boolean;
  /**
   * Unset: the latest version. `"0"`: any version, possibly stale. For other values, see
   * `resourceVersionMatch`.
   */
  resourceVersion?: string;
  resourceVersionMatch?: "Exact" | "NotOlderThan";
  /** Ends a watch after this many seconds, even if it is active. */
  timeoutSeconds?: number;
  /** The maximum number of items. Use the response's `continue` to get the next page. */
  limit?: number;
  continue?: string;
  /** Starts a watch with an event for each existing object, followed by a bookmark. */
  sendInitialEvents?: boolean;
}

/** Options for a get. */
export interface GetOptions {
  resourceVersion?: string;
}

/** Options for a create. */
export interface CreateOptions {
  /** With `["All"]`, the request goes through every stage but nothing is stored. */
  dryRun?: string[];
  fieldManager?: string;
  fieldValidation?: "Ignore" | "Warn" | "Strict";
}

/** Options for an update. */
export interface UpdateOptions {
  dryRun?: string[];
  fieldManager?: string;
  fieldValidation?: "Ignore" | "Warn" | "Strict";
}

/** Options for a patch. */
export interface PatchOptions {
  dryRun?: string[];
  /** For apply only: takes ownership of fields from other managers. */
  force?: boolean;
  fieldManager?: string;
  fieldValidation?: "Ignore" | "Warn" | "Strict";
}

/** Options for a delete. */
export interface DeleteOptions {
  apiVersion?: string;
  kind?: string;
  dryRun?: string[];
  /** 0 deletes immediately. */
  gracePeriodSeconds?: number;
  preconditions?: Preconditions;
  /** Controls what happens to the object's dependents. */
  propagationPolicy?: "Orphan" | "Background" | "Foreground";
  orphanDependents?: boolean;
}

/** The deletion fails with a conflict unless the stored object has these. */
export interface Preconditions {
  uid?: string;
  resourceVersion?: string;
}
