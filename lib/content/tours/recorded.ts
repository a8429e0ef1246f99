/**
 * Runs a tour, which boots the cluster once for each step, and keeps the result beside the built cluster. A course gets a copy of
 * that folder, so it reuses the run if the platform has been built.
 */
import { hash } from "node:crypto";
import path from "node:path";
import type { RecordedTour, Tour } from "@/lib/contract/tour";
import { writeFileAtomic } from "@/lib/files";
import { diskFiles, type ContentFiles } from "../files/files";
import { loadModule } from "../files/load-module";
import { dependOn } from "../files/reuse";
import { projectRoot } from "../files/root";

const toursFolder = "cluster/tours";
const builtClusterFolder = "build/cluster";

interface Cached {
  /** A digest of the code that made it. */
  readonly inputs: string;
  readonly tour: RecordedTour;
}

/** Both languages of a lesson ask at once, and share one run. */
const underWay = new Map<string, Promise<RecordedTour>>();

export function loadRecordedTour(
  name: string,
  root: string = projectRoot(),
): Promise<RecordedTour> {
  const key = `${root} ${name}`;
  const result = underWay.get(key) ?? cachedOrRun(name, root).finally(() => underWay.delete(key));
  underWay.set(key, result);
  return result;
}

/** Makes the running computation depend on all that a tour's run follows from. */
export async function dependOnTours(files: ContentFiles): Promise<void> {
  await dependOn(files, [
    ...(await listSources(files)),
    `${builtClusterFolder}/kit.json`,
    `${builtClusterFolder}/worker.js`,
  ]);
}

async function listSources(files: ContentFiles): Promise<string[]> {
  const all = await files.list(toursFolder);
  return all.filter((file) => !file.endsWith(".test.ts"));
}

async function cachedOrRun(name: string, root: string): Promise<RecordedTour> {
  const files = diskFiles(root);
  const entry = `${toursFolder}/${name}.ts`;
  const sourceFiles = await listSources(files);
  if (!sourceFiles.includes(entry)) throw new Error(`there is no file ${entry}`);
  const kitText = await files.read(`${builtClusterFolder}/kit.json`);
  if (kitText === null) throw new Error("the cluster is not built. Run: npm run assets");
  const kit = JSON.parse(kitText) as { readonly table: unknown; readonly schemas: unknown };

  // The kit's version would not do, because it changes when a course's mission adds a bug.
  const code = await Promise.all(
    [...sourceFiles, `${builtClusterFolder}/worker.js`].map((file) => files.read(file)),
  );
  const inputs = hash("sha256", JSON.stringify([kit.table, kit.schemas, code]));
  const cacheFile = `${builtClusterFolder}/tours/${name}.json`;
  const cached = JSON.parse((await files.read(cacheFile)) ?? "null") as Cached | null;
  if (cached?.inputs === inputs) return cached.tour;

  const source = (await loadModule(root, entry)).default as Tour | undefined;
  if (typeof source?.run !== "function")
    throw new Error(`${entry} must export a Tour as its default`);
  const { run, ...setting } = source;
  const text = JSON.stringify({
    inputs,
    tour: { ...setting, steps: await run(kit) },
  } satisfies Cached);
  writeFileAtomic(path.join(/* turbopackIgnore: true */ root, cacheFile), text);
  // A new result goes through JSON too, so that it compiles to the same text as a cached one.
  return (JSON.parse(text) as Cached).tour;
}
