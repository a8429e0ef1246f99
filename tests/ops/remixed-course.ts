/** A course that was remixed with a release has its own copies of that release's tracks and lab texts. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { stringify } from "yaml";
import { formatIssue } from "@/lib/content/issues/issue";
import { checkTracks } from "@/lib/content/check/tracks";
import { memoryFiles } from "@/lib/content/files/files";
import { readCourseList } from "@/lib/content/course/course-list";
import { readProject } from "@/lib/content/read/project";
import { combine } from "@/scripts/shared/course/combine";
import { platform, treeOf } from "@/scripts/shared/course/testing";
import type { ReleasedCourse } from "./v1.2/labs";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";

export async function remixCourse(released: ReleasedCourse) {
  const course = await readBuiltInCourse();
  const tracks = released.tracks.map((track) => ({ ...track, id: `own-${track.id}` }));
  const texts = Object.entries(released.labs).flatMap(([id, lab]) =>
    Object.entries(lab.texts).map(([file, text]) => [`labs/${id}/${file}`, text]),
  );
  const own = treeOf({
    "content/course.yaml": stringify({ modules: course.modules.map(({ id }) => id), tracks }),
    ...Object.fromEntries(texts),
  });
  const builtLabs = Object.keys(released.labs)
    .map((id) => `build/labs/${id}/manifest.json`)
    .map((file) => [file, readFileSync(file)]);
  const files = memoryFiles(Object.fromEntries([...combine(platform, own), ...builtLabs]));
  const { known } = await readProject(files, ["workqueue"]);

  async function checkOwnTracks(): Promise<void> {
    const { value, issues } = await readCourseList(files);
    expect(value?.tracks.map(({ id }) => id)).toEqual(tracks.map(({ id }) => id));
    const errors = issues.filter(({ level }) => level === "error");
    expect([...errors, ...checkTracks(value!, course)].map(formatIssue)).toEqual([]);
  }

  return { course, tracks, files, known, checkOwnTracks };
}
