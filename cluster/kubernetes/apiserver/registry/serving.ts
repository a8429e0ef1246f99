import type { Filter, KubernetesObject, ServedResource } from "@reconcile/api";
import type { Admission } from "@/labs/world/apiserver/admission";
import type { Discoverable } from "@/labs/world/apiserver/discovery";
import type { WithSpec } from "@/labs/world/apiserver/strategy";
import { warned } from "../warnings";
import type { ServedKind } from "./kind";

/** Finds a built-in kind by its group and plural, in its preferred version unless one is given. */
export type KindOf = (group: string, resource: string, version?: string) => ServedKind | undefined;

export function indexKinds(kinds: readonly ServedKind[]): KindOf {
  const index = new Map<string, ServedKind[]>();
  for (const kind of kinds) {
    const { group, resource } = kind.strategy.resource;
    index.set(`${group}/${resource}`, [...(index.get(`${group}/${resource}`) ?? []), kind]);
  }
  return (group, resource, version) =>
    index
      .get(`${group}/${resource}`)
      ?.find(({ strategy }) => !version || strategy.version === version);
}

/** Changes the warnings about an object of a built-in kind, such as `Job`. A dry run skips it. */
export type WarningRewriter = (
  warnings: readonly string[],
  write: {
    kind: string;
    object: KubernetesObject;
    old: KubernetesObject | undefined;
    user: string;
  },
) => readonly string[];

/** Adds each kind's own warnings to a write that has passed validation. */
export function withKindWarnings(
  admission: Admission,
  kindOf: KindOf,
  rewrite?: WarningRewriter,
): Admission {
  return {
    handles: (operation) => admission.handles(operation),
    admit: (attributes) => admission.admit(attributes),
    validate(attributes) {
      const { resource, subresource, object, oldObject, dryRun } = attributes;
      if (object && subresource !== "status" && subresource !== "binding") {
        const kind = kindOf(resource.group, resource.resource, resource.version);
        const own = kind?.warnings?.(object as WithSpec, oldObject as WithSpec | undefined) ?? [];
        const user = attributes.userInfo.username ?? "";
        const write = { kind: attributes.kind.kind, object, old: oldObject, user };
        attributes.warnings.push(...(kind && rewrite && !dryRun ? rewrite(own, write) : own));
      }
      return admission.validate(attributes);
    },
  };
}

/** Adds a deprecated kind's warning to every response. */
export function withDeprecations(kindOf: KindOf): Filter {
  return (next) => (request, context) => {
    const { info } = context;
    const text = info && kindOf(info.apiGroup, info.resource)?.deprecation;
    if (!text) return next(request, context);
    return next(request, context).then((response) => warned(response, [text]));
  };
}

/** Adds what kubectl looks up in discovery: short names, categories, and the kinds of subresources. */
export function discoverable(
  served: ServedResource,
  names: Pick<ServedKind, "shortNames" | "categories"> | undefined,
): Discoverable {
  const { resource } = served;
  if (resource.endsWith("/scale"))
    return { ...served, discovery: { group: "autoscaling", version: "v1", kind: "Scale" } };
  if (resource === "serviceaccounts/token")
    return { ...served, discovery: { group: "authentication.k8s.io", version: "v1" } };
  if (resource === "pods/eviction")
    return { ...served, discovery: { group: "policy", version: "v1" } };
  return {
    ...served,
    discovery: { shortNames: names?.shortNames?.slice(), categories: names?.categories?.slice() },
  };
}
