import {
  RpcError,
  type ImageConfig,
  type ImageManifest,
  type Registry,
  type TarEntry,
} from "@reconcile/api";
import { repositoryOf, withTag } from "./images";

/** An image that a registry offers, with its files. */
export interface LayeredImage {
  /** Its names, with host and tag: `docker.io/library/web:1`. */
  readonly refs: readonly string[];
  /** The lowest first. */
  readonly layers: readonly (readonly TarEntry[])[];
  readonly config?: ImageConfig;
  /** The manifest's digest; made from the content unless given. */
  readonly digest?: string;
}

/** Every registry that a node can reach, in one. Equal layers are one blob, whichever images have them. */
export class ImageRegistry implements Registry {
  readonly #tags = new Map<string, ImageManifest>();
  readonly #manifests = new Map<string, ImageManifest>();
  readonly #blobs = new Map<string, ImageConfig | readonly TarEntry[]>();

  constructor(images: readonly LayeredImage[]) {
    for (const image of images) this.push(image);
  }

  /** A tag that is there already means the new image from now on. */
  push({ refs, layers, config = {}, digest }: LayeredImage): ImageManifest {
    const blobs = layers.map((layer) => this.#store(layer));
    // The digests of the layers are part of a configuration, so that no two images share one.
    const id = digestOf([config, blobs, digest]);
    this.#blobs.set(id, config);
    const manifest = { digest: digest ?? digestOf([id, blobs]), config: id, layers: blobs };
    for (const ref of refs.map(withTag)) {
      this.#tags.set(ref, manifest);
      this.#manifests.set(`${repositoryOf(ref)}@${manifest.digest}`, manifest);
    }
    return manifest;
  }

  async manifest(repository: string, tagOrDigest: string): Promise<ImageManifest> {
    const tag = `${repository}:${tagOrDigest}`;
    const digest = `${repository}@${tagOrDigest}`;
    const manifest = this.#manifests.get(digest) ?? this.#tags.get(tag);
    if (manifest === undefined) throw new RpcError("NOT_FOUND", `${tag}: not found`);
    return manifest;
  }

  async config(_repository: string, digest: string): Promise<ImageConfig> {
    return this.blob(digest) as ImageConfig;
  }

  async layer(_repository: string, digest: string): Promise<readonly TarEntry[]> {
    return this.blob(digest) as readonly TarEntry[];
  }

  blob(digest: string): ImageConfig | readonly TarEntry[] {
    const blob = this.#blobs.get(digest);
    if (blob === undefined) throw new RpcError("NOT_FOUND", `${digest}: not found`);
    return blob;
  }

  #store(blob: ImageConfig | readonly TarEntry[]): string {
    const digest = digestOf(blob);
    this.#blobs.set(digest, blob);
    return digest;
  }
}

/** Like a SHA-256 in all that can be seen here: 64 hexadecimal digits that the content decides. */
export function digestOf(content: unknown): string {
  const text = JSON.stringify(content);
  let digest = "sha256:";
  for (let part = 1; part <= 8; part++) {
    let hash = Math.imul(part, 2654435761);
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 16777619);
    digest += (hash >>> 0).toString(16).padStart(8, "0");
  }
  return digest;
}
