import type { ImageManifest, Registry } from "@reconcile/api";
import { layerOf } from "../file-lines";

/** The digest whose 64 digits all are `digit`. */
export const digestOf = (digit: string): string => `sha256:${digit.repeat(64)}`;

/** By the digit of their digest. */
const layers: Readonly<Record<string, readonly string[]>> = {
  a: ["app = 1", "lib = 1"],
  b: ["app = 2", ".wh.lib"],
  c: ["log = 1"],
};

/** A registry that answers at once, without a network. Each image is a digit for its id, and a digit for each layer. */
export class SmallRegistry implements Registry {
  /** The layers that were fetched, by their digits. */
  readonly fetched: string[] = [];
  readonly #manifests = new Map<string, ImageManifest>();

  /** Offers an image as `quay.io/<name>`, with the manifest digest `digestOf(manifest)`. */
  push(name: string, id: string, layerDigits: string, manifest = "f"): this {
    const pushed = {
      digest: digestOf(manifest),
      config: digestOf(id),
      layers: [...layerDigits].map(digestOf),
    };
    this.#manifests.set(`quay.io/${name}`, pushed);
    this.#manifests.set(`quay.io/${name.split(":")[0]}:${pushed.digest}`, pushed);
    return this;
  }

  async manifest(repository: string, tagOrDigest: string): Promise<ImageManifest> {
    const manifest = this.#manifests.get(`${repository}:${tagOrDigest}`);
    if (manifest === undefined) throw new Error(`${repository} has no manifest ${tagOrDigest}`);
    return { ...manifest, layers: [...manifest.layers] };
  }

  async config(repository: string, digest: string): ReturnType<Registry["config"]> {
    this.#expectBlob(repository, digest);
    return { Entrypoint: [`/bin/app-${digest.at(-1)}`] };
  }

  async layer(repository: string, digest: string): ReturnType<Registry["layer"]> {
    this.#expectBlob(repository, digest);
    const digit = digest.slice(-1);
    this.fetched.push(digit);
    return layerOf(layers[digit] ?? []);
  }

  #expectBlob(repository: string, digest: string): void {
    for (const [name, manifest] of this.#manifests) {
      if (
        name.startsWith(`${repository}:`) &&
        [manifest.config, ...manifest.layers].includes(digest)
      )
        return;
    }
    throw new Error(`${repository} has no blob ${digest}`);
  }
}
