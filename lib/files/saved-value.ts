import { rmSync } from "node:fs";
import { readText, writeFileAtomic } from ".";

/** A result of the build or of a check, which a file keeps until its inputs change. */
export class SavedValue<T> {
  readonly #file: string;
  readonly #digestOf: (value: T) => string;

  /** @param digestOf the digest of the inputs as they are now. It gets the value, which may list some */
  constructor(file: string, digestOf: (value: T) => string) {
    this.#file = file;
    this.#digestOf = digestOf;
  }

  /** Undefined if the value has to be computed again. */
  read(): T | undefined {
    const { digest, value } = this.#load();
    return value !== undefined && digest === this.#digestOf(value) ? value : undefined;
  }

  write(value: T): void {
    writeFileAtomic(this.#file, JSON.stringify({ digest: this.#digestOf(value), value }));
  }

  remove(): void {
    rmSync(this.#file, { force: true });
  }

  #load(): { digest?: string; value?: T } {
    try {
      return { ...JSON.parse(readText(this.#file) ?? "{}") };
    } catch {
      // A damaged file only costs the time to compute its value.
      return {};
    }
  }
}
