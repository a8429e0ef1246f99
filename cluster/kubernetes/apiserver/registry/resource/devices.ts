// The parts that the kinds of resource.k8s.io share (pkg/apis/resource/validation).
import { isDNS1123Label, isDNS1123Subdomain, type KubernetesObject } from "@reconcile/api";
import type { DeviceSelector, ResourceClaim } from "@/labs/gpus/solution/resources";
import { CompileError } from "../../cel/checker";
import { compileSelector } from "../../cel/device-selector";
import { defineKind, type KindOptions, type ServedKind } from "../kind";
import type { Field, Sent } from "../validation/field";

export type ClaimSpec = Sent<ResourceClaim["spec"]>;

const maxExpressionLength = 10 * 1024;

/** Most clusters have no devices, so these kinds cost nothing at boot. */
export const defineDeviceKind = <T extends KubernetesObject>(
  options: KindOptions<T>,
): ServedKind => ({
  ...defineKind({ ...options, group: "resource.k8s.io", watchCache: false }),
  isRarelyUsed: true,
});

/** Refuses the fields that would change an allocation in Kubernetes, and that our scheduler doesn't know. */
export function refuseNotSimulated<T>(parent: Field<T>, ...names: string[]): void {
  for (const name of names) {
    const field = parent.child(name, (parent.value as Record<string, unknown> | undefined)?.[name]);
    if (!field.isEmpty) field.forbidden("not simulated in this cluster");
  }
}

function checkExpression(expression: Field<string>): void {
  const source = expression.value ?? "";
  if (source.length > maxExpressionLength) return expression.tooLong(maxExpressionLength);
  try {
    const { missing, type = "bool" } = compileSelector(source);
    if (missing)
      expression.forbidden(`the CEL function ${missing} is not simulated in this cluster`);
    else if (type !== "bool")
      expression.invalid(`must evaluate to bool or the unknown type, not ${type}`);
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    expression.invalid(`compilation failed: ${error.message}`);
  }
}

export function checkSelectors(selectors: Field<Sent<DeviceSelector>[]>): void {
  for (const selector of selectors.items()) {
    if (selector.at("cel").isSet) checkExpression(selector.at("cel").at("expression"));
    else selector.at("cel").required();
  }
}

export function defaultClaimSpec(spec: ClaimSpec): void {
  spec.devices ??= {};
  for (const { exactly } of spec.devices.requests ?? []) {
    if (!exactly) continue;
    exactly.allocationMode ||= "ExactCount";
    if (exactly.allocationMode === "ExactCount") exactly.count ||= 1;
  }
}

export function checkClaimSpec(spec: Field<ClaimSpec>): void {
  const devices = spec.at("devices");
  const names = new Set<string | undefined>();
  for (const request of devices.at("requests").items()) {
    const name = request.at("name");
    const exactly = request.at("exactly");
    name.check(isDNS1123Label);
    name.unique(names);
    if (!request.passes(() => refuseNotSimulated(request, "firstAvailable"))) continue;
    if (!exactly.isSet) {
      request.required("exactly one of `exactly` or `firstAvailable` is required");
      continue;
    }
    const className = exactly.at("deviceClassName");
    const mode = exactly.at("allocationMode");
    const count = exactly.at("count");
    if (className.require()) className.check(isDNS1123Subdomain);
    checkSelectors(exactly.at("selectors"));
    mode.oneOf(["All", "ExactCount"]);
    if (mode.value === "All" && !count.isEmpty)
      count.invalid("must not be specified when allocationMode is 'All'");
    else if ((count.value ?? 1) < 0) count.invalid("must be greater than zero");
    refuseNotSimulated(exactly, "adminAccess", "tolerations", "capacity");
  }
  const checkRequestNames = (list: Field<string[]>) => {
    for (const name of list.items()) {
      if (!names.has(name.value)) {
        name.invalid(
          "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
        );
      }
    }
  };
  for (const constraint of devices.at("constraints").items()) {
    const attribute = constraint.at("matchAttribute");
    checkRequestNames(constraint.at("requests"));
    if (!constraint.passes(() => refuseNotSimulated(constraint, "distinctAttribute"))) continue;
    if (attribute.require() && !attribute.value!.includes("/"))
      attribute.invalid("must include a domain");
  }
  for (const config of devices.at("config").items()) checkRequestNames(config.at("requests"));
}
