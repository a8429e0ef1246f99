import {
  everything,
  parseLabelSelector,
  type Clock,
  type KubernetesObject,
  type List,
  type ListOptions,
  type ResourceInterface,
} from "@reconcile/api";

/** After a watch has ended, the next one begins so many ms later. */
const pause = 500;

interface Entry<T> {
  readonly object: T;
  /** The object as JSON, from the first list that includes it. */
  text?: string;
}

/**
 * A copy of a resource's objects that a watch keeps up to date, in the place of an informer: lists cost the server nothing, and may be a moment old.
 */
export class ObjectCache<T extends KubernetesObject> {
  /** Resolves with the first list. */
  readonly synced: Promise<void>;
  readonly #client: ResourceInterface<T>;
  readonly #clock: Clock;
  readonly #onChange: (object: T) => void;
  /** By name. Each list gets copies, which are parsed from the texts. */
  #objects = new Map<string, Entry<T>>();
  /** The texts that {@link #selector} selects, in the order of names, until something changes. */
  #selected: string[] | undefined;
  #selector = { text: "", selector: everything() };
  #isSynced = () => {};

  constructor(client: ResourceInterface<T>, clock: Clock, onChange: (object: T) => void) {
    this.#client = client;
    this.#clock = clock;
    this.#onChange = onChange;
    this.synced = new Promise((resolve) => {
      this.#isSynced = resolve;
    });
  }

  list({ labelSelector = "" }: ListOptions): Promise<List<T>> {
    if (this.#selector.text !== labelSelector) {
      this.#selector = { text: labelSelector, selector: parseLabelSelector(labelSelector) };
      this.#selected = undefined;
    }
    this.#selected ??= [...this.#objects.keys()]
      .sort()
      .map((name) => this.#objects.get(name) as Entry<T>)
      .filter(({ object }) => this.#selector.selector.matches(object.metadata?.labels))
      .map((entry) => (entry.text ??= JSON.stringify(entry.object)));
    const items = this.#selected.map((text) => JSON.parse(text) as T);
    return Promise.resolve({ metadata: {}, items });
  }

  async run(): Promise<never> {
    for (;;) {
      try {
        await this.#follow();
      } catch {
        // The server is away, or has forgotten what was asked for: from the beginning.
      }
      await this.#clock.sleep(pause);
    }
  }

  async #follow(): Promise<void> {
    const { items, metadata } = await this.#client.list({ resourceVersion: "0" });
    const before = this.#objects;
    this.#objects = new Map(items.map((object) => [object.metadata?.name ?? "", { object }]));
    this.#selected = undefined;
    // What has gone in the meantime is a change, too.
    for (const { object } of before.values()) this.#onChange(object);
    for (const object of items) this.#onChange(object);
    this.#isSynced();
    const { resourceVersion = "" } = metadata ?? {};
    const watch = await this.#client.watch({ resourceVersion });
    for (let event = await watch.next(); event !== undefined; event = await watch.next()) {
      if (event.type === "ERROR") return watch.stop();
      const { object } = event;
      const name = object.metadata?.name ?? "";
      if (event.type === "DELETED") this.#objects.delete(name);
      else this.#objects.set(name, { object });
      this.#selected = undefined;
      this.#onChange(object);
    }
  }
}
