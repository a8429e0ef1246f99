import { fieldInvalid, fieldRequired, isQualifiedName } from "@reconcile/api";
import type { FieldError, ResourceQuota as Base, ResourceQuotaSpec } from "@reconcile/api";
import { age, computed, name } from "@/cluster/basics/printers/columns";
import { defineKind, noGeneration } from "../kind";
import { errorsOf } from "../validation/field";
import { canonicalize, checkResourceAmount } from "../validation/quantities";

export interface ScopeRequirement {
  scopeName: string;
  operator: string;
  values?: string[];
}

export interface ResourceQuota extends Base {
  spec?: ResourceQuotaSpec & { scopeSelector?: { matchExpressions?: ScopeRequirement[] } };
}

const standardEntry =
  /^((requests\.|limits\.)?(cpu|memory|ephemeral-storage)|requests\.storage|(requests\.)?hugepages-.*|pods|resourcequotas|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$/;
const podEntry = /^(pods|(requests\.|limits\.)?(cpu|memory))$/;

/** The standard entries that each scope can limit. */
const scopes = new Map([
  ["Terminating", podEntry],
  ["NotTerminating", podEntry],
  ["BestEffort", /^pods$/],
  ["NotBestEffort", podEntry],
  ["PriorityClass", podEntry],
  ["CrossNamespacePodAffinity", podEntry],
  ["VolumeAttributesClass", /^(persistentvolumeclaims|requests\.storage)$/],
]);

export const resourceQuotas = defineKind<ResourceQuota>({
  kind: "ResourceQuota",
  resource: "resourcequotas",
  subresources: ["status"],
  shortNames: ["quota"],
  watchCache: false,
  desiredState: noGeneration,
  applyDefaults: ({ spec }) => canonicalize(spec?.hard),
  validate: ({ spec: { hard = {}, scopes = [], scopeSelector } = {} }) => [
    ...Object.entries(hard).flatMap(([entry, amount]) => [
      ...entryProblems(entry).map((problem) => fieldInvalid(`spec.hard[${entry}]`, entry, problem)),
      ...errorsOf(amount, `spec.hard[${entry}]`, (field) => checkResourceAmount(entry, field)),
    ]),
    ...validateScopes(scopes, hard, "spec.scopes", scopes),
    ...validateSelector(scopeSelector?.matchExpressions ?? [], hard),
  ],
  validateUpdate({ spec: { scopes = [] } = {} }, { spec: { scopes: old = [] } = {} }) {
    const isSame = [...scopes].sort().join() === [...old].sort().join();
    return isSame ? [] : [fieldInvalid("spec.scopes", scopes, "field is immutable")];
  },
  warnings: notSimulated,
  columns: [name, usageColumn("Request", false), usageColumn("Limit", true), age],
});

function notSimulated({ spec = {} }: ResourceQuota): string[] {
  const { hard = {}, scopes = [], scopeSelector } = spec;
  const selected = (scopeSelector?.matchExpressions ?? []).map(({ scopeName }) => scopeName);
  const warnings = Object.keys(hard)
    .filter((entry) => entry.endsWith(".deviceclass.resource.k8s.io/devices"))
    .map((entry) => `spec.hard[${entry}] is not simulated: this limit is not enforced`);
  if ([...scopes, ...selected].includes("VolumeAttributesClass"))
    warnings.push("the scope VolumeAttributesClass is not simulated: this quota limits nothing");
  return warnings;
}

function usageColumn(title: string, ofLimits: boolean) {
  return computed<ResourceQuota>(title, ({ status: { hard = {}, used } = {} }) =>
    Object.keys(hard)
      .sort()
      .filter((entry) => entry.startsWith("limits.") === ofLimits)
      .map((entry) => `${entry}: ${used?.[entry] ?? 0}/${hard[entry]}`)
      .join(", "),
  );
}

function entryProblems(entry: string): string[] {
  const problems = isQualifiedName(entry);
  if (entry.includes("/") || standardEntry.test(entry)) return problems;
  if (problems.length === 0 && entry !== "storage")
    problems.push("must be a standard resource type or fully qualified");
  return [...problems, "must be a standard resource for quota"];
}

function validateScopes(
  names: readonly string[],
  hard: object,
  path: string,
  shown: unknown,
): FieldError[] {
  const entries = Object.keys(hard).filter((entry) => standardEntry.test(entry));
  const problems: string[] = names.flatMap((scope) => {
    const allowed = scopes.get(scope);
    if (!allowed) return "unsupported scope";
    return entries.every((entry) => allowed.test(entry))
      ? []
      : "unsupported scope applied to resource";
  });
  if (names.some((scope) => names.includes(`Not${scope}`))) problems.push("conflicting scopes");
  return problems.map((problem) => fieldInvalid(path, shown, problem));
}

function validateSelector(requirements: readonly ScopeRequirement[], hard: object): FieldError[] {
  const path = "spec.scopeSelector.matchExpressions";
  const names = requirements.map(({ scopeName }) => scopeName);
  const errors = validateScopes(names, hard, path, requirements);
  for (const { scopeName, operator, values = [] } of requirements) {
    const invalid = (field: string, value: unknown, why: string) =>
      errors.push(fieldInvalid(`${path}.${field}`, value, why));
    if (!scopeName.endsWith("Class") && operator !== "Exists") {
      invalid(
        "operator",
        operator,
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
      );
    }
    if (operator === "In" || operator === "NotIn") {
      if (values.length === 0) {
        errors.push(
          fieldRequired(
            `${path}.values`,
            "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
          ),
        );
      }
    } else if (operator !== "Exists" && operator !== "DoesNotExist") {
      invalid("operator", operator, "not a valid selector operator");
    } else if (values.length > 0) {
      invalid(
        "values",
        values,
        "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
      );
    }
  }
  return errors;
}
