import type { Clock, Random } from "@reconcile/api";
import { endpointKey, type EndpointInfo, type ServicePortInfo } from "./service_info";

/**
 * Chooses an endpoint for each new connection. On a real node the kernel does this, using rules
 * that kube-proxy writes: `statistic` and `recent` in iptables, or `numgen` and a set with timeouts
 * in nftables.
 */
export class Balancer {
  readonly #clock: Clock;
  readonly #random: Random;
  /**
   * Each client's last connection, keyed by Service port and then by client. The least recent
   * client comes first.
   */
  readonly #clients = new Map<string, Map<string, { endpoint: string; seenAt: number }>>();

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  choose(
    { name, affinityTimeout }: ServicePortInfo,
    client: string,
    endpoints: readonly EndpointInfo[],
  ): EndpointInfo {
    if (affinityTimeout === 0) return this.#random.pick(endpoints);
    const clients = this.#clients.get(name) ?? new Map<string, never>();
    this.#clients.set(name, clients);
    const now = this.#clock.now();
    for (const [other, { seenAt }] of clients) {
      if (now - seenAt < affinityTimeout) break;
      clients.delete(other);
    }
    const known = clients.get(client)?.endpoint;
    const chosen =
      endpoints.find((endpoint) => endpointKey(endpoint) === known) ?? this.#random.pick(endpoints);
    clients.delete(client);
    clients.set(client, { endpoint: endpointKey(chosen), seenAt: now });
    return chosen;
  }
}
