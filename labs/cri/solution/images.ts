import {
  parseImageUser,
  type CRIImage,
  type ImageManifest,
  type ImageService,
  type ImageSpec,
  type Registry,
  type TarEntry,
  type UnpackedImage,
} from "@reconcile/api";
import { unpack } from "./layers";
import { formatReference, imageId, pullReference, type Reference } from "./reference";

interface StoredImage extends UnpackedImage {
  /** Keyed by digest, with the lowest layer first. */
  readonly layers: ReadonlyMap<string, readonly TarEntry[]>;
  readonly repoTags: Set<string>;
  readonly repoDigests: Set<string>;
}

/** The node's image store. An image is identified by its content, and may have several names. */
export class Images implements ImageService {
  readonly #registry: Registry;
  /** Keyed by id. */
  readonly #images = new Map<string, StoredImage>();

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  /** Stores the image only once it is complete, so a failed pull leaves nothing behind. */
  async pullImage({ image }: ImageSpec): Promise<string> {
    const reference = pullReference(image);
    const repository = `${reference.domain}/${reference.path}`;
    const manifest = await this.#registry.manifest(repository, reference.digest || reference.tag);
    const known = this.#images.get(manifest.config) ?? (await this.#download(repository, manifest));
    // A concurrent pull may already have stored this image and added its names.
    const stored = this.#images.get(manifest.config) ?? known;
    this.#images.set(stored.id, stored);
    this.#name(stored, reference, manifest);
    return stored.id;
  }

  async listImages(): Promise<CRIImage[]> {
    return [...this.#images.values()].map(shown);
  }

  async imageStatus({ image }: ImageSpec): Promise<CRIImage | undefined> {
    const stored = this.find(image);
    return stored && shown(stored);
  }

  async removeImage({ image }: ImageSpec): Promise<void> {
    const stored = this.find(image);
    if (stored !== undefined) this.#images.delete(stored.id);
  }

  /** Finds an image by its id or by any of its names. */
  find(image: string): StoredImage | undefined {
    const id = imageId(image);
    if (id !== undefined) return this.#images.get(id);
    const name = formatReference(pullReference(image));
    return [...this.#images.values()].find(
      ({ repoTags, repoDigests }) => repoTags.has(name) || repoDigests.has(name),
    );
  }

  /** Downloads an image, reusing the layers that are already on the node. */
  async #download(repository: string, manifest: ImageManifest): Promise<StoredImage> {
    const config = await this.#registry.config(repository, manifest.config);
    const layers = new Map<string, readonly TarEntry[]>();
    for (const digest of manifest.layers)
      layers.set(digest, this.#layer(digest) ?? (await this.#registry.layer(repository, digest)));
    const rootfs = unpack(manifest.layers.map((digest) => layers.get(digest)!));
    return {
      id: manifest.config,
      config,
      rootfs,
      layers,
      repoTags: new Set(),
      repoDigests: new Set(),
    };
  }

  #layer(digest: string): readonly TarEntry[] | undefined {
    for (const { layers } of this.#images.values()) {
      const layer = layers.get(digest);
      if (layer !== undefined) return layer;
    }
    return undefined;
  }

  /**
   * Records the image's names. A tag belongs to one image only, and may have moved since the last
   * pull.
   */
  #name(stored: StoredImage, reference: Reference, { digest }: ImageManifest): void {
    if (reference.tag !== "") {
      const tag = formatReference(reference);
      for (const { repoTags } of this.#images.values()) repoTags.delete(tag);
      stored.repoTags.add(tag);
    }
    stored.repoDigests.add(formatReference({ ...reference, tag: "", digest }));
  }
}

function shown({ id, repoTags, repoDigests, config }: StoredImage): CRIImage {
  const user = parseImageUser(config.User ?? "");
  return { id, repoTags: [...repoTags], repoDigests: [...repoDigests], ...user };
}
