/** Runs the content check on imported lessons, and moves its issues to the original notes. */
import { checkContent, type RenderText } from "@/lib/content/check/check-content";
import type { ContentIssue } from "@/lib/content/check/issue";
import { ownFilesRecord } from "@/lib/content/check/strictness";
import { memoryFiles } from "@/lib/content/files/files";
import { manifestFile } from "@/lib/content/read/manifest";
import { root as platform } from "../../launcher/root.mjs";
import { combine } from "../../shared/course/combine";
import { courseParts, readTree } from "../../shared/course/mirror";
import type { Imported } from "./import-notes";

/** An issue in an imported lesson has the note's absolute path. */
export async function checkImported(
  course: string,
  { lessons, unconverted }: Imported,
  render?: RenderText,
): Promise<ContentIssue[]> {
  if (lessons.length === 0) return [];
  const own = readTree(course, courseParts);
  const site = combine(readTree(platform, courseParts), own);
  site.set(ownFilesRecord, Buffer.from(JSON.stringify([...own.keys()])));
  const ids = lessons.map(({ id }) => id);
  const { issues } = await checkContent(memoryFiles(Object.fromEntries(site)), render, ids);

  const byFile = new Map(lessons.map((lesson) => [lesson.file, lesson]));
  const isReported = ({ level, code, file, line, message }: ContentIssue) =>
    level === "warning" &&
    (code === "image-file" || code === "reference-unknown" || message.includes("[[")) &&
    unconverted.some(
      (found) =>
        found.file === file &&
        (message.includes(found.detail) || (found.line === line && !message.includes("//"))),
    );
  return issues.flatMap((issue) => {
    const lesson = byFile.get(issue.file);
    // The other files, such as a lab that the author has added since, are not the import's.
    if (!lesson) return issue.file === manifestFile && issue.level === "error" ? issue : [];
    const line = Math.max(1, issue.line - lesson.shift);
    // Without the lesson's folder, the same message about many lessons is printed once.
    const message = issue.message.replaceAll(lesson.file.replace(/[^/]+$/, ""), "");
    const moved = { ...issue, file: lesson.original, line, message };
    return isReported(moved) ? [] : moved;
  });
}
