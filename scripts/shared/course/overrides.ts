/** A course's files that replace built-in ones, and the record of the originals that they were made from. */
import { warningAt, type ContentIssue } from "@/lib/content/issues/issue";
import { hashText } from "@/lib/content/document/outline";
import { filesIn, textIn, type Tree } from "./mirror";
import type { UsedLesson } from "./remix";

/** Has a copy of each original, not only its hash, so that a later change can be shown and merged. */
export const recordsFolder = "content/_originals";

export const lessonRecords = (lesson: string): string => `${recordsFolder}/lessons/${lesson}`;

/** The files in a built-in lab's folder that a course may write. */
export const labTextFile = /^labs\/[^/]+\/(instructions|hints)\//;

/** A built-in file that a course can replace. */
export interface Replaceable {
  /** The id of its lesson or lab. */
  readonly id: string;
  /** Its path within that folder, such as `en.mdx` or `hints/zh.mdx`. */
  readonly name: string;
  /** The platform's file. */
  readonly original: string;
  /** The course's file that replaces it. */
  readonly file: string;
  /** The course's copy of the original. */
  readonly record: string;
}

/** The course's file that takes the place of a built-in one. A text may be replaced by Markdown. */
export function replacementOf(course: Tree, file: string): string {
  const markdown = file.replace(/\.mdx$/, ".md");
  const isMarkdown = course.has(markdown) && !course.has(file);
  return isMarkdown ? markdown : file;
}

export function replaceableFiles(
  platform: Tree,
  course: Tree,
  lessons: readonly UsedLesson[],
): Replaceable[] {
  const ofLessons = lessons.flatMap(({ id, original, folder }) =>
    filesIn(platform, original)
      .filter((name) => /\.(mdx|yaml|ts)$/.test(name))
      .map((name) => ({
        id,
        name,
        original: `${original}/${name}`,
        file: replacementOf(course, `${folder}/${name}`),
        record: `${lessonRecords(id)}/${name}.txt`,
      })),
  );
  const ofLabs = [...platform.keys()]
    .filter((file) => labTextFile.test(file) && file.endsWith(".mdx"))
    .map((file) => {
      const [, id = "", ...rest] = file.split("/");
      const record = `${recordsFolder}/${file}.txt`;
      return {
        id,
        name: rest.join("/"),
        original: file,
        file: replacementOf(course, file),
        record,
      };
    });
  return [...ofLessons, ...ofLabs];
}

export function overrideState(
  platform: Tree,
  course: Tree,
  { original, record }: Replaceable,
): "current" | "outdated" | "unrecorded" {
  if (!course.has(record)) return "unrecorded";
  const isSame = hashText(textIn(course, record)) === hashText(textIn(platform, original));
  return isSame ? "current" : "outdated";
}

export const overrideCommand = ({ id, name }: Replaceable): string =>
  `npm run override -- ${id} ${name}`;

export function overrideWarnings(
  platform: Tree,
  course: Tree,
  lessons: readonly UsedLesson[],
): ContentIssue[] {
  return replaceableFiles(platform, course, lessons)
    .filter(({ file }) => course.has(file))
    .flatMap((override) => {
      const command = overrideCommand(override);
      const state = overrideState(platform, course, override);
      if (state === "current") return [];
      const message =
        state === "outdated"
          ? `the built-in original has changed since you copied it. See the change with \`${command} --diff\`. Then use --merge to apply it to your file, or --accept to keep your file as it is`
          : `this file replaces a built-in one. To be told when the original changes, run \`${command} --accept\`. If you did not mean to use the built-in "${override.id}", give yours another id`;
      return warningAt(`override-${state}`, override.file, 1, message);
    });
}
