import type {
  AdmissionReview,
  Clock,
  EndpointSlice,
  Event,
  RoundTripper,
  Service,
  WebhookClientConfig,
} from "@reconcile/api";
import { objectResponse } from "@/labs/world/apiserver/responses";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { LoopbackClient } from "../loopback";
import { ignoreNotFound } from "@/cluster/basics/objects/objects";

export type Connect = (config: WebhookClientConfig) => RoundTripper;

/** The slow webhook of `fault flood`. It is the only one that a process of the live cluster serves. */
export const floodWebhookUrl = "https://scanner/validate";

/** Makes calls to all other webhooks fail at once, as they would in Kubernetes. */
export function onlyFloodWebhook(connect: Connect): Connect {
  return (config) => {
    if (config.url === floodWebhookUrl) return connect(config);
    const message = config.service
      ? `service "${config.service.name}" not found`
      : "no such host: this simulated cluster reaches no server outside of it";
    return () => Promise.reject(new Error(message));
  };
}

/**
 * Sends the calls of admission and conversion webhooks to their Service, if the cluster has that Service. A simulated container
 * has no webhook's code, so a ready endpoint allows a request with a warning, and can't convert. All other calls go to `connect`.
 */
export function throughServices(client: LoopbackClient, clock: Clock, connect: Connect): Connect {
  const reported = new Set<string | undefined>();

  /** Nobody sees the warnings that a controller's requests get, so the Service also gets an event, once. */
  function report({ metadata: { name, namespace, uid } = {} }: Service, message: string): void {
    if (reported.has(uid)) return;
    reported.add(uid);
    const now = timestamp(clock.now());
    const event: Event = {
      metadata: { name: `${name}.${uid}`, namespace },
      involvedObject: { apiVersion: "v1", kind: "Service", name, namespace, uid },
      type: "Warning",
      reason: "NotSimulated",
      message,
      source: { component: "apiserver" },
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
    };
    // Events are best effort, and an earlier life of the server may have created this one.
    client.create("events", event).catch(() => {});
  }

  return (config) => {
    if (!config.service) return connect(config);
    const { namespace, name } = config.service;
    return async (request) => {
      const service = await client
        .getIn<Service>("services", namespace, name)
        .catch(ignoreNotFound);
      if (!service) return connect(config)(request);
      const slices = await client.listIn<EndpointSlice>("endpointslices", namespace);
      const isReady = slices
        .filter(({ metadata }) => metadata?.labels?.["kubernetes.io/service-name"] === name)
        .some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
      if (!isReady) throw new Error(`no endpoints available for service "${name}"`);
      const { request: asked, ...review } = JSON.parse(request.body ?? "") as AdmissionReview;
      const notice = `the webhook behind the Service ${namespace}/${name} is not simulated`;
      if (review.kind !== "AdmissionReview") throw new Error(`${notice}: it can't convert objects`);
      const warning = `${notice}: it allows every request and changes nothing`;
      report(service, warning);
      return objectResponse(200, {
        ...review,
        response: { uid: asked?.uid, allowed: true, warnings: [warning] },
      } as AdmissionReview);
    };
  };
}
