import { customResources, type CustomResourceParts } from "@/labs/crd/registry/custom-resources";
import type { ResourceDefinition } from "@/labs/world/apiserver/resources/definitions";
import type { CustomSchema } from "../handlers/codec";
import type { Schema } from "../openapi/schema";
import type {
  CustomResource,
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  RoundTripper,
  ServedResource,
  SharedIndexInformer,
  WebhookClientConfig,
} from "@reconcile/api";
import { compareKubeAwareVersionStrings } from "@reconcile/api";
import { conversionWebhook } from "./conversion-webhook";
import { completedStrategy } from "./custom-strategy";
import { isServed } from "./definition-conditions";
import { nameOf } from "@/cluster/basics/objects/objects";

export interface CustomResourcesConfig {
  readonly definitions: SharedIndexInformer<CustomResourceDefinition>;
  readonly parts: CustomResourceParts;
  readonly connect: (client: WebhookClientConfig) => RoundTripper;
  /** Makes resources with their storage of what a definition says. */
  readonly serve: (resources: readonly ResourceDefinition[]) => readonly ServedResource[];
}

export function describeCustomSchema(
  { schema, subresources }: CustomResourceDefinitionVersion,
  codec: ReturnType<CustomResourceParts["codec"]>,
): CustomSchema {
  return {
    schema: (schema?.openAPIV3Schema ?? {}) as Schema,
    scale: subresources?.scale,
    prune: (object) => codec.decode(object as CustomResource) as string[],
  };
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

  /** In the order of discovery, where the first version is the preferred one. */
  get resources(): readonly ServedResource[] {
    return [...this.#served.values()]
      .flatMap(({ resources }) => resources)
      .sort((a, b) => compareKubeAwareVersionStrings(b.version, a.version));
  }

  /** Undefined for a built-in resource. */
  schemaOf({ group, version, resource }: ServedResource): CustomSchema | undefined {
    const { definitions, parts, connect } = this.#config;
    const crd = definitions.getIndexer().getByKey(`${resource}.${group}`);
    const found = crd?.spec.versions.find(({ name }) => name === version);
    if (!crd || !found) return undefined;
    return describeCustomSchema(found, parts.codec(crd, conversionWebhook(crd, connect)));
  }

  #resourcesOf(crd: CustomResourceDefinition): readonly ServedResource[] {
    const { parts, connect, serve } = this.#config;
    return serve(
      customResources(crd, parts, conversionWebhook(crd, connect)).map((resource) => {
        const version = crd.spec.versions.find(({ name }) => name === resource.strategy.version)!;
        return { ...resource, strategy: completedStrategy(resource.strategy, version) };
      }),
    );
  }

  #update(): boolean {
    const { definitions } = this.#config;
    const found = definitions.getIndexer().list().filter(isServed);
    const names = new Set(found.map(nameOf));
    const gone = [...this.#served.keys()].filter((name) => !names.has(name));
    for (const name of gone) this.#served.delete(name);
    const changed = found.filter(
      (crd) => this.#served.get(nameOf(crd))?.spec !== JSON.stringify(crd.spec),
    );
    for (const crd of changed) {
      this.#served.set(nameOf(crd), {
        spec: JSON.stringify(crd.spec),
        resources: this.#resourcesOf(crd),
      });
    }
    return gone.length + changed.length > 0;
  }
}
