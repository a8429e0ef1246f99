import { RpcError, type MountPoint, type Mounter } from "@reconcile/api";

/**
 * Whether the path is already mounted with these options. Throws `ALREADY_EXISTS` if it is mounted
 * with others.
 */
export async function isMounted(
  mounter: Mounter,
  path: string,
  options: readonly string[],
): Promise<boolean> {
  const [mount] = await mountsAt(mounter, path);
  if (mount === undefined) return false;
  if (mount.opts.join() !== options.join())
    throw new RpcError("ALREADY_EXISTS", `${path} is mounted for another use`);
  return true;
}

/** Unmounts a path. Does nothing if nothing is mounted there. */
export async function unmountAll(mounter: Mounter, path: string): Promise<void> {
  for (const mount of await mountsAt(mounter, path)) await mounter.unmount(mount.path);
}

async function mountsAt(mounter: Mounter, path: string): Promise<MountPoint[]> {
  return (await mounter.list()).filter((mount) => mount.path === path);
}
