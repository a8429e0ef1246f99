/** Downloads the files that a site gives to the cluster's page, and keeps them for working offline. */
import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { siteIndexName, studentPackageName } from "@/lib/config/student-package";
import type { SiteIndex } from "@/lib/contract/site-index";
import type { Text } from "@/lib/contract/text";
import { readText, writeFileAtomic } from "@/lib/files";
import { root } from "../../launcher/root.mjs";
import { message, Refusal } from "./messages";
import { ask, type Connection, savedConnection } from "./site";

/** The content of each JSON file, by its name. */
export type ClusterFiles = Readonly<Record<string, unknown>>;

interface Download {
  /** The path from which the site served these files. */
  readonly path: string;
  readonly files: ClusterFiles;
}

/** A student who has the cluster already waits only this long for a silent site. */
const updatePatienceMs = 3_000;

/** The version of the commands' own code that runs the cluster's files. */
const readEngine = (): string =>
  readFileSync(path.join(root, "build", "cluster", "engine-version"), "utf8");

export function requireConnection(): Connection {
  const connection = savedConnection();
  if (!connection) throw new Refusal(message("noSite"));
  return connection;
}

/** Throws a refusal if the site's cluster is not for these commands. */
export async function fetchSiteIndex(
  connection: Connection,
  patienceMs?: number,
): Promise<SiteIndex> {
  const index = await ask<SiteIndex>(connection, `/${siteIndexName}`, { patienceMs });
  if (index.cluster.engine === readEngine()) return index;

  throw new Refusal(message("otherRelease", { site: connection.site, file: studentPackageName }));
}

/** Returns the site's current files, or else those that were downloaded earlier. */
export async function loadClusterFiles(say: (text: Text) => void): Promise<ClusterFiles> {
  const file = locateDownload();
  const kept = readDownload(file);
  try {
    const connection = requireConnection();
    const { cluster } = await fetchSiteIndex(connection, kept && updatePatienceMs);
    if (kept?.path === cluster.path) return kept.files;

    say(message("downloadingCluster", { site: connection.site }));
    const files = await download(connection, cluster.path);
    writeFileAtomic(file, JSON.stringify({ path: cluster.path, files } satisfies Download));
    return files;
  } catch (error) {
    if (!kept || !(error instanceof Refusal)) throw error;

    const note = (locale: keyof Text) =>
      message("keptCluster", { reason: error.text[locale].split("\n")[0]! })[locale];
    say({ en: note("en"), zh: note("zh") });
    return kept.files;
  }
}

async function download(connection: Connection, folder: string): Promise<ClusterFiles> {
  const files: Record<string, object> = {};
  async function fetchFile(name: string): Promise<object> {
    files[name] = await ask<object>(connection, `${folder}/${name}`);
    return files[name];
  }

  const [labs] = await Promise.all([fetchFile("labs.json"), fetchFile("kit.json")]);
  await Promise.all(Object.keys(labs).map((lab) => fetchFile(`starters/${lab}.json`)));
  return files;
}

function locateDownload(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  const caches = XDG_CACHE_HOME || LOCALAPPDATA || path.join(homedir(), ".cache");
  return path.join(caches, "reconcile", `cluster-${readEngine()}.json`);
}

/** A damaged file counts as none: the next download replaces it. */
function readDownload(file: string): Download | undefined {
  try {
    const kept = JSON.parse(readText(file) ?? "") as Download;
    return "kit.json" in kept.files ? kept : undefined;
  } catch {
    return undefined;
  }
}
