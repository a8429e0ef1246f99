import {
  deepCopy,
  isAlreadyExists,
  isConflict,
  isNotFound,
  newBadRequest,
  newConflict,
  StatusError,
  type KubernetesObject,
  type PatchOptions,
  type RequestInfo,
  type RESTStorage,
  type StorageContext,
} from "@reconcile/api";
import type { WriteContext } from "@/labs/world/apiserver/registry-store";
import { unlessUnchanged, type FieldManager } from "../fieldmanager/field-manager";
import { withManagers } from "../fieldmanager/managers";
import { DecodingError } from "../openapi/decoder";
import type { Codec } from "./codec";

export interface ApplyRequest {
  readonly info: RequestInfo;
  readonly config: KubernetesObject;
  readonly force: boolean;
  readonly codec: Codec;
  readonly fieldManager: FieldManager;
  /** Throws Forbidden unless the user may create the object. */
  readonly authorizeCreate: () => Promise<void>;
}

/** How often an apply starts over because somebody else wrote the object first. */
const maxAttempts = 10;

/** Upstream answers these mistakes with 500 and no reason. */
const failure = (message: string) => new StatusError({ status: "Failure", code: 500, message });

const typeOf = ({ apiVersion = "", kind = "" }: KubernetesObject) =>
  `${String(apiVersion).includes("/") ? "" : "/"}${apiVersion}, Kind=${kind}`;

const describe = (object: KubernetesObject) =>
  `${object.metadata?.namespace ?? ""}/${object.metadata?.name ?? ""}; ${typeOf(object)}`;

/** Refuses a configuration that is about another object, or doesn't fit the schema. */
export function checkConfig(
  config: KubernetesObject,
  { namespace, name }: RequestInfo,
  codec: Codec,
): void {
  const { apiVersion, kind, metadata } = config;
  if (apiVersion !== codec.apiVersion || kind !== codec.gvk.kind)
    throw newBadRequest(`invalid object type: ${typeOf(config)}`);
  if (metadata?.managedFields) throw newBadRequest("metadata.managedFields must be nil");
  const errors = codec.type.errorsOf(config).sort();
  if (errors.length > 0) {
    throw failure(
      `failed to create typed patch object (${describe(config)}): ${(errors.length > 1 ? ["errors:", ...errors] : errors).join("\n  ")}`,
    );
  }
  if (metadata?.name !== name) {
    throw newBadRequest(
      `the name of the object (${metadata?.name ?? ""}) does not match the name on the URL (${name})`,
    );
  }
  if (namespace !== "" && kind !== "Namespace" && (metadata.namespace || namespace) !== namespace) {
    throw newBadRequest(
      "the namespace of the provided object does not match the namespace sent on the request",
    );
  }
}

/** Server-side apply, as a create or an update of the merged object (endpoints/handlers/patch.go). */
export async function applyTo(
  storage: RESTStorage,
  request: ApplyRequest,
  context: StorageContext,
  options: PatchOptions,
): Promise<{ object: KubernetesObject; created: boolean }> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await applyOnce(storage, request, context, options);
    } catch (error) {
      const lostRace =
        isAlreadyExists(error) ||
        (isConflict(error) && /has been modified/.test((error as Error).message));
      if (!lostRace || request.config.metadata?.resourceVersion || attempt === maxAttempts)
        throw error;
    }
  }
}

async function applyOnce(
  storage: RESTStorage,
  { info, config, force, codec, fieldManager, authorizeCreate }: ApplyRequest,
  context: StorageContext,
  options: PatchOptions,
): Promise<{ object: KubernetesObject; created: boolean }> {
  const live = await storage.get!(context, info.name, {}).catch((error: unknown) => {
    if (isNotFound(error) && storage.create) return undefined;
    throw error;
  });
  const applied = fieldManager.apply(live, config, force);
  const merged = decoded(deepCopy(applied.object), codec);
  const managed: WriteContext = {
    ...context,
    manageFields: (object, current) =>
      unlessUnchanged(withManagers(object, applied.managers), current),
  };
  if (live) return storage.update!(managed, info.name, codec.keepingStored(merged, live), options);
  const { uid } = config.metadata ?? {};
  if (uid) {
    throw newConflict(
      { group: info.apiGroup, resource: info.resource },
      info.name,
      `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
    );
  }
  await authorizeCreate();
  return { object: await storage.create!(managed, merged, options), created: true };
}

function decoded(object: KubernetesObject, codec: Codec): KubernetesObject {
  try {
    return codec.decode(object).value;
  } catch (error) {
    if (!(error instanceof DecodingError)) throw error;
    const { apiVersion, kind } = object;
    throw failure(
      `failed to convert new object (${describe(object)}) to proper version: unable to convert unstructured object to ${apiVersion}, Kind=${kind}: ${error.message}`,
    );
  }
}
