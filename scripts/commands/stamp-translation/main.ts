/** Writes the hash of each section of a text into its translation's front matter. */
import { writeFileSync } from "node:fs";
import { stampDocTranslation, translatedDocs } from "@/lib/content/check/doc-translations";
import { projectPath } from "@/lib/content/files/root";
import { readUtf8 } from "@/lib/files";
import { fail } from "../../launcher/output.mjs";
import { clearConflicts, stampTranslation, StampRefused } from "../../shared/stamp";

export default async function main(lesson: string, only: string[]): Promise<void> {
  if (Object.hasOwn(translatedDocs, lesson)) {
    const target = translatedDocs[lesson]!;
    const read = (file: string) => readUtf8(projectPath(file));
    try {
      clearConflicts([lesson, target]);
      writeFileSync(projectPath(target), stampDocTranslation(read(lesson), read(target), only));
    } catch (error) {
      if (!(error instanceof RangeError || error instanceof StampRefused)) throw error;
      fail(error.message);
    }
    console.log(`${target}: stamped`);
    process.exit(0);
  }
  const stamped = await stampTranslation(lesson, only).catch((error: unknown) => {
    if (!(error instanceof StampRefused)) throw error;
    console.error(error.message);
    process.exit(1);
  });
  if (stamped === undefined) {
    console.error(`There is no written lesson "${lesson}" in content/course.yaml.`);
    process.exit(1);
  }
  if (stamped === "untranslated") {
    console.log(`The lesson "${lesson}" has only one language, so there is nothing to stamp.`);
    process.exit(0);
  }
  if (stamped.length === 0) {
    console.error(
      "Nothing was stamped: one of the texts cannot be read. Run npm run check to see them.",
    );
    process.exit(1);
  }
  for (const { file, sections } of stamped) console.log(`${file}: ${sections} sections stamped`);
}
