import { fieldInvalid, newBadRequest, newForbidden, newInvalid, StatusError } from "@reconcile/api";
import type {
  Authorizer,
  Clock,
  Filter,
  HttpRequest,
  HttpResponse,
  KubernetesObject,
  RequestContext,
  RequestHandler,
  RequestInfo,
  RESTStorage,
  Scale,
  ServedResource,
  UserInfo,
} from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import type { WriteContext } from "@/labs/world/apiserver/registry-store";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { builtInScale, nestedAt } from "@/labs/world/apiserver/scale";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { FieldManager, unlessUnchanged } from "../fieldmanager/field-manager";
import { withManagers } from "../fieldmanager/managers";
import { warned, type AdaptingContext } from "../warnings";
import { objectMeta, type Schemas } from "../openapi/schema";
import { applyTo, checkConfig } from "./apply";
import { checkDepth, checkTextDepth, newUnsupportedMediaType, readBody } from "./body";
import { checkStrictly, Codec, type CustomSchema, type FieldValidation } from "./codec";
import { applyPatchType, isTrue, mediaTypeOf } from "./options";
import { checkPatchShape, withMergeKeyError } from "./patch-errors";

export interface WritesConfig {
  readonly clock: Clock;
  readonly authorizer: Authorizer;
  readonly schemas: Schemas;
  readonly resources: () => readonly ServedResource[];
  readonly customSchemaOf: (resource: ServedResource) => CustomSchema | undefined;
}

/** The resource that a write is about. */
interface Target {
  /** Decodes the stored objects. */
  readonly codec: Codec;
  /** Decodes the request's body, whose kind differs for a subresource such as `scale`. */
  readonly body: Codec;
  readonly hasStatus: boolean;
  /** The field that the scale subresource sets. */
  readonly replicasPath: string;
}

/** The kinds that subresources take in place of their parent's. */
const bodyKinds: Readonly<Record<string, { group: string; version: string; kind: string }>> = {
  scale: { group: "autoscaling", version: "v1", kind: "Scale" },
  binding: { group: "", version: "v1", kind: "Binding" },
  eviction: { group: "policy", version: "v1", kind: "Eviction" },
  token: { group: "authentication.k8s.io", version: "v1", kind: "TokenRequest" },
};

/** Subresources that are not objects. */
const streams = ["exec", "attach", "portforward", "proxy"];

/** The cluster's own components send typed objects, and most of the requests. Real clients name their program. */
const isComponent = ({ username = "" }: UserInfo, { headers }: HttpRequest) =>
  headers["user-agent"] === undefined && /^system:(?!serviceaccount:)/.test(username);

function managerOf(request: HttpRequest, user: UserInfo): string {
  const named =
    queryOf(request.url).query.get("fieldManager") || request.headers["user-agent"]?.split("/")[0];
  if (named || !isComponent(user, request)) return named || "unknown";
  return user.username!.replace(/^system:node:.*/, "kubelet").replace("system:", "");
}

/**
 * What upstream's handlers of create, update and patch do besides calling the storage: decoding, field validation,
 * managed fields and server-side apply. The router between this filter and the storage may be a student's, which knows none of it.
 */
export function withWrites(config: WritesConfig): Filter {
  // The clusters in lessons and tests have no schemas, and no clients but their own code.
  if (!(objectMeta in config.schemas)) return (next) => next;
  const targets = new WeakMap<ServedResource, Target>();

  function targetOf({
    apiGroup,
    apiVersion,
    resource,
    subresource,
  }: RequestInfo): Target | undefined {
    const find = (path: string) =>
      config
        .resources()
        .find(
          (one) => one.resource === path && one.group === apiGroup && one.version === apiVersion,
        );
    const served = find(subresource ? `${resource}/${subresource}` : resource);
    if (!served || targets.has(served)) return served && targets.get(served);
    const parent = find(resource) ?? served;
    const gvk = { group: apiGroup, version: apiVersion, kind: parent.kind };
    const custom = config.customSchemaOf(parent);
    const codec = new Codec(gvk, config.schemas, custom);
    const body = bodyKinds[subresource] ? new Codec(bodyKinds[subresource], config.schemas) : codec;
    const target = {
      codec,
      body,
      hasStatus: find(`${resource}/status`) !== undefined,
      replicasPath: (custom?.scale ?? builtInScale).specReplicasPath,
    };
    targets.set(served, target);
    return target;
  }

  return (next) => (request, context) => {
    const { info, user = {} } = context;
    const isWrite = info?.isResourceRequest && ["create", "update", "patch"].includes(info.verb);
    if (!isWrite || streams.includes(info.subresource)) return next(request, context);
    const isOwn = isComponent(user, request) && mediaTypeOf(request) !== applyPatchType;
    // What a component creates is not tracked, so that ten thousand pods cost nothing here.
    const target = isOwn && info.verb === "create" ? undefined : targetOf(info);
    if (!target) return next(request, context);
    const write = new Write(config, target, request, { ...context, info, user }, next);
    return isOwn ? write.ofComponent() : write.ofClient();
  };
}

class Write {
  readonly #config: WritesConfig;
  readonly #target: Target;
  readonly #request: HttpRequest;
  readonly #context: RequestContext & { info: RequestInfo; user: UserInfo };
  readonly #next: RequestHandler;

  constructor(
    config: WritesConfig,
    target: Target,
    request: HttpRequest,
    context: RequestContext & { info: RequestInfo; user: UserInfo },
    next: RequestHandler,
  ) {
    this.#config = config;
    this.#target = target;
    this.#request = request;
    this.#context = context;
    this.#next = next;
  }

  ofComponent(): Promise<HttpResponse> {
    return this.#route(this.#request, {
      manageFields: (object, current) =>
        current?.metadata?.managedFields ? this.#tracked(object, current) : object,
    });
  }

  async ofClient(): Promise<HttpResponse> {
    const validation = {
      directive: queryOf(this.#request.url).query.get("fieldValidation") ?? "",
      warnings: [],
    };
    let response: HttpResponse;
    try {
      if (mediaTypeOf(this.#request).endsWith("json")) checkTextDepth(this.#request.body ?? "");
      if (this.#context.info.verb !== "patch") response = await this.#createOrUpdate(validation);
      else if (mediaTypeOf(this.#request) === applyPatchType)
        response = await this.#apply(validation);
      else response = await this.#patch(validation);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      response = errorResponse(error);
    }
    return warned(response, validation.warnings);
  }

  #createOrUpdate(validation: FieldValidation): Promise<HttpResponse> {
    const { codec, body } = this.#target;
    const object = body.decodeBody(readBody(this.#request, body.gvk.kind), validation);
    return this.#route(this.#withBody("application/json", object), {
      decode: (changed, current) =>
        body === codec ? codec.keepingStored(changed, current) : changed,
      manageFields: (changed, current) => this.#tracked(changed, current),
    });
  }

  async #patch(validation: FieldValidation): Promise<HttpResponse> {
    const { codec } = this.#target;
    const isStrategic = mediaTypeOf(this.#request) === "application/strategic-merge-patch+json";
    if (isStrategic && codec.isCustom) {
      throw newUnsupportedMediaType([
        "application/json-patch+json",
        "application/merge-patch+json",
        applyPatchType,
      ]);
    }
    checkPatchShape(this.#request);
    const response = await this.#route(this.#request, {
      decode: (changed, current) => {
        checkDepth(changed);
        const { uid, name = "" } = changed.metadata ?? {};
        if (uid && uid !== current.metadata?.uid) {
          throw newInvalid(codec.gvk, name, [
            fieldInvalid("metadata.uid", uid, "field is immutable"),
          ]);
        }
        const patch: unknown = isStrategic && JSON.parse(this.#request.body ?? "");
        return codec.keepingStored(codec.decodePatched(changed, patch, validation), current);
      },
      manageFields: (changed, current) => this.#tracked(changed, current),
    });
    return withMergeKeyError(response);
  }

  async #apply(validation: FieldValidation): Promise<HttpResponse> {
    const { codec, body } = this.#target;
    const { info } = this.#context;
    const { object: config, duplicates } = readBody(this.#request, body.gvk.kind);
    checkStrictly(duplicates, validation, newBadRequest);
    checkConfig(config, info, body);
    const force = isTrue(queryOf(this.#request.url).query.get("force"));
    // Every router accepts this type.
    const request = this.#withBody("application/merge-patch+json", config);
    if (info.subresource === "scale") return this.#applyScale(request, config as Scale, force);
    const apply = {
      info,
      config,
      force,
      codec,
      fieldManager: this.#fieldManager(),
      authorizeCreate: () => this.#authorizeCreate(),
    };
    let created = false;
    const response = await this.#through(request, (storage) => ({
      patch:
        storage.patch &&
        (async (context, _name, _type, _patch, options) => {
          const result = await applyTo(storage, apply, context, options);
          created = result.created;
          return result.object;
        }),
    }));
    return created && response.status === 200 ? { ...response, status: 201 } : response;
  }

  /** The scale subresource patches one field of its parent, and the applier claims that field. */
  #applyScale(request: HttpRequest, { spec }: Scale, force: boolean): Promise<HttpResponse> {
    const config =
      spec?.replicas === undefined ? {} : nestedAt(this.#target.replicasPath, spec.replicas);
    return this.#route(request, {
      manageFields: (changed, current) =>
        withManagers(changed, this.#fieldManager().apply(current, config, force).managers),
    });
  }

  async #authorizeCreate(): Promise<void> {
    const { info, user } = this.#context;
    const { apiGroup, resource, name, namespace } = info;
    const { decision } = await this.#config.authorizer.authorize({
      ...info,
      user,
      verb: "create",
      resourceRequest: true,
    });
    if (decision === "Allow") return;
    const scope = namespace ? `in the namespace "${namespace}"` : "at the cluster scope";
    throw newForbidden(
      { group: apiGroup, resource },
      name,
      `User "${user.username}" cannot create resource "${resource}" in API group "${apiGroup}" ${scope}`,
    );
  }

  #tracked<T extends KubernetesObject>(object: T, current: T | undefined): T {
    return unlessUnchanged(this.#fieldManager().update(object, current), current);
  }

  #fieldManager(): FieldManager {
    const { codec, hasStatus } = this.#target;
    return new FieldManager({
      type: codec.type,
      empty: () => codec.empty(),
      manager: managerOf(this.#request, this.#context.user),
      apiVersion: codec.apiVersion,
      subresource: this.#context.info.subresource,
      hasStatus,
      time:
        this.#context.info.subresource === "scale"
          ? undefined
          : timestamp(this.#config.clock.now()),
    });
  }

  #withBody(type: string, object: object): HttpRequest {
    return {
      ...this.#request,
      headers: { ...this.#request.headers, "content-type": type },
      body: JSON.stringify(object),
    };
  }

  /** Routes the request to its storage, which gets these hooks. */
  #route(
    request: HttpRequest,
    hooks: Pick<WriteContext, "decode" | "manageFields">,
  ): Promise<HttpResponse> {
    return this.#through(request, (storage) => ({
      create:
        storage.create &&
        ((context, ...rest) => storage.create!({ ...context, ...hooks }, ...rest)),
      update:
        storage.update &&
        ((context, ...rest) => storage.update!({ ...context, ...hooks }, ...rest)),
      patch:
        storage.patch && ((context, ...rest) => storage.patch!({ ...context, ...hooks }, ...rest)),
    }));
  }

  #through(
    request: HttpRequest,
    adapt: (storage: RESTStorage) => RESTStorage,
  ): Promise<HttpResponse> {
    const context: AdaptingContext = { ...this.#context, adapt };
    return this.#next(request, context);
  }
}
