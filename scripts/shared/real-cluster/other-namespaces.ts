import type { CustomResourceDefinition, KubernetesObject, List } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Api } from "./api";
import { message } from "./messages";

/** Finds the objects of a controller's kind that it cannot see, because they are outside its namespace. */
export class OtherNamespaces {
  readonly #api: Api;
  readonly #namespace: string;
  readonly #reported = new Set<string | undefined>();

  constructor(api: Api, namespace: string) {
    this.#api = api;
    this.#namespace = namespace;
  }

  /** Returns a warning for each such object, once. */
  async listWarnings({ spec }: CustomResourceDefinition): Promise<Text[]> {
    const version = spec.versions.find(({ served }) => served)?.name;
    const selector = encodeURIComponent(`metadata.namespace!=${this.#namespace}`);
    const url = `/apis/${spec.group}/${version}/${spec.names.plural}?fieldSelector=${selector}&limit=20`;
    // The user may have rights in one namespace only. The controller's own requests report an outage.
    const list = await this.#api.send<List<KubernetesObject>>("GET", url).catch(() => undefined);

    const warnings: Text[] = [];
    for (const { metadata: { uid, namespace, name } = {} } of list?.items ?? []) {
      if (this.#reported.has(uid)) continue;
      this.#reported.add(uid);
      const object = `${spec.names.kind} ${namespace}/${name}`;
      warnings.push(message("otherNamespace", { object, namespace: this.#namespace }));
    }
    return warnings;
  }
}
