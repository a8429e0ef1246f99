import type { Viewer } from "@/lib/auth/viewer";
import { requireOpen } from "@/lib/classes/secrecy/access";
import { projectRoot } from "@/lib/config/root";
import { diskFiles } from "@/lib/content/files/files";
import { readOpenedTests } from "@/lib/content/read/hidden-tests";
import type { OpenedTests } from "@/lib/contract/hidden-tests";
import type { LabManifest } from "@/lib/contract/lab";
import { Problem } from "@/lib/i18n/problem";
import { classSite } from "./classes";

/** Throws `withheld` unless the viewer may run the lab's hidden tests, and `not-found` if it has none. */
async function requireOpenTests(viewer: Viewer | null, lab: LabManifest): Promise<void> {
  if (!lab.hiddenTests) throw new Problem("not-found");
  // They come in one bundle, so a pass of some stages does not open them.
  const stages = lab.groups.map(({ id }) => id);
  await requireOpen(await classSite(), viewer, { kind: "hidden-tests", id: lab.id, stages });
}

/** The reason why the viewer may not run the lab's hidden tests, if there is one. */
export function findHiddenRefusal(
  viewer: Viewer | null,
  lab: LabManifest,
): Promise<Problem | undefined> {
  return requireOpenTests(viewer, lab).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof Problem) return error;
      throw error;
    },
  );
}

export async function openHiddenTests(
  viewer: Viewer | null,
  lab: LabManifest,
): Promise<OpenedTests> {
  await requireOpenTests(viewer, lab);
  return readOpenedTests(diskFiles(projectRoot()), lab);
}
