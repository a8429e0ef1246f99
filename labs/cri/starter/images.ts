import {
  parseImageUser,
  type CRIImage,
  type ImageService,
  type ImageSpec,
  type Registry,
  type TarEntry,
  type UnpackedImage,
} from "@reconcile/api";
import { unpack } from "./layers";
import { formatReference, imageId, pullReference } from "./reference";

/** An image on the node. Add any other fields that you need. */
interface StoredImage extends UnpackedImage {
  /** The tagged names by which the image was pulled. */
  readonly repoTags: Set<string>;
  /** The names by which the image was pulled, with the manifest's digest instead of a tag. */
  readonly repoDigests: Set<string>;
}

/** The node's image store. */
export class Images implements ImageService {
  readonly #registry: Registry;
  /** Keyed by id. */
  readonly #images = new Map<string, StoredImage>();

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  /**
   * Stage 4. Pulls an image and returns its id. The version below downloads everything each time,
   * and keeps only the latest name. That is enough to run containers.
   */
  async pullImage({ image }: ImageSpec): Promise<string> {
    const reference = pullReference(image);
    const repository = `${reference.domain}/${reference.path}`;
    const manifest = await this.#registry.manifest(repository, reference.digest || reference.tag);
    const config = await this.#registry.config(repository, manifest.config);
    const layers: (readonly TarEntry[])[] = [];
    for (const digest of manifest.layers)
      layers.push(await this.#registry.layer(repository, digest));
    this.#images.set(manifest.config, {
      id: manifest.config,
      config,
      rootfs: unpack(layers),
      repoTags: new Set([formatReference(reference)]),
      repoDigests: new Set(),
    });
    return manifest.config;
  }

  /** Finds an image by its id or by any of its names. Given. */
  find(image: string): StoredImage | undefined {
    const id = imageId(image);
    if (id !== undefined) return this.#images.get(id);
    const name = formatReference(pullReference(image));
    return [...this.#images.values()].find(
      ({ repoTags, repoDigests }) => repoTags.has(name) || repoDigests.has(name),
    );
  }

  /** Stage 4. Removes the image with all its names. */
  async removeImage({ image }: ImageSpec): Promise<void> {
    throw new Error("not written yet: Images.removeImage");
  }

  async listImages(): Promise<CRIImage[]> {
    return [...this.#images.values()].map(shown);
  }

  async imageStatus({ image }: ImageSpec): Promise<CRIImage | undefined> {
    const stored = this.find(image);
    return stored && shown(stored);
  }
}

function shown({ id, repoTags, repoDigests, config }: StoredImage): CRIImage {
  const user = parseImageUser(config.User ?? "");
  return { id, repoTags: [...repoTags], repoDigests: [...repoDigests], ...user };
}
