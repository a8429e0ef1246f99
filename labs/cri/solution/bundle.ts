import type { ContainerConfig, OCIBundle, UnpackedImage } from "@reconcile/api";

/**
 * Builds a container's bundle: the image's file system, and the config for running it (containerd,
 * internal/cri/server). It sets only the namespaces that matter for a pod, and omits mounts, users
 * and resource limits.
 */
export function bundleOf(image: UnpackedImage, config: ContainerConfig, netns: string): OCIBundle {
  const { WorkingDir = "", Env = [] } = image.config;
  return {
    config: {
      process: {
        args: commandOf(image, config),
        env: environment(Env, config),
        cwd: config.workingDir || WorkingDir || "/",
      },
      linux: {
        namespaces: [{ type: "network", path: netns }, { type: "mount" }, { type: "pid" }],
      },
    },
    // Each container gets a copy, so that its writes affect neither the image nor other containers.
    rootfs: new Map(image.rootfs),
  };
}

/**
 * The pod's `command` replaces the image's entrypoint. It also discards `Cmd`, which holds the
 * original entrypoint's arguments.
 */
function commandOf(
  { config: { Entrypoint = [], Cmd = [] } }: UnpackedImage,
  { command = [], args = [] }: ContainerConfig,
): string[] {
  if (command.length > 0) return [...command, ...args];
  return [...Entrypoint, ...(args.length > 0 ? args : Cmd)];
}

/** Merges the image's environment variables with the pod's. The pod's values win. */
function environment(ofImage: readonly string[], { envs = [] }: ContainerConfig): string[] {
  const values = new Map<string, string>();
  for (const variable of ofImage) {
    const equals = variable.indexOf("=");
    values.set(variable.slice(0, equals), variable.slice(equals + 1));
  }
  for (const { key, value } of envs) values.set(key, value);
  return [...values].map(([name, value]) => `${name}=${value}`);
}
