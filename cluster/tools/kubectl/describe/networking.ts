import type {
  EndpointSlice,
  Endpoints,
  KubernetesObject,
  LabelSelector,
  Service,
} from "@reconcile/api";
import { StatusError } from "@reconcile/api";
import { joined, none, pairsOf } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import type { Invocation } from "../command";
import { selectorText, table, unlessBrief, type Describers, type Fields } from "./fields";

interface Backend {
  readonly service?: { name: string; port: { number?: number; name?: string } };
}

interface Ingress extends KubernetesObject {
  readonly spec: {
    ingressClassName?: string;
    defaultBackend?: Backend;
    tls?: { hosts?: string[]; secretName?: string }[];
    rules?: { host?: string; http?: { paths: { path?: string; backend: Backend }[] } }[];
  };
}

interface Peer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: { cidr: string; except?: string[] };
}

interface PolicyRule {
  readonly ports?: { port?: number | string; endPort?: number; protocol?: string }[];
  readonly from?: Peer[];
  readonly to?: Peer[];
}

interface NetworkPolicy {
  readonly spec: {
    podSelector: LabelSelector;
    policyTypes: string[];
    ingress?: PolicyRule[];
    egress?: PolicyRule[];
  };
}

function listSlices({ api }: Invocation, namespace = "", service = ""): Promise<EndpointSlice[]> {
  return api.list<EndpointSlice>(
    `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
    {
      labelSelector: `kubernetes.io/service-name=${service}`,
    },
  );
}

const readyAddresses = (slice: EndpointSlice): unknown[] =>
  select(slice, ".endpoints[?(@.conditions.ready==true)].addresses[0]");

/** Returns the ready endpoints of one of a Service's ports, such as `10.244.1.2:8080`. */
function endpointsOf(slices: readonly EndpointSlice[], portName = ""): string {
  return joined(
    slices.flatMap((slice) => {
      const found = slice.ports?.find(({ name = "" }) => name === portName);
      return found ? readyAddresses(slice).map((address) => `${address}:${found.port}`) : [];
    }),
  );
}

const loadBalancerOf = (object: KubernetesObject) =>
  select(object, ".status.loadBalancer.ingress[*]['ip','hostname']").join(",") || undefined;

/** Returns the ready endpoints of an Ingress's backend, or why it has none. */
async function backendState(
  call: Invocation,
  namespace: string | undefined,
  { name, port }: NonNullable<Backend["service"]>,
): Promise<string> {
  const slices = await listSlices(call, namespace, name);
  if (call.oldBehaviors.describeOmitsState) return joined(slices.flatMap(readyAddresses));

  try {
    const { spec } = await call.api.json<Service>(
      "GET",
      `/api/v1/namespaces/${namespace}/services/${name}`,
    );
    const used = spec?.ports?.find((one) =>
      port.name ? one.name === port.name : one.port === port.number,
    );

    return used ? endpointsOf(slices, used.name) : none;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;

    return `<error: ${error.message}>`;
  }
}

async function describeIngress(ingress: Ingress, call: Invocation): Promise<Fields> {
  const { spec, metadata } = ingress;
  const backendText = async ({ service }: Backend) =>
    service &&
    `${service.name}:${service.port.number ?? service.port.name} (${await backendState(call, metadata?.namespace, service)})`;
  const rows = (spec.rules ?? []).flatMap(({ host = "*", http }) =>
    (http?.paths ?? []).map(async ({ path, backend }) => [host, path, await backendText(backend)]),
  );
  return {
    Address: loadBalancerOf(ingress),
    "Ingress Class": spec.ingressClassName,
    "Default backend": await backendText(spec.defaultBackend ?? {}),
    TLS: spec.tls?.map(
      ({ secretName = "SNI", hosts }) => `${secretName} terminates ${joined(hosts)}`,
    ),
    Rules: table(["Host", "Path", "Backends"], await Promise.all(rows)),
  };
}

function peerText({ namespaceSelector, podSelector, ipBlock }: Peer): string {
  if (ipBlock)
    return `IPBlock: ${ipBlock.cidr}${ipBlock.except ? ` except ${joined(ipBlock.except)}` : ""}`;
  return Object.entries({ NamespaceSelector: namespaceSelector, PodSelector: podSelector })
    .flatMap(([name, selector]) =>
      selector ? `${name}: ${selectorText(selector).replace("<none>", "<any>")}` : [],
    )
    .join(" and ");
}

function allowedTraffic({ spec }: NetworkPolicy, type: "Ingress" | "Egress"): string | undefined {
  if (!spec.policyTypes.includes(type)) return undefined;
  const rows = (type === "Ingress" ? spec.ingress : spec.egress)?.flatMap(({ ports, from, to }) => {
    const portText = ports?.map(
      ({ port = "*", endPort, protocol }) => `${port}${endPort ? `-${endPort}` : ""}/${protocol}`,
    );
    return ((from ?? to)?.map(peerText) ?? ["<any>"]).map((peer) => [portText ?? "<any>", peer]);
  });
  return table(["To Port", type === "Ingress" ? "From" : "To"], rows ?? []);
}

export const networkingDescribers: Describers = {
  async Service(service: Service, call) {
    const { metadata, spec } = service;
    const slices = await listSlices(call, metadata?.namespace, metadata?.name);
    const byPort = spec?.ports?.map(({ name }) => endpointsOf(slices, name));
    const nodePorts = spec?.ports?.flatMap(({ nodePort, protocol }) =>
      nodePort ? `${nodePort}/${protocol}` : [],
    );
    return {
      Selector: joined(pairsOf(spec?.selector)),
      Type: spec?.type,
      IP: spec?.clusterIP,
      "External Name": spec?.externalName,
      "LoadBalancer Ingress": loadBalancerOf(service),
      Port: spec?.ports?.map(({ port, protocol }) => `${port}/${protocol}`),
      TargetPort: spec?.ports?.map(({ targetPort, protocol }) => `${targetPort}/${protocol}`),
      NodePort: nodePorts?.length ? nodePorts : undefined,
      Endpoints: unlessBrief(call, byPort) ?? joined(slices.flatMap(readyAddresses)),
      "Session Affinity": spec?.sessionAffinity,
      "External Traffic Policy": unlessBrief(call, spec?.externalTrafficPolicy),
      "Internal Traffic Policy": unlessBrief(call, spec?.internalTrafficPolicy),
    };
  },
  Endpoints: ({ subsets = [] }: Endpoints) => ({
    Subsets: table(
      ["Addresses", "NotReadyAddresses", "Ports"],
      subsets.map(({ addresses, notReadyAddresses, ports }) => [
        joined(addresses?.map(({ ip }) => ip)),
        joined(notReadyAddresses?.map(({ ip }) => ip)),
        joined(ports?.map(({ port, protocol }) => `${port}/${protocol}`)),
      ]),
    ),
  }),
  Ingress: describeIngress,
  NetworkPolicy: (policy: NetworkPolicy) => ({
    PodSelector: selectorText(policy.spec.podSelector).replace(
      "<none>",
      "<all pods in this namespace>",
    ),
    "Allowing ingress traffic": allowedTraffic(policy, "Ingress"),
    "Allowing egress traffic": allowedTraffic(policy, "Egress"),
    "Policy Types": policy.spec.policyTypes.join(", "),
  }),
};
