import { errorAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { readTextFiles } from "../course/languages";
import { readLessonText } from "../document/lesson-document";
import { tryItCommands } from "../document/replayed-commands";

const withoutComments = (commands: readonly string[]) =>
  commands.map((line) => line.replace(/\s+#[^'"]*$/, "")).join("\n");

/**
 * A try-it's solution is the commands that its lesson shows.
 * @param lessonFolder from the project's root
 */
export async function readTryIt(
  files: ContentFiles,
  { id, file, lessonFolder }: { id: string; file: string; lessonFolder: string },
): Promise<{ solution: readonly string[]; issues: readonly ContentIssue[] }> {
  const issues: ContentIssue[] = [];
  const notShown = (lesson: string) =>
    errorAt(
      "reference-unknown",
      file,
      1,
      `${lesson} needs <Cluster mission="${id}"> with commands in \`\`\`sh blocks`,
    );
  const texts = await readTextFiles(files, lessonFolder, notShown);
  // The lesson itself warns about a missing translation.
  if (texts.written.length === 0) issues.push(...texts.issues);
  let solution: readonly string[] | undefined;
  for (const { locale, file: lesson, source } of texts.written) {
    const { text } = await readLessonText(files, lesson, locale, source);
    const shown = text && tryItCommands(id, text);
    const commands = shown?.commands.map(({ command }) => command) ?? [];
    if (!shown || commands.length === 0) {
      issues.push(notShown(lesson));
    } else if (withoutComments((solution ??= commands)) !== withoutComments(commands)) {
      issues.push(
        errorAt(
          "translation-order",
          lesson,
          shown.line,
          `the commands of "${id}" differ from those in the other language`,
        ),
      );
    }
  }
  return { solution: solution ?? [], issues };
}
