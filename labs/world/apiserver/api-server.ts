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
import { admissionOf, type AdmissionHooks } from "./admission";
import { discovery } from "./discovery";
import { FaultPlan } from "./faults";
import type { IdentitySource } from "./identity";
import { MemoryStorage } from "./memory-storage";
import {
  deleteOptionsIn,
  objectIn,
  patchIn,
  readRequest,
  type ApiRequest,
  type Verb,
} from "./request";
import { standardResources, type ResourceDefinition } from "./resources/definitions";
import { errorResponse, objectResponse, watchResponse } from "./responses";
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

/** One life of an API server on a store that outlives it. It has no filters: neither authentication nor limits. */
export class ApiServer {
  readonly view: ServerView;
  readonly #identity: IdentitySource;
  readonly #config: ResourcesConfig;
  /** Set up on first use: tests start many servers, and each serves only a few of its resources. */
  readonly #served = new Map<ResourceDefinition, readonly ServedResource[]>();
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
    this.#config = {
      resources,
      storageFor: (resource) => new MemoryStorage(view, resource),
      admission: admissionOf(admission),
      identity,
    };
  }

  /** Answers a request. Rejects where a connection would break. */
  readonly handle = async (http: HttpRequest): Promise<HttpResponse> => {
    try {
      const request = readRequest(http);
      if (request === undefined) {
        const all = this.#config.resources.flatMap((definition) => this.#serve(definition));
        return await discovery(all, () => true)(http, { audit: {} });
      }
      this.#onRequest(request);
      const fault = this.#faults.take(request);
      if (fault instanceof StatusError) throw fault;
      if (fault === "lost") throw new Error("the connection is lost");
      if (fault === "outrun") this.#touch(request);
      if (typeof fault === "object") await this.#identity.clock.sleep(fault.delay);
      const response = await this.#carryOut(request, http);
      if (fault === "unanswered") throw new Error("the connection is lost");
      return response;
    } catch (error) {
      if (error instanceof StatusError) return errorResponse(error);
      throw error;
    }
  };

  async #carryOut(request: ApiRequest, http: HttpRequest): Promise<HttpResponse> {
    const { verb, group, resource, namespace, name, options } = request;
    const served = this.#find(request);
    const acrossAll = verb === "list" || verb === "watch";
    if (served === undefined || (served.namespaced ? !namespace && !acrossAll : namespace))
      throw newGenericServerResponse({ code: 404, verb, resource: { group, resource }, name });
    if (served.storage[methods[verb]] === undefined)
      throw newMethodNotSupported({ group, resource }, verb);
    const storage = served.storage as Required<RESTStorage>;
    const { peer } = http;
    const user =
      peer === undefined
        ? admin
        : { username: peer.commonName, groups: [...peer.organizations, "system:authenticated"] };
    const where = { namespace, user };
    switch (verb) {
      case "get":
        return objectResponse(200, await storage.get(where, name, options));
      case "list":
        return objectResponse(200, await storage.list(where, options));
      case "watch":
        return watchResponse(
          this.#limited(await storage.watch(where, options), options.timeoutSeconds),
        );
      case "create": {
        const object = objectIn(http);
        // A sub-resource such as pods/web/binding is created for the object in its path.
        if (name !== "") object.metadata = { ...object.metadata, name };
        return objectResponse(201, await storage.create(where, object, options));
      }
      case "update": {
        const { object, created } = await storage.update(where, name, objectIn(http), options);
        return objectResponse(created ? 201 : 200, object);
      }
      case "patch":
        return objectResponse(200, await storage.patch(where, name, ...patchIn(http), options));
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

  #find({ group, version, resource }: ApiRequest): ServedResource | undefined {
    const slash = resource.indexOf("/");
    const plural = slash < 0 ? resource : resource.slice(0, slash);
    const definition = this.#config.resources.find(
      ({ strategy }) =>
        strategy.resource.resource === plural &&
        strategy.kind.group === group &&
        strategy.version === version,
    );
    return definition && this.#serve(definition).find((one) => one.resource === resource);
  }

  /** A resource and its subresources. */
  #serve(definition: ResourceDefinition): readonly ServedResource[] {
    let served = this.#served.get(definition);
    if (served === undefined) {
      served = servedResources({ ...this.#config, resources: [definition] });
      this.#served.set(definition, served);
    }
    return served;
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
