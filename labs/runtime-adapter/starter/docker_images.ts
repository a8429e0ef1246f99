import {
  DockerError,
  RpcError,
  parseImageUser,
  type CRIImage,
  type DockerClient,
  type DockerImage,
  type ImageService,
  type ImageSpec,
} from "@reconcile/api";

/**
 * The CRI image service, implemented on Docker. Use it as an example: note how each method
 * translates Docker's errors into the results that the CRI expects.
 */
export class DockerImages implements ImageService {
  readonly #docker: DockerClient;

  constructor(docker: DockerClient) {
    this.#docker = docker;
  }

  async listImages(): Promise<CRIImage[]> {
    return (await this.#docker.listImages()).map(toImage);
  }

  async imageStatus({ image }: ImageSpec): Promise<CRIImage | undefined> {
    const found = await this.#find(image);
    return found && toImage(found);
  }

  async pullImage({ image }: ImageSpec): Promise<string> {
    try {
      await this.#docker.pullImage(image);
    } catch (error) {
      if (isStatus(error, 404)) throw new RpcError("NOT_FOUND", error.message);
      throw error;
    }
    return (await this.#docker.inspectImage(image)).id;
  }

  /**
   * Docker removes one image name (tag) at a time, and keeps an image that still has other names.
   * The CRI expects the image itself to be removed, so remove every name.
   */
  async removeImage({ image }: ImageSpec): Promise<void> {
    const found = await this.#find(image);
    if (found === undefined) return;
    for (const name of [...found.repoTags, ...found.repoDigests]) {
      try {
        await this.#docker.removeImage(name);
      } catch (error) {
        // The image was already removed along with one of its other names.
        if (!isStatus(error, 404)) throw error;
      }
    }
  }

  /** Returns undefined if the image is not on the node. */
  async #find(image: string): Promise<DockerImage | undefined> {
    try {
      return await this.#docker.inspectImage(image);
    } catch (error) {
      if (isStatus(error, 404)) return undefined;
      throw error;
    }
  }
}

function isStatus(error: unknown, statusCode: number): error is DockerError {
  return error instanceof DockerError && error.statusCode === statusCode;
}

function toImage({ id, repoTags, repoDigests, user }: DockerImage): CRIImage {
  return { id, repoTags, repoDigests, ...parseImageUser(user) };
}
