/** A site that was started with release 1.5 or an earlier one does not record which folder it serves. */
import { root } from "../../../launcher/root.mjs";
import type { Course } from "../../../shared/course/current";
import { otherReleases } from "../../../shared/site/releases";

/** @param release the new release, which is not served yet */
export function guessServedFolders(course: Course | undefined, release: string): string[] {
  return course ? otherReleases(course.workspace, release) : [root];
}
