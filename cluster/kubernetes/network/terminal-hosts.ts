import { addressesOf } from "../apiserver/registry/core/service";
import type { Ingress } from "../apiserver/registry/networking/ingress";
import type { NameService } from "../dns/name-service";
import { isIPv4, resolverOf } from "@/cluster/basics/protocols/dns";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import { ingressAddress, matchesHost } from "./ingress-routing";
import type { Machine, NetworkState } from "./network-state";

/** The terminal's address, when it calls a node port, a load balancer or an Ingress. */
export const outsideAddress = "198.51.100.7";

/** The private ranges, and those of load balancers and the terminal. */
const ownAddresses = /^(10|127|172\.(1[6-9]|2\d|3[01])|192\.168|198\.51\.100|203\.0\.113)\./;
const unroutedAddresses = /^(0|169\.254)\./;

/** Well-known top-level domains, without likely names of namespaces, such as `dev` and `app`. */
const publicEnding = /\.(com|org|net|edu|gov|info|io|co|sh|cn|uk|de|fr|jp|ru)$/;

/** Resolves a host as a pod in `namespace` does, and also knows the names of nodes and the hosts of Ingresses and Gateways. */
export function addressOfHost(
  state: NetworkState,
  names: NameService,
  host: string,
  namespace: string,
): string | undefined {
  if (isIPv4(host)) return host;
  const resolver = resolverOf({ metadata: { namespace } });
  const isRouted = ({ spec }: Ingress) => spec?.rules?.some((one) => matchesHost(one.host, host));
  return (
    names.search(host, resolver)?.addresses[0] ??
    state.nodeAddress(host) ??
    (state.ingresses().some(isRouted) ? ingressAddress : undefined) ??
    state.gateways().addressFor(host)
  );
}

/** The node at which a request from outside the cluster arrives, if `ip` is a node's or a load balancer's. */
export function entryFor(state: NetworkState, ip: string): Machine | undefined {
  const machines = state.machines();
  return machines.find(({ address }) => address === ip) ?? loadBalancerTarget(state, ip, machines);
}

/** The node that a load balancer sends to. With the `Local` policy, only nodes that have an endpoint pass its health check. */
function loadBalancerTarget(
  state: NetworkState,
  ip: string,
  machines: readonly Machine[],
): Machine | undefined {
  const service = state
    .services()
    .find(
      ({ spec, status }) =>
        addressesOf(status?.loadBalancer).includes(ip) || spec?.externalIPs?.includes(ip),
    );
  if (!service) return undefined;
  const nodes = state.records
    .slicesOf(service)
    .flatMap(({ endpoints }) => endpoints)
    .flatMap(({ nodeName, conditions }) => (conditions?.ready === false ? [] : [nodeName]));
  const isLocal = service.spec?.externalTrafficPolicy === "Local";
  return machines.find(({ name }) => isLocal && nodes.includes(name)) ?? machines[0];
}

function looksPublic(state: NetworkState, host: string): boolean {
  if (isIPv4(host)) return !unroutedAddresses.test(host);
  const name = host.toLowerCase().replace(/\.$/, "");
  const ending = publicEnding.exec(name)?.[1];
  if (!ending) return false;
  return !state.services().some(({ metadata }) => metadata?.name === ending);
}

/** Explains a failed request, if its host can only be on the internet. */
export function internetNotice(
  state: NetworkState,
  host: string,
  oldBehaviors: OldBehaviors,
): string | undefined {
  if (!oldBehaviors.takesUnknownHostsAsPublic && !looksPublic(state, host)) return undefined;
  const labels = host.replace(/\.$/, "").split(".");
  const isInside = isIPv4(host)
    ? ownAddresses.test(host)
    : labels.length === 1 ||
      labels.includes("svc") ||
      labels.at(-1) === "local" ||
      state.hasNamespace(labels.at(-1)) ||
      state.ingresses().some(({ spec }) => spec?.rules?.some((one) => one.host === host)) ||
      state.gateways().addressFor(host) !== undefined;
  return isInside ? undefined : `${host} is outside the cluster, which has no internet access`;
}
