import { isIPv6, type EndpointSlice, type Protocol, type Service } from "@reconcile/api";

/** kube-proxy's view of Services, EndpointSlices and its own node. Given. */

/** One port of one pod behind a Service. */
export interface EndpointInfo {
  readonly ip: string;
  readonly port: number;
  /** True if the endpoint is serving and not terminating. */
  readonly ready: boolean;
  /** True if the pod passes its readiness probe. */
  readonly serving: boolean;
  /** Its pod is being deleted. */
  readonly terminating: boolean;
  /** True if the pod runs on this node. */
  readonly isLocal: boolean;
  /**
   * Topology hints: the nodes and zones that should use this endpoint. Empty if there are no hints.
   */
  readonly nodeHints: readonly string[];
  readonly zoneHints: readonly string[];
}

/** One port of a Service. */
export interface ServicePortInfo {
  /** For example `default/web:http`. */
  readonly name: string;
  readonly protocol: Protocol;
  readonly clusterIP: string;
  readonly port: number;
  /** 0 if the port has no node port. The same goes for `healthCheckNodePort`. */
  readonly nodePort: number;
  readonly externalIPs: readonly string[];
  readonly loadBalancerIPs: readonly string[];
  /** The client ranges that may use the load balancer IPs. If empty, any client may. */
  readonly loadBalancerSourceRanges: readonly string[];
  readonly healthCheckNodePort: number;
  readonly internalPolicyLocal: boolean;
  readonly externalPolicyLocal: boolean;
  /** The session affinity timeout, in ms. 0 means no affinity. */
  readonly affinityTimeout: number;
}

/** The node that kube-proxy runs on, and kube-proxy's settings. */
export interface NodeInfo {
  readonly name: string;
  readonly zone: string;
  /** The node's IP addresses, including loopback. The primary address comes first. */
  readonly addresses: readonly string[];
  /** The cluster's pod IP ranges. Empty if they are not known. */
  readonly podCIDRs: readonly string[];
  /** Whether to masquerade all traffic to cluster IPs. */
  readonly masqueradeAll: boolean;
  /**
   * Node ports are served only on node addresses in these ranges. If empty, they are served on all.
   */
  readonly nodePortAddresses: readonly string[];
  /** Whether node ports are served on 127.0.0.1. */
  readonly localhostNodePorts: boolean;
}

/** `10.244.1.7:8080` */
export function endpointKey({ ip, port }: Pick<EndpointInfo, "ip" | "port">): string {
  return isIPv6(ip) ? `[${ip}]:${port}` : `${ip}:${port}`;
}

/**
 * Returns a Service's ports, with one entry for each IP family. Returns an empty list if the
 * Service has no cluster IP.
 */
export function servicePortsOf({ metadata, spec = {}, status }: Service): ServicePortInfo[] {
  if (spec.type === "ExternalName") return [];
  const clusterIPs = spec.clusterIPs ?? [spec.clusterIP ?? "None"];
  return clusterIPs
    .filter((ip) => ip !== "None" && ip !== "")
    .flatMap((clusterIP) => {
      const ofFamily = (ips: readonly string[] = []) =>
        ips.map((ip) => ip.trim()).filter((ip) => isIPv6(ip) === isIPv6(clusterIP));
      const ingress = (status?.loadBalancer?.ingress ?? []).filter(
        ({ ipMode = "VIP" }) => ipMode === "VIP",
      );
      const affinity = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 10_800;
      const localOutside = spec.externalTrafficPolicy === "Local";
      const needsHealthCheck = spec.type === "LoadBalancer" && localOutside;
      return (spec.ports ?? []).map((port) => ({
        name: `${metadata?.namespace}/${metadata?.name}:${port.name ?? ""}`,
        protocol: port.protocol ?? "TCP",
        clusterIP,
        port: port.port,
        nodePort: port.nodePort ?? 0,
        externalIPs: ofFamily(spec.externalIPs),
        loadBalancerIPs: ofFamily(ingress.flatMap(({ ip }) => ip ?? [])),
        loadBalancerSourceRanges: ofFamily(spec.loadBalancerSourceRanges),
        healthCheckNodePort: needsHealthCheck ? (spec.healthCheckNodePort ?? 0) : 0,
        internalPolicyLocal: spec.internalTrafficPolicy === "Local",
        externalPolicyLocal: localOutside,
        affinityTimeout: spec.sessionAffinity === "ClientIP" ? affinity * 1000 : 0,
      }));
    });
}

/** Returns the endpoints of a Service port from all of the Service's slices, sorted by address. */
export function endpointsOf(
  slices: readonly EndpointSlice[],
  { name, protocol, clusterIP }: ServicePortInfo,
  node: NodeInfo,
): EndpointInfo[] {
  const found = new Map<string, EndpointInfo>();
  const portName = name.slice(name.indexOf(":") + 1);
  for (const { ports = [], endpoints } of slices) {
    const port = ports.find(
      (port) => (port.name ?? "") === portName && (port.protocol ?? "TCP") === protocol,
    )?.port;
    if (port === undefined) continue;
    for (const { addresses, conditions = {}, nodeName, hints = {} } of endpoints) {
      const ip = addresses[0];
      if (ip === undefined || isIPv6(ip) !== isIPv6(clusterIP)) continue;
      const key = endpointKey({ ip, port });
      const isLocal = nodeName === node.name;
      // While an endpoint moves from one slice to another, it may be in both.
      if (found.has(key) && !isLocal) continue;
      found.set(key, {
        ip,
        port,
        ready: conditions.ready ?? true,
        serving: conditions.serving ?? true,
        terminating: conditions.terminating ?? false,
        isLocal,
        nodeHints: (hints.forNodes ?? []).map(({ name }) => name),
        zoneHints: (hints.forZones ?? []).map(({ name }) => name),
      });
    }
  }
  return [...found.keys()].sort().map((key) => found.get(key)!);
}
