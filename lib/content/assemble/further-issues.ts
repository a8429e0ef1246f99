import type { Project } from "../read/project";
import { isTextFile } from "../files/text-file";
import type { ContentIssue } from "../issues/issue";

/**
 * The issues that the preview adds to those of a lesson's folder: the ones about its files that need
 * the whole course, such as a link to another lesson's heading, and the errors of the course itself.
 */
export function findFurtherIssues(
  { issues, lessons, manifest }: Project,
  id: string,
): ContentIssue[] {
  const entry = manifest.modules.flatMap((module) => module.lessons).find((each) => each.id === id);
  const folderIssues = new Set([...lessons.values()].flatMap((folder) => folder.issues));
  const isInLessonFolder = ({ file }: ContentIssue) => file.startsWith(`content/${entry?.path}/`);
  const stopsCourse = ({ level, file }: ContentIssue) => level === "error" && !isTextFile(file);
  return issues.filter(
    (issue) => !folderIssues.has(issue) && (isInLessonFolder(issue) || stopsCourse(issue)),
  );
}
