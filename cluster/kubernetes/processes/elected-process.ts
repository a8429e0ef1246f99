import type { AsyncComponent, Capabilities, Json } from "@reconcile/api";
import { workAsLeader, type ElectionSettings } from "@/cluster/basics/client/election";
import { RESTClusterClient } from "@/cluster/basics/client/client";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { InformerFactory } from "@/cluster/basics/client/informer-factory";
import type { ClientParts } from "@/cluster/basics/client/parts";

/** A process with a client and informers that works only while it leads. Without election settings it is the only one, and works at once. */
export abstract class ElectedProcess implements AsyncComponent {
  protected readonly capabilities: Capabilities;
  protected readonly client: ClusterClient;
  protected readonly informers: InformerFactory;
  readonly #parts: ClientParts;
  readonly #election: ElectionSettings | undefined;

  /** @param user the name by which the API server knows it */
  constructor(
    user: string,
    capabilities: Capabilities,
    parts: ClientParts,
    election?: ElectionSettings,
  ) {
    this.capabilities = capabilities;
    this.client = new RESTClusterClient(
      capabilities,
      { commonName: user, organizations: [] },
      parts.probe,
    );
    this.informers = new InformerFactory(capabilities, parts);
    this.#parts = parts;
    this.#election = election;
  }

  protected abstract work(): Promise<void>;

  start(): Promise<void> {
    const { capabilities, client } = this;
    return workAsLeader(
      { capabilities, client, parts: this.#parts, election: this.#election },
      () => this.work(),
    );
  }

  onMessage(from: string, message: Json): void {
    this.client.onMessage(from, message);
  }
}
