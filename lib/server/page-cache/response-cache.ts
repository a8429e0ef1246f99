import { LRUCache } from "lru-cache";

/** An LRU cache of responses, limited by their total size. Concurrent misses share one render. */
export class ResponseCache<Page extends { readonly bytes: number; readonly keep: boolean }> {
  readonly #pages: LRUCache<string, Page>;
  readonly #rendering = new Map<string, Promise<Page>>();

  constructor(maxBytes: number) {
    this.#pages = new LRUCache({ maxSize: maxBytes, sizeCalculation: ({ bytes }) => bytes });
  }

  get bytes(): number {
    return this.#pages.calculatedSize;
  }

  /** Returns a cached page at once, and a promise on a miss. */
  get(key: string, render: () => Promise<Page>): Page | Promise<Page> {
    return this.#pages.get(key) ?? this.#rendering.get(key) ?? this.#fill(key, render);
  }

  #fill(key: string, render: () => Promise<Page>): Promise<Page> {
    const rendering = render()
      .then((page) => {
        if (page.keep) this.#pages.set(key, page);
        return page;
      })
      .finally(() => this.#rendering.delete(key));
    this.#rendering.set(key, rendering);
    return rendering;
  }
}
