import { partOf } from "@/lib/content/check/filter-issues";
import { checkTracks } from "@/lib/content/check/tracks";
import type { ContentFiles } from "@/lib/content/files/files";
import { byPlace, distinctIssues, type ContentIssue } from "@/lib/content/issues/issue";
import { buildCourse, readWholeProject } from "@/lib/content/read/project";
import { applyHouseRules } from "./house-rules";

/**
 * Adds the issues that only the whole course shows: those of its tracks, of other lessons' links to
 * the named ids, and of the built-in course's rules.
 */
export async function addCourseIssues(
  files: ContentFiles,
  issues: readonly ContentIssue[],
  named: readonly string[],
): Promise<ContentIssue[]> {
  const project = await readWholeProject(files);
  const { manifest, languages } = project;
  const lessons = manifest.modules.flatMap((module) => module.lessons);
  const isNamed = partOf(lessons, named);

  const withRules = await applyHouseRules(files, project, issues, isNamed);
  const isBuiltIn = lessons.some(({ path }) => project.known.isStrict?.(`content/${path}/`));
  const course = await buildCourse(files, project, languages[0]);
  const ofTracks = checkTracks(manifest, course, isBuiltIn);
  const ofLinks = project.issues.filter(
    ({ code, message }) =>
      code === "reference-unknown" && named.some((id) => message.includes(`"${id}"`)),
  );
  const ofNamed = withRules.filter((issue) => issues.includes(issue) || isNamed(issue.file));

  return distinctIssues([...ofNamed, ...ofTracks, ...ofLinks]).sort(byPlace);
}
