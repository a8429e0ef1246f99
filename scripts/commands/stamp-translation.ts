/**
 * Marks a lesson's translation as up to date: writes the hash of each section of its source into the front matter.
 *
 *   npm run stamp-translation -- <lesson> [section …]   all sections, or only those named
 */
import { stampTranslation } from "./stamp-translation/stamp";

const [lesson, ...only] = process.argv.slice(2);
if (!lesson) {
  console.error("usage: npm run stamp-translation -- <lesson> [section …]");
  process.exit(2);
}
const stamped = await stampTranslation(lesson, only);
if (stamped === undefined) {
  console.error(`There is no written lesson "${lesson}" in content/course.yaml.`);
  process.exit(1);
}
if (stamped.length === 0) {
  console.error(
    "Nothing was stamped: one of the texts has errors in its front matter. npm run check-content names them.",
  );
  process.exit(1);
}
for (const { file, sections } of stamped) console.log(`${file}: ${sections} sections stamped`);
