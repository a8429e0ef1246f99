import type { AsyncComponent, Capabilities, Json } from "@reconcile/api";
import { RESTClusterClient } from "@/cluster/basics/client/client";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { DNSContainer } from "../dns/containers";
import { DNSServer } from "../dns/server";
import { WatchedObjects } from "../dns/watched-objects";
import type { Daemon } from "../node/daemon";
import type { ClusterParts } from "./parts";

/** Runs the programs of all CoreDNS containers, because a container has no connection to the API server of its own. */
export class CoreDNSProcess implements AsyncComponent {
  readonly #capabilities: Capabilities;
  readonly #parts: Pick<ClusterParts, "dns" | "informer">;
  readonly #clients = new Set<ClusterClient>();

  constructor(capabilities: Capabilities, parts: Pick<ClusterParts, "dns" | "informer">) {
    this.#capabilities = capabilities;
    this.#parts = parts;
  }

  async start(): Promise<void> {}

  onMessage(from: string, message: Json): void {
    for (const client of this.#clients) client.onMessage(from, message);
  }

  /** Starts one container's server, which calls the API server as its pod's service account. */
  run(container: DNSContainer): Daemon {
    const { metadata: { namespace, uid = "" } = {}, spec } = container.pod;
    const capabilities = this.#capabilities;
    const { dns, informer } = this.#parts;
    const client = new RESTClusterClient(capabilities, {
      commonName: `system:serviceaccount:${namespace}:${spec?.serviceAccountName ?? "default"}`,
      organizations: ["system:serviceaccounts", `system:serviceaccounts:${namespace}`],
    });
    this.#clients.add(client);
    const newObjects = () => new WatchedObjects({ ...container, capabilities, informer, client });
    const server = new DNSServer({ ...container, uid, parts: dns, newObjects });
    void server.run();
    return {
      listens: (port) => server.listens(port),
      serve: (target) => server.serve(target),
      stop: () => {
        server.stop();
        this.#clients.delete(client);
      },
    };
  }
}
