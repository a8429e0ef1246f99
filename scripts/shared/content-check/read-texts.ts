/** The part of the check that reads the texts. It loads the MDX compiler, so it is imported only if a file has changed. */
import type { ContentFiles } from "@/lib/content/files/files";
import { hasErrors, type ContentIssue } from "@/lib/content/issues/issue";
import { readWholeProject } from "@/lib/content/read/project";
import type { Mission } from "@/lib/contract/mission";
import { partOfContent, wholeContent } from "../../build-tools/check-all-content";
import { addCourseIssues } from "./course-issues";

export interface ReadTexts {
  readonly issues: readonly ContentIssue[];
  /** The files that were checked. */
  readonly files: readonly string[];
  /** The named ids that have no texts. */
  readonly unknown: readonly string[];
  /** The missions and try-its without errors. Predictions run on their clusters. */
  readonly missions: readonly Mission[];
}

/**
 * @param named ids of lessons, labs and missions; the whole course if empty
 * @param checked the files through which those are read
 */
export async function readTexts(
  files: ContentFiles,
  named: readonly string[],
  checked: ContentFiles = files,
): Promise<ReadTexts> {
  const content = await (named.length > 0
    ? partOfContent(checked, named)
    : wholeContent(checked, { skipsSearch: true }));
  const unknown = named.filter((id) => !content.files.some((file) => file.includes(`/${id}/`)));
  const { missions } = await readWholeProject(files);

  return {
    issues: await addCourseIssues(files, content.issues, named),
    files: content.files,
    // A course.yaml that cannot be read has no lessons, and that is what to report.
    unknown: hasErrors(content.issues) ? [] : unknown,
    missions: missions.flatMap((folder) => (folder.ok ? folder.value.mission : [])),
  };
}
