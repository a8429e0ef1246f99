import { isConflict, StatusError, type KubernetesObject } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { withFlags, type Commands, type Invocation } from "./command";
import { whenDoing } from "./errors";
import { printObject, toJson } from "./output";
import { forEachManifest, type Target } from "./targets";
import { getCurrentObject } from "./waiting";
import {
  create,
  dryRunOf,
  jsonPatch,
  patch,
  patchBetween,
  report,
  writeQuery,
  writing,
} from "./writes";

export const lastApplied = "kubectl.kubernetes.io/last-applied-configuration";

const conflictAdvice = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

type Applied = readonly [result: Target, verb: string];

/** The object with a copy of itself in an annotation, from which the next apply learns what was removed. */
export function withLastApplied(object: KubernetesObject): KubernetesObject {
  const { [lastApplied]: _, ...others } = object.metadata?.annotations ?? {};
  const withAnnotations = (annotations: Record<string, string>) => ({
    ...object,
    metadata: { ...object.metadata, annotations },
  });
  return withAnnotations({ ...others, [lastApplied]: `${toJson(withAnnotations(others))}\n` });
}

function identityOf({ resource: { group, version, name: plural, kind }, name, namespace }: Target) {
  const type = `Resource: "${group}/${version}, Resource=${plural}", GroupVersionKind: "${group}/${version}, Kind=${kind}"`;
  return `${type}\nName: "${name}", Namespace: "${namespace}"`;
}

/** @param annotate returns the object as it is to be stored */
async function applyOnClient(
  originalCall: Invocation,
  target: Target,
  annotate: typeof withLastApplied,
): Promise<Applied> {
  const call = withFlags(originalCall, {
    "field-manager": originalCall.flag("field-manager") ?? "kubectl-client-side-apply",
  });
  const { resource, name, source } = target;
  const object = annotate(target.object);
  const live = await getCurrentObject(call, target).catch(
    whenDoing(
      `retrieving current configuration of:\n${identityOf(target)}\nfrom server for:`,
      source,
    ),
  );
  if (!live) {
    return [
      await create(call, { ...target, object }).catch(whenDoing("creating", source)),
      "created",
    ];
  }
  const previous = live.metadata?.annotations?.[lastApplied];
  if (previous === undefined && dryRunOf(call) === "none") {
    call.warn(
      `Warning: resource ${resource.name}/${name} is missing the ${lastApplied} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  }
  const change = patchBetween(JSON.parse(previous ?? "{}") as object, object, live);
  if (!change) return [{ ...target, object: live }, "unchanged"];
  if (dryRunOf(call) === "client") return [{ ...target, object }, "configured"];
  const patched = await patch(call, target, change.body, change.contentType)
    .catch(whenDoing("patching", source))
    .catch(
      whenDoing(
        `applying patch:\n${toJson(change.body)}\nto:\n${identityOf(target)}\nfor:`,
        source,
      ),
    );
  if (live.metadata?.deletionTimestamp)
    call.warn(`Warning: Detected changes to resource ${name} which is currently being deleted.`);
  return [patched, "configured"];
}

function union(a: unknown, b: unknown): unknown {
  if (!isMap(a) || !isMap(b)) return a ?? b;
  return Object.fromEntries(Object.keys({ ...a, ...b }).map((key) => [key, union(a[key], b[key])]));
}

/** Hands the fields of earlier client-side applies to `manager`, so that it can remove them. Undefined if there are none. */
function upgradedManagedFields({ metadata }: KubernetesObject, manager: string) {
  const entries = metadata?.managedFields ?? [];
  const applyEntry = entries.find((one) => one.manager === manager && one.operation === "Apply");
  const clientSideEntries = entries.filter(
    (one) => one.operation === "Update" && JSON.stringify(one).includes(`"f:${lastApplied}"`),
  );
  if (!applyEntry || clientSideEntries.length === 0) return undefined;
  const fieldsV1 = clientSideEntries.reduce<unknown>(
    (all, one) => union(all, one.fieldsV1),
    applyEntry.fieldsV1,
  );
  return entries
    .filter((one) => !clientSideEntries.includes(one))
    .map((one) => (one === applyEntry ? { ...applyEntry, fieldsV1 } : one));
}

async function applyOnServer(call: Invocation, target: Target): Promise<Applied> {
  const manager = call.flag("field-manager") ?? "kubectl";
  const send = (body: object, fieldManager = manager) =>
    call.api
      .json("PATCH", target.path, {
        body,
        contentType: "application/apply-patch+yaml",
        query: { ...writeQuery(call), fieldManager, force: String(call.has("force-conflicts")) },
      })
      .catch((error: unknown) => {
        throw error instanceof StatusError && isConflict(error)
          ? new Error(`${error.message}\n${conflictAdvice}`)
          : error;
      });
  let object = await send(target.object);
  if (dryRunOf(call) === "none" && upgradedManagedFields(object, manager)) {
    const { apiVersion, kind, metadata } = object;
    const annotations = { [lastApplied]: metadata?.annotations?.[lastApplied] };
    // With an owner of its own, the annotation survives for a later client-side apply.
    if (manager === "kubectl") {
      object = await send(
        { apiVersion, kind, metadata: { name: target.name, annotations } },
        "kubectl-last-applied",
      );
    }
    const operations = [
      {
        op: "replace",
        path: "/metadata/managedFields",
        value: upgradedManagedFields(object, manager),
      },
      { op: "replace", path: "/metadata/resourceVersion", value: object.metadata?.resourceVersion },
    ];
    await patch(call, target, operations, jsonPatch);
    object = await send(target.object);
  }
  return [{ ...target, object }, "serverside-applied"];
}

export function checkFlags(call: Invocation): void {
  if (!call.has("filename")) throw new Error("must specify one of -f and -k");
  if (call.has("force-conflicts") && !call.has("server-side"))
    throw new Error("--force-conflicts only works with --server-side");
  if (call.has("server-side") && dryRunOf(call) === "client") {
    throw new Error(
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    );
  }
}

export async function apply(
  call: Invocation,
  target: Target,
  annotate = withLastApplied,
): Promise<Applied> {
  const { generateName } = target.object.metadata ?? {};
  if (!target.name) {
    throw new Error(
      generateName
        ? `from ${generateName}: cannot use generate name with apply`
        : "resource name may not be empty",
    );
  }
  return call.has("server-side")
    ? applyOnServer(call, target)
    : applyOnClient(call, target, annotate);
}

/** The flags that `apply` and `diff` share, in the format of `Command.flags`. */
export const applying = "filename|f= server-side force-conflicts";

export const applyCommands: Commands = {
  apply: {
    summary: { en: "Make the cluster match a file", zh: "让集群中的对象与文件一致" },
    usage: "-f FILE [--server-side [--force-conflicts]] [--dry-run=client|server]",
    flags: `${applying} validate ${writing}`,
    defaults: { validate: "strict", "field-manager": undefined },
    async run(call) {
      if (call.args[0]?.endsWith("-last-applied")) {
        throw new Error(
          `"kubectl apply ${call.args[0]}" is not simulated. "kubectl get -o yaml" shows the annotation.`,
        );
      }
      checkFlags(call);
      const printsObjects = (call.flag("output") ?? "name") !== "name";
      const objects: KubernetesObject[] = [];
      await forEachManifest(call, async (target) => {
        const [result, verb] = await apply(call, target);
        if (printsObjects) objects.push(result.object);
        else report(call, result, verb);
      }).finally(() => objects[0] && printObject(call, objects[1] ? objects : objects[0]));
    },
  },
};
