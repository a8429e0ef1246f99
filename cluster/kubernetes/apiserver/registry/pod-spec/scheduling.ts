// Affinity, topology spread and tolerations.
import { isDNS1123Label, isDNS1123Subdomain, isValidLabelValue } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import { checkLabelSelector } from "../validation/common";
import type { Field, Sent } from "../validation/field";
import { isQualifiedName } from "../validation/formats";

type Requirement = Field<Sent<k8s.V1NodeSelectorRequirement>>;
export const required = "requiredDuringSchedulingIgnoredDuringExecution";
export const preferred = "preferredDuringSchedulingIgnoredDuringExecution";

const checkWeight = (weight: Field<number>) => weight.between(1, 100, "must be in the range 1-100");

function checkLabelRequirement(requirement: Requirement, checksValues: boolean): void {
  const values = requirement.at("values");
  const count = values.value?.length ?? 0;
  switch (requirement.value?.operator) {
    case "In":
    case "NotIn":
      values.require("must be specified when `operator` is 'In' or 'NotIn'");
      break;
    case "Exists":
    case "DoesNotExist":
      if (count > 0)
        values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
      break;
    case "Gt":
    case "Lt":
      if (count !== 1)
        values.required("must be specified single value when `operator` is 'Lt' or 'Gt'");
      break;
    default:
      requirement.at("operator").invalid("not a valid selector operator");
  }
  requirement.at("key").check(isQualifiedName);
  if (checksValues) for (const value of values.items()) value.check(isValidLabelValue);
}

function checkFieldRequirement(requirement: Requirement): void {
  const { operator, key, values = [] } = requirement.value ?? {};
  if (operator !== "In" && operator !== "NotIn") {
    requirement.at("operator").invalid("not a valid selector operator");
  } else if (values.length !== 1) {
    requirement
      .at("values")
      .required(
        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
      );
  }
  if (key !== "metadata.name") requirement.at("key").invalid("not a valid field selector key");
  else for (const value of requirement.at("values").items()) value.check(isDNS1123Subdomain);
}

function checkNodeSelectorTerm(
  term: Field<Sent<k8s.V1NodeSelectorTerm>>,
  checksValues: boolean,
): void {
  for (const requirement of term.at("matchExpressions").items())
    checkLabelRequirement(requirement, checksValues);
  term.at("matchFields").items().forEach(checkFieldRequirement);
}

export function checkNodeSelector(selector: Field<Sent<k8s.V1NodeSelector>>): void {
  const terms = selector.at("nodeSelectorTerms");
  terms.require("must have at least one node selector term");
  for (const term of terms.items()) checkNodeSelectorTerm(term, true);
}

function checkPodAffinityTerm(term: Field<Sent<k8s.V1PodAffinityTerm>>): void {
  checkLabelSelector(term.at("labelSelector"));
  checkLabelSelector(term.at("namespaceSelector"));
  for (const name of term.value?.namespaces ?? [])
    term.child("namespace", name).check(isDNS1123Label);
  term.at("topologyKey").require("can not be empty");
  term.at("topologyKey").check(isQualifiedName);
}

export function checkAffinity(affinity: Field<Sent<k8s.V1Affinity>>): void {
  const nodes = affinity.at("nodeAffinity");
  nodes.at(required).ifSet(checkNodeSelector);
  for (const term of nodes.at(preferred).items()) {
    checkWeight(term.at("weight"));
    checkNodeSelectorTerm(term.at("preference"), false);
  }
  for (const pods of [affinity.at("podAffinity"), affinity.at("podAntiAffinity")]) {
    pods.at(required).items().forEach(checkPodAffinityTerm);
    for (const term of pods.at(preferred).items()) {
      checkWeight(term.at("weight"));
      checkPodAffinityTerm(term.at("podAffinityTerm"));
    }
  }
}

export function checkTopologySpread(
  constraints: Field<Sent<k8s.V1TopologySpreadConstraint>[]>,
): void {
  for (const [i, constraint] of constraints.items().entries()) {
    const { topologyKey = "", whenUnsatisfiable = "", minDomains } = constraint.value ?? {};
    constraint.at("maxSkew").between(1, Infinity, "must be greater than zero");
    constraint.at("topologyKey").require("can not be empty");
    constraint.at("whenUnsatisfiable").oneOf(["DoNotSchedule", "ScheduleAnyway"]);
    const later = constraints.value!.slice(i + 1);
    if (
      later.some(
        (other) =>
          other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable,
      )
    ) {
      constraint
        .child("{topologyKey, whenUnsatisfiable}")
        .duplicate(`{${topologyKey}, ${whenUnsatisfiable}}`);
    }
    if (minDomains !== undefined) {
      constraint.at("minDomains").between(1, Infinity, "must be greater than zero");
      if (whenUnsatisfiable !== "DoNotSchedule") {
        constraint
          .at("minDomains")
          .invalid(
            `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`,
          );
      }
    }
    constraint.at("nodeAffinityPolicy").oneOfIfSet(["Honor", "Ignore"]);
    constraint.at("nodeTaintsPolicy").oneOfIfSet(["Honor", "Ignore"]);
    checkLabelSelector(constraint.at("labelSelector"));
  }
}

export const taintEffects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

export function checkToleration(toleration: Field<Sent<k8s.V1Toleration>>): void {
  const { key, operator = "", value = "", effect, tolerationSeconds } = toleration.value ?? {};
  toleration.at("key").checkUnlessEmpty(isQualifiedName);
  if (!key && operator !== "Exists") {
    toleration
      .at("operator")
      .invalid(
        'operator must be Exists when `key` is empty, which means "match all values and all keys"',
      );
  }
  if (tolerationSeconds !== undefined && effect !== "NoExecute")
    toleration.at("effect").invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
  // Upstream reports a bad value on the operator.
  if (operator === "" || operator === "Equal")
    toleration.child("operator", value).check(isValidLabelValue);
  else if (operator !== "Exists") toleration.at("operator").notSupported(["Equal", "Exists"]);
  else if (value)
    toleration.at("operator").invalid("value must be empty when `operator` is 'Exists'", value);
  if (effect) toleration.at("effect").oneOf(taintEffects);
}
