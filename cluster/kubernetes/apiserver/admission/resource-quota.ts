import { addQuantities, formatResourceList, isConflict, parseResourceList } from "@reconcile/api";
import type { AdmissionAttributes, AdmissionPlugin, Pod, Quantities } from "@reconcile/api";
import { ignoreNotFound, nameOf } from "@/cluster/basics/objects/objects";
import type { LoopbackClient } from "../loopback";
import { chargedTo, isInScope, resourceName, usageOf } from "../quota/usage";
import type { ResourceQuota } from "../registry/core/resource-quota";
import { forbidden, inNamespace, type InformerOf } from "./plugin";

/** Only the controller and other API servers compete for a quota's status. */
const maxAttempts = 5;

/**
 * Refuses what would exceed a quota, and adds everything else to the quota's `status.used` before the object is stored
 * (k8s.io/apiserver/pkg/admission/plugin/resourcequota). The controller corrects the status if the write then fails.
 */
export function resourceQuotaAdmission(
  informerOf: InformerOf,
  client: LoopbackClient,
): AdmissionPlugin {
  const cache = informerOf<ResourceQuota>("resourcequotas");
  /** The requests of a namespace take turns, so that a burst of them doesn't end in conflicts. */
  const lastInLine = new Map<string, Promise<unknown>>();

  async function charge(attributes: AdmissionAttributes, names: readonly string[]): Promise<void> {
    let left = names;
    for (let attempt = 1; left.length > 0; attempt++) {
      const quotas = await Promise.all(
        left.map((name) =>
          client
            .getIn<ResourceQuota>("resourcequotas", attributes.namespace, name)
            .catch(ignoreNotFound),
        ),
      );
      // All of them have to agree before any is charged.
      const updates = quotas.flatMap((quota) => (quota && charged(quota, attributes)) ?? []);
      if (attributes.dryRun) return;
      const conflicts: string[] = [];
      for (const quota of updates) {
        await client.updateStatus("resourcequotas", quota).catch((error: unknown) => {
          if (!isConflict(error) || attempt === maxAttempts) throw error;
          conflicts.push(nameOf(quota));
        });
      }
      left = conflicts;
    }
  }

  return {
    name: "ResourceQuota",
    handles: (operation) => operation === "CREATE" || operation === "UPDATE",
    async validate(attributes) {
      const { namespace, subresource, operation, resource } = attributes;
      const mayGrow = ["services", "persistentvolumeclaims"].includes(resource.resource);
      if (subresource !== "" || (operation === "UPDATE" && !mayGrow)) return;
      const names = inNamespace(cache, namespace)
        .filter(({ spec }) => entriesFor(spec?.hard, resourceName(resource)).length > 0)
        .map(nameOf)
        .sort();
      if (names.length === 0) return;
      const turn = (lastInLine.get(namespace) ?? Promise.resolve()).then(() =>
        charge(attributes, names),
      );
      const settled = turn.catch(() => {});
      lastInLine.set(namespace, settled);
      await settled;
      if (lastInLine.get(namespace) === settled) lastInLine.delete(namespace);
      return turn;
    },
  };
}

const entriesFor = (hard: object = {}, resource: string): string[] =>
  Object.keys(hard)
    .filter((entry) => chargedTo(entry) === resource)
    .sort();

/** The quota with the request's usage added; undefined if that changes nothing. Throws if the quota refuses. */
function charged(quota: ResourceQuota, attributes: AdmissionAttributes): ResourceQuota | undefined {
  const { object = {}, oldObject } = attributes;
  const resource = resourceName(attributes.resource);
  const entries = entriesFor(quota.status?.hard, resource);
  if (entries.length === 0 || !isInScope(quota, resource, object)) return undefined;
  const unspecified = resource === "pods" ? unspecifiedIn(object, entries) : [];
  if (unspecified.length > 0) {
    throw forbidden(
      attributes,
      `failed quota: ${nameOf(quota)}: must specify ${unspecified.join("; ")}`,
    );
  }
  const hard = parseResourceList(quota.status?.hard);
  const used = parseResourceList(quota.status?.used);
  if (entries.some((entry) => !used[entry])) {
    throw forbidden(
      attributes,
      `status unknown for quota: ${nameOf(quota)}, resources: ${entries.join(",")}`,
    );
  }
  const after = usageOf(resource, object);
  const before = oldObject && usageOf(resource, oldObject);
  const requested: Quantities = {};
  for (const entry of entries) {
    const more = before?.[entry] ? after[entry]?.sub(before[entry]) : after[entry];
    if (more && more.sign() > 0) requested[entry] = more;
  }
  const total = addQuantities(used, requested);
  const exceeded = Object.keys(requested).filter((entry) => total[entry]!.cmp(hard[entry]!) > 0);
  const list = (amounts: Quantities) =>
    exceeded.map((entry) => `${entry}=${amounts[entry]}`).join(",");
  if (exceeded.length > 0) {
    throw forbidden(
      attributes,
      `exceeded quota: ${nameOf(quota)}, requested: ${list(requested)}, used: ${list(used)}, limited: ${list(hard)}`,
    );
  }
  if (Object.keys(requested).length === 0) return undefined;
  return { ...quota, status: { ...quota.status, used: formatResourceList(total) } };
}

/** A quota on CPU or memory can only work if every container says how much it needs. */
function unspecifiedIn({ spec }: Pod, entries: readonly string[]): string[] {
  if (spec?.resources?.requests || spec?.resources?.limits) return [];
  return entries.flatMap((entry) => {
    const [, field = "requests", name] = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(entry) ?? [];
    if (name === undefined) return [];
    const lacking = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]
      .filter(({ resources }) => resources?.[field as "requests" | "limits"]?.[name] === undefined)
      .map((container) => container.name);
    return lacking.length > 0 ? `${entry} for: ${lacking.sort().join(",")}` : [];
  });
}
