import { customResources, type CustomResourceParts } from "../registry/custom-resources";
import type { ResourceDefinition } from "@/labs/world/apiserver/resources/definitions";
import type {
  CustomResourceDefinition,
  RoundTripper,
  ServedResource,
  SharedIndexInformer,
  WebhookClientConfig,
} from "@reconcile/api";
import { conversionWebhook } from "./conversion-webhook";
import { isServed } from "./definition-conditions";

export interface CustomResourcesConfig {
  readonly definitions: SharedIndexInformer<CustomResourceDefinition>;
  readonly parts: CustomResourceParts;
  readonly connect: (client: WebhookClientConfig) => RoundTripper;
  /** Makes resources with their storage of what a definition says. */
  readonly serve: (resources: readonly ResourceDefinition[]) => readonly ServedResource[];
}

/** What the definitions in the server's own storage add to it, as they are now (pkg/apiserver/customresource_handler.go). */
export class LiveCustomResources {
  readonly #config: CustomResourcesConfig;
  /** By the definition's name: made once, and anew when its spec changes. */
  readonly #served = new Map<string, { spec: string; resources: readonly ServedResource[] }>();

  /** @param changed called when there is more or less to serve */
  constructor(config: CustomResourcesConfig, changed: () => void) {
    this.#config = config;
    const update = () => {
      if (this.#update()) changed();
    };
    config.definitions.addEventHandler({ onAdd: update, onUpdate: update, onDelete: update });
  }

  get resources(): readonly ServedResource[] {
    return [...this.#served.values()].flatMap(({ resources }) => resources);
  }

  #update(): boolean {
    const { definitions, parts, connect, serve } = this.#config;
    const found = definitions.getIndexer().list().filter(isServed);
    const names = new Set(found.map(nameOf));
    const gone = [...this.#served.keys()].filter((name) => !names.has(name));
    for (const name of gone) this.#served.delete(name);
    const changed = found.filter(
      (crd) => this.#served.get(nameOf(crd))?.spec !== JSON.stringify(crd.spec),
    );
    for (const crd of changed)
      this.#served.set(nameOf(crd), {
        spec: JSON.stringify(crd.spec),
        resources: serve(customResources(crd, parts, conversionWebhook(crd, connect))),
      });
    return gone.length + changed.length > 0;
  }
}

function nameOf({ metadata }: CustomResourceDefinition): string {
  return metadata?.name ?? "";
}
