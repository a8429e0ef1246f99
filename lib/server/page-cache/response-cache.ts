/**
 * Pages by their address, made at the first request and kept while there is room: those that nobody has asked for longest go first.
 */
export class ResponseCache<Page extends { readonly bytes: number; readonly keep: boolean }> {
  readonly #maxBytes: number;
  /** Oldest use first. */
  readonly #pages = new Map<string, Page>();
  readonly #making = new Map<string, Promise<Page>>();
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The page that is kept; with a promise where it has to be made. Whoever asks for one that is being made waits for that one. */
  get(key: string, make: () => Promise<Page>): Page | Promise<Page> {
    const page = this.#pages.get(key);
    if (page) {
      this.#pages.delete(key);
      this.#pages.set(key, page);
      return page;
    }
    let making = this.#making.get(key);
    if (!making) {
      making = make()
        .then((made) => {
          if (made.keep) this.#keep(key, made);
          return made;
        })
        .finally(() => this.#making.delete(key));
      this.#making.set(key, making);
    }
    return making;
  }

  #keep(key: string, page: Page): void {
    this.#pages.set(key, page);
    this.#bytes += page.bytes;
    for (const [oldest, { bytes }] of this.#pages) {
      if (this.#bytes <= this.#maxBytes) return;
      this.#pages.delete(oldest);
      this.#bytes -= bytes;
    }
  }
}
