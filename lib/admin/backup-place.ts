import { existsSync, readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import type { Environment } from "@/lib/config";
import { sqliteFile } from "@/lib/db/adapter";

export type BackupPlace = Pick<Environment, "database" | "backupDir" | "BACKUP_DIR" | "inPod">;

interface Mount {
  /** The folder that is mounted, as its own file system names it. */
  readonly source: string;
  readonly at: string;
  readonly type: string;
}

/** An emptyDir, or the folder that a container runtime makes for an image's VOLUME. */
const podVolume =
  /kubernetes\.io~empty-dir|\/containers\/[^/]+\/volumes\/|\/volumes\/[\da-f]{64}\/_data/;

/**
 * Whether files in the backup folder are deleted together with this Kubernetes pod.
 *
 * @param mountinfo in the format of /proc/self/mountinfo
 */
export function backupsWouldVanish(env: BackupPlace, mountinfo?: string): boolean {
  if (!env.inPod) return false;
  const mounts = parseMounts(mountinfo ?? readMountinfo());
  const mount = mountOf(env.backupDir, mounts);
  // There they last as long as the site itself.
  if (env.database.provider === "sqlite" && mount === mountOf(sqliteFile(env.database), mounts))
    return false;
  if (mount && (["tmpfs", "overlay"].includes(mount.type) || podVolume.test(mount.source)))
    return true;
  // Without a volume, only the host's explicit choice is trusted.
  return !env.BACKUP_DIR && (mount?.at ?? "/") === "/";
}

function readMountinfo(): string {
  const file = "/proc/self/mountinfo";
  return existsSync(file) ? readFileSync(/* turbopackIgnore: true */ file, "utf8") : "";
}

function parseMounts(mountinfo: string): Mount[] {
  const unescaped = (text: string) =>
    text.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(parseInt(code, 8)));
  return mountinfo
    .split("\n")
    .filter(Boolean)
    .map((line) => {
      const [, , , source = "", at = "", ...rest] = line.split(" ");
      return { source, at: unescaped(at), type: rest[rest.indexOf("-") + 1] ?? "" };
    });
}

/** The innermost mount that holds `file`, which need not exist yet. Of two at one place, the later hides the earlier. */
function mountOf(file: string, mounts: readonly Mount[]): Mount | undefined {
  const real = `${resolveLinks(file)}/`;
  return mounts
    .filter(({ at }) => at === "/" || real.startsWith(`${at}/`))
    .sort((a, b) => a.at.length - b.at.length)
    .at(-1);
}

function resolveLinks(file: string): string {
  if (existsSync(file)) return realpathSync(file);
  const { dir, base } = path.parse(file);
  return base ? path.join(/* turbopackIgnore: true */ resolveLinks(dir), base) : file;
}
