import { isNotFound } from "@reconcile/api";
import type {
  Clock,
  Endpoints,
  EndpointSlice,
  KubernetesObject,
  Log,
  Service,
} from "@reconcile/api";
import { serviceNameLabel, skipMirrorLabel } from "@/cluster/basics/objects/service-pods";
import { messageOf } from "@/lib/contract/message-of";
import type { LoopbackClient } from "./loopback";

export const apiServerEndpoint = { ip: "192.168.255.1", port: 6443 } as const;

/** How often the objects are checked, and how soon a failure is retried, in ms. */
const checkPeriod = 60_000;
const retryDelay = 1_000;

const name = "kubernetes";
const namespace = "default";
const { ip, port } = apiServerEndpoint;
const ports = [{ name: "https", port }];

const objects: Readonly<Record<string, Service | Endpoints | EndpointSlice>> = {
  services: {
    metadata: { name, namespace, labels: { component: "apiserver", provider: "kubernetes" } },
    spec: { clusterIP: "10.96.0.1", ports: [{ name: "https", port: 443, targetPort: port }] },
  },
  endpoints: {
    metadata: { name, namespace, labels: { [skipMirrorLabel]: "true" } },
    subsets: [{ addresses: [{ ip }], ports }],
  },
  endpointslices: {
    metadata: { name, namespace, labels: { [serviceNameLabel]: name } },
    addressType: "IPv4",
    endpoints: [{ addresses: [ip], conditions: { ready: true } }],
    ports,
  },
};

/** Keeps the Service `kubernetes` in `default`, which leads to the API server (pkg/controlplane/controller/kubernetesservice). */
export async function keepKubernetesService(
  client: LoopbackClient,
  { clock, log }: { readonly clock: Clock; readonly log: Log },
): Promise<never> {
  // The namespace is created first.
  for (let delay = retryDelay; ;) {
    await clock.sleep(delay);
    try {
      for (const [resource, object] of Object.entries(objects)) {
        await client.getIn(resource, namespace, name).catch((error: unknown) => {
          if (!isNotFound(error)) throw error;
          return client.create<KubernetesObject>(resource, object);
        });
      }
      delay = checkPeriod;
    } catch (error) {
      log.warn(`the Service ${namespace}/${name} could not be created: ${messageOf(error)}`);
      delay = retryDelay;
    }
  }
}
