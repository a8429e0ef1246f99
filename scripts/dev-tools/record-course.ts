/**
 * npm run record-course
 *
 * Makes everything in content/course.yaml a part of the built-in course. Run it to contribute a
 * lesson or a lab, and before a release.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { formatIssue } from "@/lib/content/issues/issue";
import { writeFileAtomic } from "@/lib/files";
import { fail } from "../launcher/output.mjs";
import { root } from "../launcher/root.mjs";

const recordFile = "lib/content/schema/built-in.json";

const { value, issues } = parseManifest(readFileSync(path.join(root, manifestFile), "utf8"));
const { modules, tracks } = value ?? fail(issues.map(formatIssue).join("\n"));

const labsByLesson = modules.map(({ id, lessons }) => [
  id,
  Object.fromEntries(lessons.map((lesson) => [lesson.id, lesson.labs])),
]);
const record = {
  modules: Object.fromEntries(labsByLesson),
  tracks: tracks.map(({ id }) => id),
  demonstrations: swappableParts.map(({ lab }) => lab).toSorted(),
};

writeFileAtomic(path.join(root, recordFile), `${JSON.stringify(record, null, 2)}\n`);
console.log(`${recordFile} written`);
