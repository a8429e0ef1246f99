/** Checks the ids in the lesson entries of course.yaml. */
import { builtInLabs, builtInLessons } from "../schema/built-in";
import type { ContentFiles } from "../files/files";
import { findMainFile } from "../course/labs";
import { manifestFile } from "../course/manifest";
import type { ManifestLesson } from "../model/types";
import { errorAt, type ContentIssue } from "../issues/issue";
import type { KnownIds } from "../model/known-ids";
import { didYouMean } from "../issues/suggest";

/** A lesson's `labs` and `assumes` must name things that exist. */
export function checkEntry(entry: ManifestLesson, known: KnownIds, line: number): ContentIssue[] {
  const labs = entry.labs
    .filter((lab) => !known.labs.has(lab))
    .map(
      (lab) =>
        `lists the lab "${lab}", but labs/${lab} has neither a lab.ts nor a *.test.ts beside solution/${didYouMean(lab, [...known.labs, ...builtInLabs])}`,
    );
  const assumed = entry.assumes
    .filter((lesson) => !known.lessons.has(lesson) || lesson === entry.id)
    .map(
      (lesson) =>
        `assumes "${lesson}", but no other lesson has that id${didYouMean(lesson, known.lessons)}`,
    );
  return [...labs, ...assumed].map((problem) =>
    errorAt("reference-unknown", manifestFile, line, `lesson "${entry.id}" ${problem}`),
  );
}

/** The error for a lesson that has no files at all, and the id of a built-in lab or nearly that of a built-in lesson. */
export function checkLessonSpelling(
  { id, path }: ManifestLesson,
  contentFiles: readonly string[],
  line: number,
): ContentIssue | undefined {
  if (builtInLessons.has(id) || contentFiles.some((file) => file.startsWith(`content/${path}/`)))
    return undefined;
  const [lessonOfLab] = [...builtInLessons].find(([, { labs }]) => labs.includes(id)) ?? [];
  const hint = lessonOfLab
    ? `. It is a lab: list its lesson "${lessonOfLab}", or write labs: [${id}] under another lesson`
    : didYouMean(id, builtInLessons.keys());
  const message = `there is no built-in lesson "${id}", and no folder content/${path}${hint}`;
  return hint ? errorAt("reference-unknown", manifestFile, line, message) : undefined;
}

/** Students find a lab only through the lesson that lists it. */
export function checkUnlistedLabs(
  files: ContentFiles,
  entries: readonly ManifestLesson[],
  known: KnownIds,
): Promise<ContentIssue[]> {
  const named = new Set(entries.flatMap(({ labs }) => labs));
  return Promise.all(
    [...known.labs]
      .filter((lab) => !named.has(lab))
      .map(async (lab) =>
        errorAt(
          "lab-unnamed",
          await findMainFile(files, lab),
          1,
          `no lesson lists this lab. Add labs: [${lab}] under its lesson in ${manifestFile}`,
        ),
      ),
  );
}
