import type { Clock, Random } from "@reconcile/api";
import { endpointKey, type EndpointInfo, type ServicePortInfo } from "./service_info";

/** Stage 2. Chooses an endpoint for each new connection. */
export class Balancer {
  readonly #clock: Clock;
  readonly #random: Random;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /**
   * Picks one of `endpoints`, the endpoints that this connection may use. The list is never empty.
   */
  choose(port: ServicePortInfo, client: string, endpoints: readonly EndpointInfo[]): EndpointInfo {
    throw new Error("not written yet: Balancer.choose");
  }
}
