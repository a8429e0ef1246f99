// What the Open Container Initiative standardizes: images (opencontainers/image-spec) and how a container is run (opencontainers/runtime-spec).
// Field names are those of the specifications' JSON. Where a name is taken by the Kubernetes API, `OCI` stands in front.

/** A file in a root file system. Its path is its key in the tree. */
export interface FileNode {
  readonly type: "file" | "dir" | "symlink";
  readonly content?: string;
  /** The target of a symbolic link. */
  readonly linkname?: string;
  /** Permissions, such as 0o755. */
  readonly mode?: number;
  readonly uid?: number;
}

/**
 * A file system, as a map from paths to files. Paths have no leading or trailing slash, and the
 * root has no entry.
 */
export type FileTree = Map<string, FileNode>;

/** An entry of a layer, which is a tar archive. */
export interface TarEntry {
  /**
   * The path as it appears in the archive: `etc/hosts`, `./etc/`, or a whiteout such as
   * `etc/.wh.hosts`.
   */
  readonly path: string;
  /** A hard link is a second name for the file at `linkname`. */
  readonly type: FileNode["type"] | "hardlink";
  readonly content?: string;
  readonly linkname?: string;
  readonly mode?: number;
  readonly uid?: number;
}

/** An image's manifest from a registry. It lists the digests of the files, not their contents. */
export interface ImageManifest {
  /** The manifest's own digest, which is the part after the `@` in `nginx@sha256:…`. */
  readonly digest: string;
  /** The digest of the image's configuration. It is also the image's id on a node. */
  readonly config: string;
  /** The digests of the layers, the lowest first. */
  readonly layers: readonly string[];
}

/** The defaults for running the image, which a pod can override. */
export interface ImageConfig {
  /** The program, with the arguments that it always gets. */
  readonly Entrypoint?: readonly string[];
  /** Further arguments, or the whole command if there is no entrypoint. */
  readonly Cmd?: readonly string[];
  /** Each `NAME=value`. */
  readonly Env?: readonly string[];
  readonly WorkingDir?: string;
  /** `user` or `user:group`. */
  readonly User?: string;
}

/** An image registry's HTTP API. A repository name includes its host: `docker.io/library/nginx`. */
export interface Registry {
  /** `GET /v2/<name>/manifests/<reference>`: by a tag or by a digest. Fails with `NOT_FOUND` if there is no such image. */
  manifest(repository: string, tagOrDigest: string): Promise<ImageManifest>;
  /** `GET /v2/<name>/blobs/<digest>` of a configuration. */
  config(repository: string, digest: string): Promise<ImageConfig>;
  /** `GET /v2/<name>/blobs/<digest>` of a layer. */
  layer(repository: string, digest: string): Promise<readonly TarEntry[]>;
}

/** An image on a node, ready to be run. */
export interface UnpackedImage {
  readonly id: string;
  readonly config: ImageConfig;
  readonly rootfs: ReadonlyMap<string, FileNode>;
}

/** A Linux namespace, which isolates one aspect of the container's environment. */
export interface LinuxNamespace {
  readonly type: "mount" | "pid" | "network";
  /** An existing namespace to join. Without it, the container gets a new one. */
  readonly path?: string;
}

/** `config.json`, which tells a low-level runtime how to run the container. */
export interface OCIConfig {
  readonly process: {
    /** The command with its arguments. */
    readonly args: readonly string[];
    /** Each is `NAME=value`, with no duplicate names. */
    readonly env: readonly string[];
    readonly cwd: string;
  };
  readonly linux: { readonly namespaces: readonly LinuxNamespace[] };
}

/** A directory with `config.json` and a root file system. A low-level runtime makes a container from it. */
export interface OCIBundle {
  readonly config: OCIConfig;
  readonly rootfs: FileTree;
}

/** The state of a container, as `runc state` prints it, with its times and exit code. */
export interface OCIState {
  readonly status: "created" | "running" | "stopped";
  /** 0 until it starts. */
  readonly startedAt: number;
  /** 0 until it exits. */
  readonly finishedAt: number;
  readonly exitCode: number;
}

/** A command that runs in a container, beside the container's own program. */
export interface OCIExec {
  /** Its output so far. */
  readonly stdout: string;
  readonly stderr: string;
  /** Resolves with the exit code when the command exits. */
  wait(): Promise<number>;
  /** Kills the command. Succeeds if it has already exited. */
  kill(): Promise<void>;
}

/**
 * A low-level runtime, such as runc. It turns a bundle into a container, and knows nothing about
 * images or pods.
 */
export interface OCIRuntime {
  /** Prepares the container; its program does not run yet. Fails if the program is not in the bundle's file system. */
  create(id: string, bundle: OCIBundle): Promise<void>;
  /** Runs the program of a container that was created. */
  start(id: string): Promise<void>;
  /** Sends a signal. Fails unless the container is running. */
  kill(id: string, signal: "SIGTERM" | "SIGKILL"): Promise<void>;
  /** Removes a container. Fails while it is running. */
  delete(id: string): Promise<void>;
  /** Throws if there is no such container. */
  state(id: string): OCIState;
  /** Resolves when the program exits, or immediately if it already has. */
  wait(id: string): Promise<void>;
  /**
   * Starts a command in a running container: `runc exec`. It sees the container's files, network and variables. Fails if the container is not running,
   * or has no such program.
   */
  exec(id: string, command: readonly string[]): Promise<OCIExec>;
}
