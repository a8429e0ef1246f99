import { parseResourceList, podLimits, podRequests } from "@reconcile/api";
import type {
  AdmissionAttributes,
  AdmissionPlugin,
  LimitRange,
  LimitRangeItem,
  PersistentVolumeClaim,
  Pod,
  Quantities,
} from "@reconcile/api";
import { forbidden, inNamespace, isFor, type InformerOf } from "./plugin";

/** Gives containers the default resources of their namespace, and keeps pods and claims within its bounds (plugin/pkg/admission/limitranger). */
export function limitRanger(informerOf: InformerOf): AdmissionPlugin {
  const ranges = informerOf<LimitRange>("limitranges");
  const isNewPod = (attributes: AdmissionAttributes) =>
    attributes.operation === "CREATE" && isFor(attributes, "pods");
  return {
    name: "LimitRanger",
    handles: (operation) => operation === "CREATE" || operation === "UPDATE",
    async admit(attributes) {
      if (!isNewPod(attributes)) return;
      for (const { spec } of inNamespace(ranges, attributes.namespace))
        applyDefaults(attributes.object as Pod, spec?.limits ?? []);
    },
    async validate(attributes) {
      const { object, oldObject, namespace } = attributes;
      const isClaim = isFor(attributes, "persistentvolumeclaims");
      if (!(isClaim || isNewPod(attributes)) || oldObject?.metadata?.deletionTimestamp) return;
      for (const { spec } of inNamespace(ranges, namespace)) {
        const found = (spec?.limits ?? []).flatMap((item) =>
          isClaim
            ? claimProblems(object as PersistentVolumeClaim, item)
            : podProblems(object as Pod, item),
        );
        const problems = [...new Set(found)];
        if (problems.length > 0) {
          throw forbidden(
            attributes,
            problems.length === 1 ? problems[0]! : `[${problems.join(", ")}]`,
          );
        }
      }
    },
  };
}

function applyDefaults({ metadata = {}, spec }: Pod, items: readonly LimitRangeItem[]): void {
  const item = items.find(({ type }) => type === "Container");
  const defaults = [
    ["request", "requests", item?.defaultRequest],
    ["limit", "limits", item?.default],
  ] as const;
  const lists = { container: spec?.containers, "init container": spec?.initContainers };
  const notes: string[] = [];
  for (const [role, containers = []] of Object.entries(lists)) {
    for (const container of containers) {
      for (const [word, field, amounts = {}] of defaults) {
        const own = container.resources?.[field] ?? {};
        const missing = Object.keys(amounts).filter((name) => !(name in own));
        if (missing.length === 0) continue;
        container.resources = { ...container.resources, [field]: { ...amounts, ...own } };
        notes.push(`${missing.sort().join(", ")} ${word} for ${role} ${container.name}`);
      }
    }
  }
  if (notes.length > 0) {
    metadata.annotations = {
      ...metadata.annotations,
      "kubernetes.io/limit-ranger": `LimitRanger plugin set: ${notes.join("; ")}`,
    };
  }
}

function podProblems(pod: Pod, item: LimitRangeItem): string[] {
  const options = { excludeOverhead: true };
  if (item.type === "Pod")
    return problemsOf(item, podRequests(pod, options), podLimits(pod, options));
  if (item.type !== "Container") return [];
  return [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])].flatMap(
    ({ resources }) =>
      problemsOf(
        item,
        parseResourceList(resources?.requests),
        parseResourceList(resources?.limits),
      ),
  );
}

/** A claim has no limit that the user sets, so both bounds apply to its request. */
function claimProblems({ spec }: PersistentVolumeClaim, item: LimitRangeItem): string[] {
  if (item.type !== "PersistentVolumeClaim") return [];
  return problemsOf(item, parseResourceList(spec?.resources?.requests));
}

function problemsOf(item: LimitRangeItem, requests: Quantities, limits?: Quantities): string[] {
  const amounts = { request: requests, limit: limits ?? {} };
  /** The first of the two amounts is required. */
  const bounded = (bound: "min" | "max", order: readonly ("request" | "limit")[]) =>
    Object.entries(parseResourceList(item[bound])).flatMap(([name, enforced]) => {
      const rule = `${bound}imum ${name} usage per ${item.type} is ${enforced}`;
      if (!amounts[order[0]!][name]) return `${rule}.  No ${order[0]} is specified`;
      const broken = order.find(
        (which) => amounts[which][name]?.cmp(enforced) === (bound === "min" ? -1 : 1),
      );
      return broken ? `${rule}, but ${broken} is ${amounts[broken][name]}` : [];
    });
  const ratios = Object.entries(parseResourceList(limits && item.maxLimitRequestRatio)).flatMap(
    ([name, enforced]) => {
      const rule = `${name} max limit to request ratio per ${item.type} is ${enforced}`;
      const milli = (which: "request" | "limit") => amounts[which][name]?.milliValue() ?? 0;
      const unset = (["request", "limit"] as const).find((which) => milli(which) === 0);
      if (unset) return `${rule}, but no ${unset} is specified or ${unset} is 0`;
      const ratio = milli("limit") / milli("request");
      return ratio * 1000 > enforced.milliValue()
        ? `${rule}, but provided ratio is ${ratio.toFixed(6)}`
        : [];
    },
  );
  return [
    ...bounded("min", ["request", "limit"]),
    ...bounded("max", limits ? ["limit", "request"] : ["request"]),
    ...ratios,
  ];
}
