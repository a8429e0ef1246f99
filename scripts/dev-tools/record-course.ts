/**
 * npm run record-course
 *
 * Makes everything in course.yaml and glossary.yaml a part of the built-in course. Run it to contribute a
 * lesson or a lab, and before a release. A lab must pass its tests to become built-in.
 */
import path from "node:path";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { diskFiles } from "@/lib/content/files/files";
import { formatIssue, hasErrors } from "@/lib/content/issues/issue";
import { readProject } from "@/lib/content/read/project";
import { writeFileAtomic } from "@/lib/files";
import { recordBuiltInLabs, builtInLabsFile } from "../build-tools/built-in-labs";
import { fail } from "../launcher/output.mjs";
import { root } from "../launcher/root.mjs";
import { buildPlatform } from "../shared/site/build";

const recordFile = "lib/content/schema/built-in.json";

// No lesson has this id, so only the two YAML files are read.
const { manifest, glossary, issues } = await readProject(diskFiles(root), ["-"]);
if (hasErrors(issues)) fail(issues.map(formatIssue).join("\n"));

const labsByLesson = manifest.modules.map(({ id, lessons }) => [
  id,
  Object.fromEntries(lessons.map((lesson) => [lesson.id, lesson.labs])),
]);
const record = {
  modules: Object.fromEntries(labsByLesson),
  tracks: manifest.tracks.map(({ id }) => id),
  terms: glossary.terms.map(({ id }) => id),
  demonstrations: swappableParts.map(({ lab }) => lab).toSorted(),
};

await buildPlatform(["lab-tests"]);
recordBuiltInLabs(root);
writeFileAtomic(path.join(root, recordFile), `${JSON.stringify(record, null, 2)}\n`);
console.log(`${recordFile} and ${builtInLabsFile} written`);
