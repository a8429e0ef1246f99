import { deepEqual, isDNS1035Label } from "@reconcile/api";
import type { LoadBalancerStatus, Service, ServiceSpec } from "@reconcile/api";
import { age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { joined, pairsOf } from "@/cluster/basics/printers/format";
import { defineKind, noGeneration } from "../kind";
import { validator } from "../validation/field";
import {
  checkLoadBalancerStatus,
  checkServiceSpec,
  checkServiceSpecUpdate,
  hasNodePorts,
  isExternallyAccessible,
  isHeadless,
  needsHealthCheck,
} from "./service-validation";

/** Cluster IPs and node ports are allocated in kube-apiserver/service-allocator.ts. */
export const services = defineKind<Service>({
  kind: "Service",
  resource: "services",
  subresources: ["status"],
  shortNames: ["svc"],
  categories: ["all"],
  validateName: isDNS1035Label,
  desiredState: noGeneration,
  selectableFields: {
    "spec.clusterIP": ({ spec }) => spec?.clusterIP,
    "spec.type": ({ spec }) => spec?.type,
  },

  applyDefaults(service) {
    const spec = (service.spec ??= {});
    spec.type ||= "ClusterIP";
    spec.sessionAffinity ||= "None";
    if (spec.sessionAffinity === "None") delete spec.sessionAffinityConfig;
    if (spec.sessionAffinity === "ClientIP") {
      spec.sessionAffinityConfig = {
        clientIP: {
          timeoutSeconds: spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800,
        },
      };
    }
    for (const port of spec.ports ?? []) {
      port.protocol ||= "TCP";
      port.targetPort ||= port.port;
    }
    if (isExternallyAccessible(spec)) spec.externalTrafficPolicy ||= "Cluster";
    if (spec.type !== "ExternalName") spec.internalTrafficPolicy ??= "Cluster";
    if (spec.type === "LoadBalancer") spec.allocateLoadBalancerNodePorts ??= true;
  },

  prepareForCreate(service) {
    service.status = { loadBalancer: {} };
    if (service.spec?.type === "ExternalName") delete service.spec.internalTrafficPolicy;
  },

  prepareForUpdate(service, { spec: old = {} }) {
    const { spec = {} } = service;
    keepAllocated(spec, old);
    dropFieldsOfOldType(spec, old);
    if (spec.type !== "LoadBalancer") service.status = { ...service.status, loadBalancer: {} };
  },

  validate: validator<Service>((service) => checkServiceSpec(service.at("spec"))),
  validateUpdate: validator<Service>((service, old) =>
    checkServiceSpecUpdate(service.at("spec"), old.spec),
  ),
  validateStatusUpdate: validator<Service>((service) =>
    checkLoadBalancerStatus(service.at("status").at("loadBalancer")),
  ),

  warnings({ spec = {} }) {
    const isExternalName = spec.type === "ExternalName";
    const forHeadless = (field: string) =>
      isHeadless(spec) && `spec.${field} is ignored for headless services`;
    return [
      spec.loadBalancerIP && forHeadless("loadBalancerIP"),
      spec.externalIPs?.length && forHeadless("externalIPs"),
      spec.sessionAffinity === "ClientIP" && forHeadless("SessionAffinity"),
      isExternalName &&
        spec.externalIPs?.length &&
        'spec.externalIPs is ignored when spec.type is "ExternalName"',
      !isExternalName &&
        spec.externalName &&
        'spec.externalName is ignored when spec.type is not "ExternalName"',
      ["PreferClose", "PreferSameZone"].includes(spec.trafficDistribution ?? "") &&
        "spec.trafficDistribution is not simulated for zones: traffic goes to all endpoints",
    ].filter((text) => typeof text === "string");
  },

  columns: [
    name,
    at("Type", ".spec.type"),
    at("Cluster-IP", ".spec.clusterIP"),
    computed<Service>("External-IP", ({ spec = {}, status }) => {
      if (spec.type === "ExternalName") return spec.externalName ?? "";
      if (spec.type !== "LoadBalancer") return joined(spec.externalIPs);
      const addresses = [...addressesOf(status?.loadBalancer), ...(spec.externalIPs ?? [])];
      return addresses.join(",") || "<pending>";
    }),
    computed<Service>("Port(s)", ({ spec }) =>
      joined(
        spec?.ports?.map(
          ({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ""}/${protocol}`,
        ),
      ),
    ),
    age,
    ...wide(computed<Service>("Selector", ({ spec }) => joined(pairsOf(spec?.selector)))),
  ],
});

export const addressesOf = ({ ingress = [] }: LoadBalancerStatus = {}): string[] =>
  ingress.flatMap(({ ip, hostname }) => ip || hostname || []);

/** A manifest that leaves out the allocated values keeps them. */
function keepAllocated(spec: ServiceSpec, old: ServiceSpec): void {
  if (spec.type !== "ExternalName" && old.clusterIP) {
    spec.clusterIP ||= old.clusterIP;
    // A client that only knows `clusterIP` sends the old list with it.
    if (!spec.clusterIPs?.length || deepEqual(spec.clusterIPs, old.clusterIPs))
      spec.clusterIPs = [spec.clusterIP];
  }
  if (hasNodePorts(spec) && hasNodePorts(old) && spec.allocateLoadBalancerNodePorts !== false) {
    const { ports = [] } = spec;
    const requested = ports.map(({ nodePort }) => nodePort);
    for (const port of ports) {
      const before = old.ports?.find((one) => one.name === port.name)?.nodePort;
      if (before && !requested.includes(before)) port.nodePort ||= before;
    }
  }
  if (needsHealthCheck(spec) && old.healthCheckNodePort)
    spec.healthCheckNodePort ||= old.healthCheckNodePort;
}

/** After a change of type, the fields that only the old type has are removed, unless the update sets them to something new. */
function dropFieldsOfOldType(spec: ServiceSpec, old: ServiceSpec): void {
  const drop = (applies: (spec: ServiceSpec) => boolean, ...fields: (keyof ServiceSpec)[]) => {
    if (applies(old) && !applies(spec))
      for (const field of fields) if (deepEqual(spec[field], old[field])) delete spec[field];
  };
  drop(
    ({ type }) => type !== "ExternalName",
    ...([
      "clusterIP",
      "clusterIPs",
      "ipFamilies",
      "ipFamilyPolicy",
      "internalTrafficPolicy",
    ] as const),
  );
  drop(({ type }) => type === "LoadBalancer", "allocateLoadBalancerNodePorts", "loadBalancerClass");
  drop(isExternallyAccessible, "externalTrafficPolicy");
  drop(needsHealthCheck, "healthCheckNodePort");
  const { ports = [] } = spec;
  const isOld = (port?: number) => !port || old.ports?.some(({ nodePort }) => nodePort === port);
  if (hasNodePorts(old) && !hasNodePorts(spec) && ports.every(({ nodePort }) => isOld(nodePort)))
    for (const port of ports) delete port.nodePort;
}
