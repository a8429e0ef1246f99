import { isDNS1123Label, isDNS1123Subdomain, isIPv6 } from "@reconcile/api";
import type { LoadBalancerStatus, ServicePort, ServiceSpec } from "@reconcile/api";
import type { Field } from "../validation/field";
import {
  checkPortNumber,
  checkPortNumberOrName,
  isIP,
  isQualifiedName,
} from "../validation/formats";
import { isAddress, isCIDR, isEndpointIP, protocols } from "../validation/network";
import { checkLabels } from "../validation/object-meta";

export const isHeadless = ({ clusterIP }: ServiceSpec = {}): boolean => clusterIP === "None";

export const hasNodePorts = ({ type }: ServiceSpec): boolean =>
  type === "NodePort" || type === "LoadBalancer";

export const isExternallyAccessible = (spec: ServiceSpec): boolean =>
  hasNodePorts(spec) || (spec.type === "ClusterIP" && Boolean(spec.externalIPs?.length));

export const needsHealthCheck = ({ type, externalTrafficPolicy }: ServiceSpec): boolean =>
  type === "LoadBalancer" && externalTrafficPolicy === "Local";

export const familyOf = (ip: string): string => (isIPv6(ip) ? "IPv6" : "IPv4");

const trafficPolicies = ["Cluster", "Local"];
const locked = "may not change once set";

/** The errors come in upstream's order (pkg/apis/core/validation, validateService). */
export function checkServiceSpec(field: Field<ServiceSpec>): void {
  const { value: spec = {} } = field;
  const ports = field.at("ports").items();
  if (!isHeadless(spec) && spec.type !== "ExternalName") field.at("ports").require();
  if (hasNodePorts(spec) && isHeadless(spec)) {
    field
      .at("clusterIPs")
      .key(0, "None")
      .invalid(`may not be set to 'None' for ${spec.type} services`);
  }
  if (spec.type === "ExternalName") checkExternalName(field);
  const names = new Set<string | undefined>();
  for (const port of ports) {
    const name = port.at("name");
    if (ports.length > 1) name.require();
    name.checkUnlessEmpty(isDNS1123Label);
    if (!name.isEmpty) name.unique(names);
    checkPortNumber(port.at("port"));
    port.at("protocol").oneOf(protocols);
    checkPortNumberOrName(port.at("targetPort"));
    port.at("appProtocol").checkUnlessEmpty(isQualifiedName);
  }
  checkLabels(field.at("selector"));
  field.at("sessionAffinity").oneOf(["ClientIP", "None"]);
  if (spec.sessionAffinity === "ClientIP") {
    field
      .at("sessionAffinityConfig")
      .at("clientIP")
      .at("timeoutSeconds")
      .between(1, 86_400, "must be greater than 0 and less than 86400");
  }
  if (spec.type !== "ExternalName") checkClusterIPs(field);
  for (const ip of field.at("externalIPs").items()) ip.check(isEndpointIP);
  field.at("type").oneOf(["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"]);
  for (const port of ports) {
    if (spec.type === "ClusterIP" && port.value?.nodePort)
      port.at("nodePort").forbidden("may not be used when `type` is 'ClusterIP'");
  }
  checkDuplicatePorts(ports);
  checkLoadBalancer(field);
  checkTrafficPolicies(field);
}

function checkExternalName(spec: Field<ServiceSpec>): void {
  for (const name of ["clusterIPs", "ipFamilies", "ipFamilyPolicy"] as const)
    if (!spec.at(name).isEmpty) spec.at(name).forbidden("may not be set for ExternalName services");
  const name = spec.child("externalName", spec.value?.externalName?.replace(/\.$/, ""));
  if (name.require()) name.check(isDNS1123Subdomain);
}

function checkDuplicatePorts(ports: readonly Field<ServicePort>[]): void {
  const repeating = (key: "port" | "nodePort") =>
    ports.filter(({ value }, i) =>
      ports
        .slice(0, i)
        .some(
          (one) => one.value?.[key] === value?.[key] && one.value?.protocol === value?.protocol,
        ),
    );
  for (const port of repeating("nodePort"))
    if (port.value?.nodePort) port.at("nodePort").duplicate();
  for (const port of repeating("port")) {
    const { protocol: Protocol, port: Port } = port.value!;
    // Upstream prints the Go struct that it uses as a key.
    port.duplicate({ Name: "", Protocol, AppProtocol: null, Port, TargetPort: 0, NodePort: 0 });
  }
}

/** `clusterIP`, `clusterIPs`, `ipFamilies` and `ipFamilyPolicy`, and whether they agree. */
export function checkClusterIPs(spec: Field<ServiceSpec>): void {
  const { clusterIP, clusterIPs = [], ipFamilies = [] } = spec.value ?? {};
  const list = spec.at("clusterIPs");
  if (clusterIP && clusterIPs[0] !== clusterIP) list.invalid("first value must match `clusterIP`");
  if (!clusterIP && !list.isEmpty) list.invalid("must be empty when `clusterIP` is not specified");
  const seen = new Set<string | undefined>();
  for (const family of spec.at("ipFamilies").items()) {
    family.oneOf(["IPv4", "IPv6"]);
    family.unique(seen);
  }
  spec.at("ipFamilyPolicy").oneOfIfSet(["PreferDualStack", "RequireDualStack", "SingleStack"]);
  for (const [i, ip] of list.items().entries()) {
    if (i > 0 || ip.value !== "None") ip.check(isIP);
    else if (clusterIPs.length > 1) list.invalid("'None' must be the first and only value");
  }
  if (clusterIPs.length > 2) list.invalid("may only hold up to 2 values");
  if (!clusterIPs.every(isAddress)) return;
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(familyOf)).size === 1)
    list.invalid("may specify no more than one IP for each IP family");
  for (const [i, ip] of clusterIPs.entries()) {
    if (/^IPv[46]$/.test(ipFamilies[i] ?? "") && ipFamilies[i] !== familyOf(ip)) {
      list
        .key(i, ip)
        .invalid(`expected an ${ipFamilies[i]} value as indicated by \`ipFamilies[${i}]\``);
    }
  }
}

function checkLoadBalancer(spec: Field<ServiceSpec>): void {
  const forbidUnlessLoadBalancer = (field: Pick<Field<unknown>, "isSet" | "forbidden">) => {
    if (field.isSet && spec.value?.type !== "LoadBalancer")
      field.forbidden("may only be used when `type` is 'LoadBalancer'");
  };
  const ranges = spec.at("loadBalancerSourceRanges", "LoadBalancerSourceRanges");
  if (!ranges.isEmpty) forbidUnlessLoadBalancer(ranges);
  for (const range of ranges.items()) range.check((cidr) => isCIDR(cidr.trim()));
  forbidUnlessLoadBalancer(spec.at("allocateLoadBalancerNodePorts"));
  forbidUnlessLoadBalancer(spec.at("loadBalancerClass"));
  spec.at("loadBalancerClass").checkUnlessEmpty(isQualifiedName);
}

function checkTrafficPolicies(field: Field<ServiceSpec>): void {
  const { value: spec = {} } = field;
  const external = field.at("externalTrafficPolicy");
  if (isExternallyAccessible(spec)) external.oneOf(trafficPolicies);
  else if (!external.isEmpty)
    external.invalid("may only be set for externally-accessible services");
  if (spec.healthCheckNodePort && !needsHealthCheck(spec)) {
    field
      .at("healthCheckNodePort")
      .invalid(
        "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
      );
  }
  field.at("internalTrafficPolicy").oneOfIfSet(trafficPolicies);
  field.at("trafficDistribution").oneOfIfSet(["PreferClose", "PreferSameZone", "PreferSameNode"]);
}

export function checkServiceSpecUpdate(field: Field<ServiceSpec>, old: ServiceSpec = {}): void {
  const { value: spec = {} } = field;
  const both = (holds: (spec: ServiceSpec) => boolean) => holds(spec) && holds(old);
  const lockFirst = (name: "clusterIPs" | "ipFamilies") => {
    if (both((one) => Boolean(one[name]?.length)) && spec[name]![0] !== old[name]![0])
      field.at(name).key(0, spec[name]).invalid(locked);
  };
  if (both(({ type }) => type !== "ExternalName")) {
    lockFirst("clusterIPs");
    if (both((one) => !isHeadless(one))) lockFirst("ipFamilies");
  }
  if (
    both(({ type }) => type === "LoadBalancer") &&
    spec.loadBalancerClass !== old.loadBalancerClass
  )
    field.at("loadBalancerClass").invalid(locked, spec.loadBalancerClass ?? null);
  if (both(needsHealthCheck) && spec.healthCheckNodePort !== old.healthCheckNodePort)
    field.at("healthCheckNodePort").forbidden("field is immutable");
}

export function checkLoadBalancerStatus(status: Field<LoadBalancerStatus>): void {
  for (const ingress of status.at("ingress").items()) {
    ingress.at("ip").checkUnlessEmpty(isIP);
    ingress.at("hostname").checkUnlessEmpty(isDNS1123Subdomain);
  }
}
