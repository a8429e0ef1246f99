import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { fakeCheckout } from "@/tests/helpers/launcher";

const isInstalled = (file: string): boolean =>
  /^(scripts|node_modules|cluster|labs|lib)(\/|$)|^[^/]+\.json$/.test(file);

/**
 * One {@link fakeCheckout} for all tests of a file. Copying the scripts and bundling them takes
 * seconds, and a bundle is valid only in the folder where it was made.
 */
export class ReusedCheckout {
  readonly #standIns: Readonly<Record<string, string>>;
  #folder: string | undefined;
  #isDamaged = false;

  constructor(standIns: Readonly<Record<string, string>>) {
    this.#standIns = standIns;
    afterAll(() => this.#remove());
  }

  /** Returns the checkout's folder, without anything that an earlier test has built, published or edited. */
  reset(): string {
    if (this.#isDamaged) this.#remove();
    if (!this.#folder) {
      this.#folder = mkdtempSync(path.join(tmpdir(), "reconcile fake checkout "));
      fakeCheckout(this.#folder, this.#standIns);
      return this.#folder;
    }

    const folder = this.#folder;
    const built = readdirSync(path.join(folder, "build")).map((name) => `build/${name}`);
    for (const name of [...readdirSync(folder), ...built]) {
      if (!isInstalled(name) && name !== "build" && name !== "build/tools")
        rmSync(path.join(folder, name), { recursive: true });
    }
    for (const [file, text] of Object.entries(this.#standIns))
      if (!isInstalled(file)) writeFileAtomic(path.join(folder, file), text);
    return folder;
  }

  /** A test that changes the scripts or the packages calls this, so that the next one gets a new checkout. */
  markDamaged(): void {
    this.#isDamaged = true;
  }

  #remove(): void {
    if (this.#folder) rmSync(this.#folder, { recursive: true });
    this.#folder = undefined;
    this.#isDamaged = false;
  }
}
