import type { KubernetesObject } from "@reconcile/api";
import { apiVersionOf, pathOf, qualifiedKind, type Resource } from "./api";
import type { Invocation } from "./command";
import { forEach } from "./errors";
import { readManifests } from "./manifests";

/** What a command line refers to: one object, or all of a type. */
export interface Reference {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name?: string;
  /** The file that it comes from. */
  readonly source?: string;
}

export interface Target<T = KubernetesObject> extends Reference {
  readonly name: string;
  readonly object: T;
  readonly path: string;
  /** `deployment.apps/web` */
  readonly label: string;
}

/** The flags that select objects, in the format of `Command.flags`. */
export const selecting = "selector|l= filename|f= all";

export function targetOf<T extends KubernetesObject>(
  resource: Resource,
  object: T,
  defaultNamespace = "",
): Target<T> {
  const { name = "", namespace = defaultNamespace } = object.metadata ?? {};
  return {
    resource,
    object,
    name,
    namespace,
    path: pathOf(resource, namespace, name),
    label: `${qualifiedKind(resource)}/${name}`,
  };
}

/** An object that is not on the server yet, in the namespace that it is meant for. */
export async function manifestTarget(
  call: Invocation,
  object: KubernetesObject,
  source?: string,
): Promise<Target> {
  const { kind, apiVersion } = object;
  const { name = "", namespace = "" } = object.metadata ?? {};
  const [resource] = await call.api.resources(
    (one) => one.kind === kind && apiVersionOf(one) === apiVersion,
  );
  if (!resource) {
    throw new Error(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${source ?? ""}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    );
  }
  if (resource.namespaced && namespace && call.has("namespace") && namespace !== call.namespace) {
    throw new Error(
      `the namespace from the provided object "${namespace}" does not match the namespace "${call.namespace}". You must pass '--namespace=${namespace}' to perform this operation.`,
    );
  }
  // Generated manifests get a namespace only on request, so that they can be applied anywhere.
  const getsNamespace = resource.namespaced && (source !== undefined || call.has("namespace"));
  const { namespace: _, ...metadata } = object.metadata ?? {};
  const withNamespace = {
    ...object,
    metadata: { ...metadata, ...(getsNamespace && { namespace: namespace || call.namespace }) },
  };
  return {
    ...targetOf(resource, withNamespace, resource.namespaced ? call.namespace : ""),
    source,
  };
}

/** Acts on each object in the files of `-f`, even if some fail. */
export const forEachManifest = (call: Invocation, action: (target: Target) => Promise<void>) =>
  forEach(readManifests(call), async ({ object, source }) =>
    action(await manifestTarget(call, object, source)),
  );

/** Reads `pods`, `pods,svc`, `all`, `pod a b`, `pod/a svc/b` or `-f file`. */
export async function readReferences(call: Invocation, args = call.args): Promise<Reference[]> {
  const { api, namespace } = call;
  if (call.has("filename")) {
    return Promise.all(
      readManifests(call).map(({ object, source }) => manifestTarget(call, object, source)),
    );
  }
  const [types, ...names] = args;
  if (!types) {
    throw new Error(
      'You must specify the type of resource. Use "kubectl api-resources" for a complete list.',
    );
  }
  if (!namespace && (names.length > 0 || types.includes("/")))
    throw new Error("a resource cannot be retrieved by name across all namespaces");
  const found: Reference[] = [];
  if (types.includes("/")) {
    for (const [type = "", name] of args.map((one) => one.split("/"))) {
      if (!name)
        throw new Error("arguments in resource/name form must have a single resource and name");
      found.push({ resource: await api.resource(type), namespace, name });
    }
    return found;
  }
  for (const type of types.split(",")) {
    const resources =
      type === "all"
        ? await api.resources((one) => one.categories?.includes(type) ?? false)
        : [await api.resource(type)];
    // A kind that is served in several versions is listed once, in the preferred one.
    const isFirst = (one: (typeof resources)[number]) =>
      resources.find(({ group, name }) => group === one.group && name === one.name) === one;
    for (const resource of resources.filter(isFirst)) {
      for (const name of names.length > 0 ? names : [undefined])
        found.push({ resource, namespace, name });
    }
  }
  return found;
}

export const selectorsOf = ({ flag }: Invocation) => ({
  labelSelector: flag("selector"),
  fieldSelector: flag("field-selector"),
});

/** The path of an object or a list, or of the subresource that `--subresource` names. */
export const pathFor = ({ flag }: Invocation, { resource, namespace, name }: Reference) =>
  pathOf(resource, namespace, name) +
  (name && flag("subresource") ? `/${flag("subresource")}` : "");

export async function fetchAll<T extends KubernetesObject>(
  call: Invocation,
  wanted: readonly Reference[],
): Promise<Target<T>[]> {
  const found = await Promise.all(
    wanted.map(async (reference) => {
      const { resource, name, source } = reference;
      const path = pathFor(call, reference);
      if (name)
        return [{ ...targetOf(resource, await call.api.json<T>("GET", path)), path, source }];
      // The items of a list may leave out their type.
      const type = { apiVersion: apiVersionOf(resource), kind: resource.kind };
      const items = await call.api.list<T>(path, selectorsOf(call));
      return items.map((object) => targetOf(resource, { ...type, ...object }));
    }),
  );
  return found.flat();
}

/** Changing all objects of a type takes `--all` or a selector. */
async function loadSelected<T>(
  call: Invocation,
  args: readonly string[],
  load: (wanted: Reference[]) => Promise<T[]>,
): Promise<T[]> {
  const wanted = await readReferences(call, args);
  if (wanted.some(({ name }) => !name) && !["all", "selector", "field-selector"].some(call.has))
    throw new Error("resource(s) were provided, but no name was specified");
  const found = await load(wanted);
  if (found.length === 0) call.print("No resources found");
  return found;
}

/** The objects that a command changes. */
export const targets = <T extends KubernetesObject>(call: Invocation, args = call.args) =>
  loadSelected(call, args, (wanted) => fetchAll<T>(call, wanted));

/** Like `targets`, but doesn't read the objects whose names are known. */
export const namedReferences = (call: Invocation) =>
  loadSelected<Reference>(call, call.args, async (wanted) =>
    wanted.every(({ name }) => name) ? wanted : fetchAll(call, wanted),
  );
