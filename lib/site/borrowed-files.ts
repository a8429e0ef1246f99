/** A lab can be given files that are the reference solution of an earlier lab. */
import type { Viewer } from "@/lib/auth/viewer";
import { isStaticSite } from "@/lib/browser/site-url";
import type { LabManifest } from "@/lib/contract/lab";
import { allLabs } from "./labs";
import { decideSolutions } from "./reference-access";
import { referencePolicy } from "./reference-policy";

interface BorrowedFile {
  readonly path: string;
  /** The id of the lab in which students write it. */
  readonly owner: string;
}

async function listBorrowedFiles({ files }: LabManifest): Promise<BorrowedFile[]> {
  const labs = await allLabs();
  return files.flatMap(({ path, from }) => {
    const owner = labs.find(({ id }) => from === `${id}/solution`);
    const isWritten = owner?.files.some((file) => file.path === path && !file.readonly);
    return owner && isWritten ? { path, owner: owner.id } : [];
  });
}

/** The files that may be withheld from some reader. The list is the same for all, so pages can be cached. */
export async function listGuardedFiles(lab: LabManifest): Promise<string[]> {
  if (isStaticSite() && (await referencePolicy()) === "always") return [];
  return (await listBorrowedFiles(lab)).map(({ path }) => path);
}

/** The files whose reference the viewer may not open now. Asking is no view of it. */
export async function listWithheldFiles(
  viewer: Viewer | null,
  lab: LabManifest,
): Promise<string[]> {
  const borrowed = await listBorrowedFiles(lab);
  if (borrowed.length === 0) return [];

  const decisions = await decideSolutions(
    viewer,
    borrowed.map(({ owner }) => owner),
  );
  return borrowed.filter(({ owner }) => decisions.get(owner) !== "open").map(({ path }) => path);
}
