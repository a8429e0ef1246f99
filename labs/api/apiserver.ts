// What a request is to an API server, and the handlers that it passes: k8s.io/apiserver/pkg/endpoints as interfaces.
import type { HttpRequest, HttpResponse } from "./http";
import type { UserInfo } from "./kubernetes/authentication";
import type { KubernetesObject, List } from "./kubernetes/meta";
import type {
  CreateOptions,
  DeleteOptions,
  GetOptions,
  ListOptions,
  PatchOptions,
  UpdateOptions,
} from "./kubernetes/options";
import type { PatchType } from "./client";
import type { Watch } from "./machinery";

/**
 * The result of parsing a request's method and path (endpoints/request/requestinfo.go). Fields that
 * do not apply are `""`.
 */
export interface RequestInfo {
  readonly isResourceRequest: boolean;
  readonly path: string;
  /**
   * `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` or `proxy`.
   * For a non-resource request, the HTTP method in lowercase.
   */
  readonly verb: string;
  /** `api` or `apis`. */
  readonly apiPrefix: string;
  readonly apiGroup: string;
  readonly apiVersion: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** The path segments, starting with the resource: `["pods", "web", "log"]`. */
  readonly parts: readonly string[];
  readonly fieldSelector: string;
  readonly labelSelector: string;
}

/** Per-request state that the filters fill in. */
export interface RequestContext {
  info?: RequestInfo;
  user?: UserInfo;
  /** The authenticated user, if `user` is being impersonated. */
  impersonator?: UserInfo;
  /** Written to the audit log when the request ends. */
  readonly audit: { [annotation: string]: string };
}

export type RequestHandler = (
  request: HttpRequest,
  context: RequestContext,
) => Promise<HttpResponse>;

/** Wraps a handler with code that runs before and after it. */
export type Filter = (next: RequestHandler) => RequestHandler;

/** The namespace and user of an operation. */
export interface StorageContext {
  /** `""` for cluster-scoped resources, and for lists across all namespaces. */
  readonly namespace: string;
  readonly user: UserInfo;
  /** Collects warnings for the user. Absent if warnings are not returned. */
  readonly warnings?: string[];
}

/**
 * The operations of a resource (registry/rest/rest.go). A missing method means that the operation
 * is not supported (405). Methods reject with a `StatusError`. They are responsible for admission,
 * validation and defaults.
 */
export interface RESTStorage<T extends KubernetesObject = KubernetesObject> {
  get?(context: StorageContext, name: string, options: GetOptions): Promise<T>;
  list?(context: StorageContext, options: ListOptions): Promise<List<T>>;
  watch?(context: StorageContext, options: ListOptions): Promise<Watch<T>>;
  create?(context: StorageContext, object: T, options: CreateOptions): Promise<T>;
  /**
   * The result has `created: true` if the object did not exist and the resource allows creation on
   * update.
   */
  update?(
    context: StorageContext,
    name: string,
    object: T,
    options: UpdateOptions,
  ): Promise<{ object: T; created: boolean }>;
  patch?(
    context: StorageContext,
    name: string,
    type: PatchType,
    patch: unknown,
    options: PatchOptions,
  ): Promise<T>;
  /**
   * Resolves to the deleted object, or to its current state if finalizers or a grace period delay
   * the deletion.
   */
  delete?(context: StorageContext, name: string, options: DeleteOptions): Promise<T>;
  deleteCollection?(
    context: StorageContext,
    options: DeleteOptions,
    listOptions: ListOptions,
  ): Promise<List<T>>;
}

/** A resource or subresource that a server serves. */
export interface ServedResource {
  readonly group: string;
  readonly version: string;
  /** `pods`, `pods/status`. */
  readonly resource: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly singularName?: string;
  readonly shortNames?: readonly string[];
  readonly storage: RESTStorage;
}
