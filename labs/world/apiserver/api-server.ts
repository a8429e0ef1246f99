import {
  newGenericServerResponse,
  newMethodNotSupported,
  StatusError,
  type HttpRequest,
  type HttpResponse,
  type KubernetesObject,
  type RESTStorage,
  type ServedResource,
  type UserInfo,
  type Watch,
} from "@reconcile/api";
import { memoize } from "@/labs/api/semantics/memoize";
import { admissionOf, type AdmissionHooks } from "./admission";
import { discovery } from "./discovery";
import { FaultPlan } from "./faults";
import type { IdentitySource } from "./identity";
import { jsonResponse, jsonWatchResponse } from "./json-responses";
import { JsonStorage } from "./json-storage";
import { MemoryStorage } from "./memory-storage";
import type { WriteContext } from "./registry-store";
import {
  deleteOptionsIn,
  objectIn,
  patchIn,
  readRequest,
  type ApiRequest,
  type Verb,
} from "./request";
import { standardResources, type ResourceDefinition } from "./resources/definitions";
import { errorResponse, objectResponse } from "./responses";
import { servedResources, type ResourcesConfig } from "./served-resources";
import type { ServerView } from "./server-view";
import { prefixOf } from "./strategy";

export interface ApiServerOptions {
  /** The standard ones unless told otherwise. */
  readonly resources?: readonly ResourceDefinition[];
  readonly admission?: AdmissionHooks;
  readonly faults?: FaultPlan;
  /** Told of each request before it is carried out. */
  readonly onRequest?: (request: ApiRequest) => void;
}

/** Who shows no certificate may do everything, and so may anybody else. */
const admin: UserInfo = { username: "kubernetes-admin", groups: ["system:masters"] };

/** A resource or one of its subresources, and its storage. */
interface Route {
  readonly served: ServedResource;
  /** Absent if the responses differ from the stored objects. */
  readonly json: JsonStorage | undefined;
}

/** Parses `GET /api/v1/pods`. Controllers repeat a few requests very often, so results are shared. */
const parseRequestLine = memoize((line): { readonly request: ApiRequest | undefined } => {
  const space = line.indexOf(" ");
  return {
    request: readRequest({ method: line.slice(0, space), url: line.slice(space + 1), headers: {} }),
  };
});

/** One life of an API server on a store that outlives it. It has no filters: neither authentication nor limits. */
export class ApiServer {
  readonly view: ServerView;
  readonly #identity: IdentitySource;
  readonly #config: Omit<ResourcesConfig, "storageFor">;
  /** Set up on first use: tests start many servers, and each serves only a few of its resources. */
  readonly #routes = new Map<ResourceDefinition, readonly Route[]>();
  /** The routes that requests have used, by group, version and resource. */
  readonly #found = new Map<string, Route>();
  readonly #faults: FaultPlan;
  readonly #onRequest: (request: ApiRequest) => void;

  constructor(
    identity: IdentitySource,
    view: ServerView,
    {
      resources = standardResources,
      admission = {},
      faults = new FaultPlan(),
      onRequest = () => {},
    }: ApiServerOptions = {},
  ) {
    this.view = view;
    this.#identity = identity;
    this.#faults = faults;
    this.#onRequest = onRequest;
    this.#config = { resources, admission: admissionOf(admission), identity };
  }

  /** Answers a request. Rejects where a connection would break. */
  readonly handle = async (http: HttpRequest): Promise<HttpResponse> => {
    try {
      const { request } = parseRequestLine(`${http.method} ${http.url}`);
      if (request === undefined) {
        const all = this.#config.resources
          .flatMap((definition) => this.#serve(definition))
          .map(({ served }) => served);
        return await discovery(all, () => true)(http, { audit: {} });
      }
      this.#onRequest(request);
      const fault = this.#faults.take(request);
      if (fault instanceof StatusError) throw fault;
      if (fault === "lost") throw new Error("the connection is lost");
      if (fault === "outrun") this.#touch(request);
      if (typeof fault === "object") await this.#identity.clock.sleep(fault.delay);
      const route = this.#route(request);
      const response =
        route.json && isPlainRead(request)
          ? jsonResponse(200, route.json.read(request))
          : await this.#carryOut(route, request, http);
      if (fault === "unanswered") throw new Error("the connection is lost");
      return response;
    } catch (error) {
      if (error instanceof StatusError) return errorResponse(error);
      throw error;
    }
  };

  /** Finds what serves a request. Throws a 404 or a 405 if nothing does. */
  #route(request: ApiRequest): Route {
    const { verb, group, version, resource, namespace, name } = request;
    const key = `${group} ${version} ${resource}`;
    let route = this.#found.get(key);
    if (route === undefined) {
      route = this.#find(request);
      if (route !== undefined) this.#found.set(key, route);
    }
    const acrossAll = verb === "list" || verb === "watch";
    if (route === undefined || (route.served.namespaced ? !namespace && !acrossAll : namespace))
      throw newGenericServerResponse({ code: 404, verb, resource: { group, resource }, name });
    if (route.served.storage[methods[verb]] === undefined)
      throw newMethodNotSupported({ group, resource }, verb);
    return route;
  }

  async #carryOut(route: Route, request: ApiRequest, http: HttpRequest): Promise<HttpResponse> {
    const { verb, namespace, name, options } = request;
    const storage = route.served.storage as Required<RESTStorage>;
    const { peer } = http;
    const user =
      peer === undefined
        ? admin
        : { username: peer.commonName, groups: [...peer.organizations, "system:authenticated"] };
    // A subresource such as `scale` may pass another object to the registry than the request's.
    const where: WriteContext =
      route.json && (verb === "create" || verb === "update")
        ? { namespace, user, reparse: () => objectIn(http) }
        : { namespace, user };
    switch (verb) {
      case "get":
        return objectResponse(200, await storage.get(where, name, options));
      case "list":
        return objectResponse(200, await storage.list(where, options));
      case "watch":
        return jsonWatchResponse(
          this.#limited(await storage.watch(where, options), options.timeoutSeconds),
        );
      case "create": {
        const object = objectIn(http);
        // A sub-resource such as pods/web/binding is created for the object in its path.
        if (name !== "") object.metadata = { ...object.metadata, name };
        return writeResponse(route, 201, await storage.create(where, object, options));
      }
      case "update": {
        const { object, created } = await storage.update(where, name, objectIn(http), options);
        return writeResponse(route, created ? 201 : 200, object);
      }
      case "patch":
        return writeResponse(
          route,
          200,
          await storage.patch(where, name, ...patchIn(http), options),
        );
      case "delete":
        return objectResponse(
          200,
          await storage.delete(where, name, deleteOptionsIn(http, request)),
        );
      case "deletecollection":
        return objectResponse(
          200,
          await storage.deleteCollection(where, deleteOptionsIn(http, request), options),
        );
    }
  }

  #find({ group, version, resource }: ApiRequest): Route | undefined {
    const slash = resource.indexOf("/");
    const plural = slash < 0 ? resource : resource.slice(0, slash);
    const definition = this.#config.resources.find(
      ({ strategy }) =>
        strategy.resource.resource === plural &&
        strategy.kind.group === group &&
        strategy.version === version,
    );
    return definition && this.#serve(definition).find(({ served }) => served.resource === resource);
  }

  /** A resource and its subresources. */
  #serve(definition: ResourceDefinition): readonly Route[] {
    let routes = this.#routes.get(definition);
    if (routes === undefined) {
      const { strategy, decorateStorage } = definition;
      const json = decorateStorage ? undefined : new JsonStorage(this.view, strategy);
      routes = servedResources({
        ...this.#config,
        resources: [definition],
        storageFor: (resource) => json ?? new MemoryStorage(this.view, resource),
      }).map((served, i) => ({
        served,
        json: i === 0 || served.resource.endsWith("/status") ? json : undefined,
      }));
      this.#routes.set(definition, routes);
    }
    return routes;
  }

  /** A watch that ends after so many seconds. */
  #limited(watch: Watch<KubernetesObject>, seconds = 0): Watch<KubernetesObject> {
    if (seconds <= 0) return watch;
    const timer = this.#identity.clock.setTimer(seconds * 1000, () => watch.stop());
    return {
      next: async () => {
        const event = await watch.next();
        if (event === undefined) timer.stop();
        return event;
      },
      stop: () => {
        timer.stop();
        watch.stop();
      },
    };
  }

  /** Writes an object as it is: it has a new version. */
  #touch({ group, resource, namespace, name }: ApiRequest): void {
    const [plural = ""] = resource.split("/");
    const { store } = this.view;
    const key = `${prefixOf({ group, resource: plural })}${namespace && `${namespace}/`}${name}`;
    const stored = store.get(key);
    if (stored !== undefined) store.put(key, JSON.parse(stored) as KubernetesObject);
  }
}

/** A name with a slash would be part of another key. The registry refuses it. */
function isPlainRead({ verb, name }: ApiRequest): boolean {
  return verb === "list" || (verb === "get" && !name.includes("/"));
}

function writeResponse({ json }: Route, status: number, object: KubernetesObject): HttpResponse {
  return json ? jsonResponse(status, json.written(object)) : objectResponse(status, object);
}

const methods: Readonly<Record<Verb, keyof RESTStorage>> = {
  get: "get",
  list: "list",
  watch: "watch",
  create: "create",
  update: "update",
  patch: "patch",
  delete: "delete",
  deletecollection: "deleteCollection",
};
