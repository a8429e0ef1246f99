// The Docker engine, as a client of its HTTP API sees it. Methods are those of the client that dockershim used (libdocker), names of fields in
// TypeScript's spelling. The engine knows containers and images. It has no notion of a pod.

export type DockerContainerState =
  "created" | "running" | "paused" | "restarting" | "removing" | "exited" | "dead";

export interface DockerContainerConfig {
  /** The image must be on the node. */
  readonly image: string;
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * If absent, the container gets its own network and IP address. With `container:<id>`, it shares
   * those of another container, which must be running when this one starts.
   */
  readonly networkMode?: string;
}

export interface DockerContainer {
  readonly id: string;
  readonly name: string;
  /** As it was given when the container was created. */
  readonly image: string;
  readonly imageId: string;
  readonly state: DockerContainerState;
  readonly exitCode: number;
  /** Times are in milliseconds, and 0 until the event has happened. */
  readonly createdAt: number;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly networkMode: string;
  /** Its IP address while it is running, and "" otherwise. */
  readonly ipAddress: string;
}

export interface DockerImage {
  readonly id: string;
  readonly repoTags: readonly string[];
  readonly repoDigests: readonly string[];
  /** The `User` of the image's configuration. */
  readonly user: string;
}

export interface DockerListOptions {
  /** Includes stopped containers, as `docker ps -a` does. */
  readonly all?: boolean;
  /** Includes only containers that have all of these labels with these values. */
  readonly labels?: Readonly<Record<string, string>>;
}

/** The Docker Engine's API. Its errors are thrown as DockerErrors. */
export interface DockerClient {
  /** Returns the new container's id. 404: no such image on the node. 409: the name is taken. */
  createContainer(name: string, config: DockerContainerConfig): Promise<string>;
  /** Does nothing if it is already running. 404: no such container. */
  startContainer(id: string): Promise<void>;
  /**
   * Asks it to stop, and kills it after `timeout` ms. Does nothing if it is not running. 404: no
   * such container.
   */
  stopContainer(id: string, timeout: number): Promise<void>;
  /** 404: no such container. 409: it is running, and `force` was not given. */
  removeContainer(id: string, options?: { readonly force?: boolean }): Promise<void>;
  /** 404: no such container. */
  inspectContainer(id: string): Promise<DockerContainer>;
  /** Lists only running containers by default. */
  listContainers(options?: DockerListOptions): Promise<DockerContainer[]>;

  /** 404: the registry has no such image. */
  pullImage(image: string): Promise<void>;
  /** By a name or an id. 404: it is not on the node. */
  inspectImage(image: string): Promise<DockerImage>;
  listImages(): Promise<DockerImage[]>;
  /**
   * Removes one name, and the image itself if that was its last name. 404: it is not on the node.
   * 409: an id was given that has names in several repositories.
   */
  removeImage(image: string): Promise<void>;
}
