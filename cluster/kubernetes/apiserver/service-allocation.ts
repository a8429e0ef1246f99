import { fieldInvalid, newInternalError } from "@reconcile/api";
import type { FieldError, Random, Service, ServiceSpec } from "@reconcile/api";
import {
  checkClusterIPs,
  familyOf,
  isHeadless,
  needsHealthCheck,
} from "./registry/core/service-validation";
import type { Field } from "./registry/validation/field";

/** `--service-node-port-range`. The first ports are left for Services that ask for a specific one, unless all others are taken. */
const firstPort = 30_000;
const lastPort = 32_767;
const reservedPorts = 86;

/** Fills in `ipFamilies` and `ipFamilyPolicy` for a cluster that only has IPv4. */
export function initIPFamilies(field: Field<ServiceSpec>, old: ServiceSpec | undefined): void {
  const spec = field.value!;
  // Such a Service needs nothing from the cluster's network, so it may have any family.
  const isUnmanaged = isHeadless(spec) && field.at("selector").isEmpty;
  spec.ipFamilyPolicy ??= old?.ipFamilyPolicy ?? (isUnmanaged ? "RequireDualStack" : "SingleStack");
  const policy = field.at("ipFamilyPolicy");
  const { clusterIPs = [], ipFamilies = [] } = spec;
  function checkAgreement(): void {
    for (const [what, list] of Object.entries({
      "cluster IPs": clusterIPs,
      "IP families": ipFamilies,
    })) {
      if (policy.value === "SingleStack" && list.length === 2) {
        policy.invalid(
          `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`,
        );
      }
    }
    for (const [i, ip] of clusterIPs.entries()) {
      if (i >= ipFamilies.length && familyOf(ip) === "IPv6")
        field.at("clusterIPs").key(i, clusterIPs).invalid("IPv6 is not configured on this cluster");
    }
  }
  if (!field.passes(() => checkClusterIPs(field)) || !field.passes(checkAgreement)) return;
  if (ipFamilies.length === 0) spec.ipFamilies = ["IPv4"];
  if (isUnmanaged) {
    if (policy.value !== "SingleStack")
      spec.ipFamilies = [...new Set([...ipFamilies, "IPv4", "IPv6"])];
    return;
  }
  if (policy.value === "RequireDualStack")
    policy.invalid("this cluster is not configured for dual-stack services");
  for (const family of field.at("ipFamilies").items())
    if (family.value !== "IPv4") family.invalid("not configured on this cluster");
}

/** Checks the node ports that a Service asks for, and chooses the rest. */
export function allocateNodePorts(
  spec: ServiceSpec,
  others: readonly Service[],
  random: Random,
): FieldError[] {
  const { ports = [] } = spec;
  const taken = new Set(
    others.flatMap((one) => [
      one.spec?.healthCheckNodePort,
      ...(one.spec?.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );

  const whyUnavailable = (port: number) => {
    if (port < firstPort || port > lastPort)
      return `provided port is not in the valid range. The range of valid ports is ${firstPort}-${lastPort}`;
    return taken.has(port) ? "provided port is already allocated" : undefined;
  };

  for (const [i, { nodePort, protocol }] of ports.entries()) {
    if (!nodePort) continue;
    // TCP and UDP may share a number.
    const isShared = ports
      .slice(0, i)
      .some((one) => one.nodePort === nodePort && one.protocol !== protocol);
    const why = !isShared && whyUnavailable(nodePort);
    if (why) return [fieldInvalid(`spec.ports[${i}].nodePort`, nodePort, why)];
    taken.add(nodePort);
  }
  if (needsHealthCheck(spec) && spec.healthCheckNodePort) {
    const why = whyUnavailable(spec.healthCheckNodePort);
    if (why) {
      throw newInternalError(
        `failed to allocate requested HealthCheck NodePort ${spec.healthCheckNodePort}: ${why}`,
      );
    }
    taken.add(spec.healthCheckNodePort);
  }

  function takeAny(): number {
    const size = lastPort - firstPort + 1;
    const start = random.int(reservedPorts, size - 1);
    for (let i = 0; i < size; i++) {
      const port = firstPort + ((start + i) % size);
      if (taken.has(port)) continue;
      taken.add(port);
      return port;
    }
    throw newInternalError("failed to allocate a nodePort: range is full");
  }

  if (spec.allocateLoadBalancerNodePorts !== false) {
    for (const port of ports) {
      port.nodePort ||=
        ports.find((one) => one.port === port.port && one.nodePort)?.nodePort || takeAny();
    }
  }
  if (needsHealthCheck(spec)) spec.healthCheckNodePort ||= takeAny();
  return [];
}
