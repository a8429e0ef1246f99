/** `npm run reading-time [-- <lesson>…]`: prints the size of each lesson's main path, which is everything that is not folded. */
import { diskFiles } from "@/lib/content/files/files";
import { projectRoot } from "@/lib/content/files/root";
import { readCourseList } from "@/lib/content/course/course-list";
import { readLanguages } from "@/lib/content/course/languages";
import { readLessonText } from "@/lib/content/document/lesson-document";
import { measureMainPath } from "@/lib/content/document/reading-time";
import { textFileNames } from "@/lib/content/files/text-file";
import { formatIssues } from "@/lib/content/issues/issue";

export default async function main(named: readonly string[]): Promise<void> {
  const files = diskFiles(projectRoot());
  const languages = await readLanguages(files);
  const { value: manifest, issues } = await readCourseList(files);
  if (!manifest) {
    console.error(formatIssues(issues, languages));
    process.exit(1);
  }
  const lessons = manifest.modules
    .flatMap((module) => module.lessons)
    .filter((one) => !one.planned);
  const unknown = named.find((id) => !lessons.some((lesson) => lesson.id === id));
  if (unknown !== undefined) {
    console.error(`There is no written lesson "${unknown}" in content/course.yaml.`);
    process.exit(2);
  }

  for (const { id, path } of lessons) {
    if (named.length > 0 && !named.includes(id)) continue;
    const texts = languages.flatMap((locale) =>
      textFileNames(`content/${path}`, locale).map((file) => ({ locale, file })),
    );
    for (const { locale, file } of texts) {
      const source = await files.read(file);
      if (source === null) continue;
      const parsed = await readLessonText(files, file, locale, source);
      if (!parsed.text) {
        console.error(formatIssues(parsed.issues, languages));
        process.exitCode = 1;
        continue;
      }
      const main = measureMainPath(parsed.text.tree);
      const stated = parsed.document?.frontMatter.minutes;
      const sizes = [
        `${main.minutes} min${stated ? ` (tracks count ${stated}, from the front matter)` : ""}`,
        ...(main.chineseCharacters > 0 ? [`Chinese characters: ${main.chineseCharacters}`] : []),
        `words: ${main.words}`,
        `lines of code: ${main.codeLines}`,
        `figures: ${main.figures}`,
        `try-its: ${main.tryIts}`,
        `predictions: ${main.predictions}`,
        `scenes: ${main.scenes}`,
        `exercises: ${main.exercises}`,
        `reading alone: ${main.readingMinutes} min`,
      ];
      console.log(`${id} ${locale}: ${sizes.join(", ")}`);
    }
  }
}
