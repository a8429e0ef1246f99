import type { Service } from "@reconcile/api";
import type { Ingress } from "../apiserver/registry/networking/ingress";
import { refused, relayed, type Reply, type Target } from "@/cluster/basics/protocols/client";
import type { Backends } from "./gateway-proxies";
import { ingressAddress, portFor, routeFor } from "./ingress-routing";

/** The ingress controller's view of the cluster. */
export interface IngressBackends extends Backends {
  addressOf(host: string, namespace: string): string | undefined;
}

/** Passes a request through the built-in ingress controller. */
export async function serveIngress(
  ingresses: readonly Ingress[],
  target: Target,
  backends: IngressBackends,
): Promise<Reply> {
  if (target.port !== 80 && target.port !== 443) return refused;
  const route = routeFor(ingresses, target.virtualHost, target.path);
  if (!route) return { status: 404, body: "404 Not Found", isFromIngress: true };
  const { name = "" } = route.backend.service ?? {};
  const service = backends.service(route.namespace, name);
  const port = portFor(service, route.backend);
  const ip = port && backends.addressOf(name, route.namespace);
  const hasEndpoints = (one: Service) =>
    backends
      .slicesOf(one)
      .some(({ endpoints }) => endpoints.some(({ conditions }) => conditions?.ready !== false));
  if (!service || !ip || ip === ingressAddress || !hasEndpoints(service))
    return { status: 503, body: "503 Service Unavailable", isFromIngress: true };
  const isDirect = service.spec?.clusterIP === "None" && typeof port.targetPort === "number";
  const reply = await backends.send(ip, {
    ...target,
    port: isDirect ? Number(port.targetPort) : port.port,
  });
  return reply.failure ? { ...relayed(reply), isFromIngress: true } : reply;
}
