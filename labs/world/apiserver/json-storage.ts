import type { KubernetesObject } from "@reconcile/api";
import { MemoryStorage } from "./memory-storage";
import type { Stored } from "./object-store";
import type { ApiRequest } from "./request";
import type { ServerView } from "./server-view";
import {
  apiVersionOf,
  prefixOf,
  storedResource,
  type ResourceStrategy,
  type WithSpec,
} from "./strategy";

/**
 * The storage of a resource that is served exactly as it is stored. Its responses are made of the
 * stored JSON, which saves parsing every object and printing it again.
 */
export class JsonStorage extends MemoryStorage<WithSpec> {
  readonly #prefix: string;
  /** The JSON of a list, up to its metadata. */
  readonly #listStart: string;
  #lastWritten: Stored | undefined;

  constructor(view: ServerView, strategy: ResourceStrategy<WithSpec>) {
    super(view, storedResource(strategy));
    this.#prefix = prefixOf(strategy.resource);
    const kind = JSON.stringify(`${strategy.kind.kind}List`);
    this.#listStart = `{"kind":${kind},"apiVersion":${JSON.stringify(apiVersionOf(strategy))}`;
  }

  /** The body of the response to a get or a list. */
  read({ namespace, name, options }: ApiRequest): string {
    const prefix = namespace === "" ? this.#prefix : `${this.#prefix}${namespace}/`;
    if (name !== "") return this.getJson(prefix + name, options);
    const { metadata, page } = this.getPage(prefix, options);
    const items = page.map((stored) => stored.value).join(",");
    return `${this.#listStart},"metadata":${JSON.stringify(metadata)},"items":[${items}]}`;
  }

  /** The body of the response to a write that returned this object. */
  written(object: KubernetesObject): string {
    const stored = this.#lastWritten;
    return stored?.object === object ? stored.value : JSON.stringify(object);
  }

  /** The registry only reads the result, so it needs no copy. */
  protected override resultOfWrite(stored: Stored): WithSpec {
    this.#lastWritten = stored;
    return stored.object;
  }
}
