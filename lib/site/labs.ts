import { readFileSync } from "node:fs";
import path from "node:path";
import { siteUrl } from "@/lib/browser/site-url";
import { processState } from "@/lib/config/process-state";
import { projectRoot } from "@/lib/config/root";
import { getCourse, labIdsOf } from "@/lib/content";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { isAuthoring } from "@/lib/content/files/authoring";
import { diskFiles } from "@/lib/content/files/files";
import { listLabs, readBuiltLab } from "@/lib/content/course/labs";
import type { Mutant } from "@/lib/grader/mutant";
import { readMutants } from "@/lib/lab-folder/mutants";
import { readRefusals, type Refusals } from "@/lib/lab-folder/refusals";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { type StageMap, stageMapFile } from "@/lib/contract/stage-map";
import {
  comparisonFile,
  type ComparisonMaterial,
  type LabSolutions,
} from "@/lib/contract/solutions";

const files = () => diskFiles(projectRoot());

/**
 * All built labs, by id. Every save needs one, so production reads them once. They change only
 * under `npm run dev`.
 */
function labs(): Promise<ReadonlyMap<string, LabManifest>> {
  if (isAuthoring()) return readLabs();
  return (processState.labs ??= readLabs().catch((error: unknown) => {
    processState.labs = undefined;
    throw error;
  }));
}

async function readLabs(): Promise<ReadonlyMap<string, LabManifest>> {
  const ids = [...(await listLabs(files()))];
  const manifests = await Promise.all(ids.map((id) => readBuiltLab(files(), id)));
  return new Map(manifests.flatMap((manifest) => (manifest ? [[manifest.id, manifest]] : [])));
}

/** A built lab's manifest, or null if there is no such lab. */
export async function findLab(id: string): Promise<LabManifest | null> {
  if (!isAuthoring()) return (await labs()).get(id) ?? null;
  return (await listLabs(files())).has(id) ? readBuiltLab(files(), id) : null;
}

/** Like {@link findLab}, but null for a built-in lab that the course leaves out. Stored work still needs such a lab. */
export async function findOfferedLab(id: string, locale: Locale): Promise<LabManifest | null> {
  const isLeftOut = builtInLabs.has(id) && !labIdsOf(await getCourse(locale)).includes(id);
  return isLeftOut ? null : findLab(id);
}

let refusals: Refusals | undefined;

/** A built-in lab that the build has refused stays installed for the cluster, and must not be graded. */
export function isRefusedLab(id: string): boolean {
  refusals ??= readRefusals(projectRoot());
  return Object.hasOwn(refusals, id);
}

export async function allLabs(): Promise<readonly LabManifest[]> {
  return [...(await labs()).values()];
}

/** The reference solution of the files that a student can edit. */
export async function readSolution(lab: Pick<LabManifest, "id" | "files">): Promise<SourceFiles> {
  const paths = lab.files.filter((file) => !file.readonly).map((file) => file.path);
  const texts = await Promise.all(
    paths.map(
      async (file) => [file, await files().read(`labs/${lab.id}/solution/${file}`)] as const,
    ),
  );
  return Object.fromEntries(texts.filter((entry): entry is [string, string] => entry[1] !== null));
}

/** The reference solution, with all that students read beside it. The caller must apply the policy on references. */
export async function readSolutions(
  lab: Pick<LabManifest, "id" | "files">,
  locale: string,
): Promise<LabSolutions> {
  const built = await files().read(`build/labs/${lab.id}/${comparisonFile}`);
  const material = JSON.parse(built ?? "{}") as Partial<Record<Locale, ComparisonMaterial>>;
  const allBugs = JSON.parse((await files().read("build/cluster/bugs.json")) ?? "{}") as object;
  const bugs = Object.entries(allBugs).filter(([bug]) => bug.startsWith(`${lab.id}/`));
  return {
    files: await readSolution(lab),
    ...material[isLocale(locale) ? locale : "en"],
    ...(bugs.length > 0 && { bugs: Object.fromEntries(bugs) }),
  };
}

export async function readStageMap(lab: Pick<LabManifest, "id">): Promise<StageMap> {
  const built = await files().read(`build/labs/${lab.id}/${stageMapFile}`);
  return JSON.parse(built ?? "{}") as StageMap;
}

/** The lab's mutants, each with all of the lab's files. */
export async function readWrongSolutions(
  lab: Pick<LabManifest, "id" | "files" | "starter">,
): Promise<Mutant[]> {
  const solution = await readSolution(lab);
  const folder = path.join(/* turbopackIgnore: true */ projectRoot(), "labs", lab.id);

  // `npm run check` tells the author about a mutant that no longer fits.
  return readMutants(folder, solution).mutants.map((mutant) => ({
    ...mutant,
    files: { ...lab.starter, ...solution, ...mutant.files },
  }));
}

/**
 * The URL of the type declarations of `@reconcile/api`. It includes a version, so it can be cached
 * forever.
 */
export async function apiTypesUrl(locale: Locale): Promise<string> {
  const index = readFileSync(
    path.join(/* turbopackIgnore: true */ projectRoot(), "build", "api", "index.json"),
    "utf8",
  );
  return siteUrl(`/_reconcile/api/${(JSON.parse(index) as Record<Locale, string>)[locale]}.txt`);
}

/** The URL of the folder that `scripts/build-tools/editor.ts` publishes. */
export function editorFolderUrl(): string {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), "build/editor/version");
  return siteUrl(`/_reconcile/monaco/${readFileSync(file, "utf8")}`);
}
