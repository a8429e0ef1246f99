import { type BreakIt, breakItFiles } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import type { ContentFiles } from "../files/files";
import { reuse } from "../files/reuse";
import { findLabIds } from "@/lib/contract/lab-layout";

/** Reads a lab's built manifest. Returns null if the lab does not exist, or is not built. */
export function readBuiltLab(files: ContentFiles, id: string): Promise<LabManifest | null> {
  return reuse(files, `lab ${id}`, async (files) => {
    const text = await files.read(`build/labs/${id}/manifest.json`);
    return text === null ? null : (JSON.parse(text) as LabManifest);
  });
}

export interface LabWithExercise extends LabManifest {
  readonly breakIt?: BreakIt;
}

/** A built lab, with its exercise "Break it" if it has one. */
export async function readLabWithExercise(
  files: ContentFiles,
  id: string,
): Promise<LabWithExercise | null> {
  const lab = await readBuiltLab(files, id);
  const text = await files.read(`build/labs/${id}/${breakItFiles.manifest}`);
  return lab && text !== null ? { ...lab, breakIt: JSON.parse(text) as BreakIt } : lab;
}

/** Returns the file at which an issue of a whole lab is reported. A Vitest lab has no lab.ts. */
export async function findMainFile(files: ContentFiles, id: string): Promise<string> {
  const definition = `labs/${id}/lab.ts`;
  const text = await files.read(definition);
  return text === null ? `labs/${id}/README.md` : definition;
}

/** Ids of the labs that exist, built or not. */
export async function listLabs(files: ContentFiles): Promise<ReadonlySet<string>> {
  const all = await files.list("labs", 2);
  // Only a folder with a solution and no other sign of its form needs a deeper look.
  const folders = new Set(all.flatMap((file) => /^labs\/[^/]+(?=\/)/.exec(file) ?? []));
  const foldersToInspect = [...folders].filter(
    (folder) => !all.includes(`${folder}/lab.ts`) && !all.includes(`${folder}/tests.ts`),
  );
  const deeperListings = foldersToInspect.map(async (folder) => {
    const solution = await files.list(`${folder}/solution`);
    return solution.length > 0 ? files.list(folder) : [];
  });
  return new Set(findLabIds([...all, ...(await Promise.all(deeperListings)).flat()]));
}
