/**
 * Decides which files must follow the strict rules, and what those are. They hold for the built-in
 * course only. Other courses are checked only for wrong grades, leaks and broken pages.
 */
import { builtInLabs, builtInLessons } from "../schema/built-in";
import type { ContentFiles } from "../files/files";
import type { ContentIssue, IssueCode } from "../issues/issue";
import type { IsStrict } from "../model/known-ids";

/** In the workspace of a course, this file lists the files that come from the course's own folder. */
export const ownFilesRecord = "own-files.json";

const builtInFolders = [
  ...[...builtInLessons.values()].map(({ path }) => `content/${path}/`),
  ...[...builtInLabs].map((lab) => `labs/${lab}/`),
];

/**
 * In a checkout, the files of the built-in lessons and labs are strict. In a course's workspace no
 * file is: the built-in ones have passed already, and those that replace them are the author's own.
 */
export async function findStrictFiles(files: ContentFiles, isRemix: boolean): Promise<IsStrict> {
  if (isRemix || (await files.read(ownFilesRecord)) !== null) return () => false;
  return (file) => builtInFolders.some((folder) => file.startsWith(folder));
}

/** A warning with one of these codes is an error in a strict file. house-style.ts has the rules that only such a file has. */
const strictErrors = new Set<IssueCode>([
  "code-indented",
  "code-meta",
  "emphasis-literal",
  "field-invalid",
  "file-encoding",
  "file-unexpected",
  "id-duplicate",
  "image-file",
  "markup-literal",
  "reference-unknown",
  "translation-order",
  "yaml-syntax",
]);

/** Leaves out the issues that are matters of our own taste, unless their files are strict. */
export function omitHouseRules(
  issues: readonly ContentIssue[],
  isStrict?: IsStrict,
): ContentIssue[] {
  return issues.filter(({ code, file }) => code !== "quiz-guessable" || isStrict?.(file));
}

/** Turns the warnings in `strictErrors` into errors, if their files are strict. */
export function applyStrictRules(
  issues: readonly ContentIssue[],
  isStrict?: IsStrict,
): ContentIssue[] {
  const errors = issues.filter(({ level }) => level === "error");
  return issues.flatMap((issue): ContentIssue[] => {
    const { level, code, file, line } = issue;
    if (level === "error" || !strictErrors.has(code) || !isStrict?.(file)) return [issue];
    const isReported = errors.some(
      (error) => error.code === code && error.file === file && error.line === line,
    );
    return isReported ? [] : [{ ...issue, level: "error" }];
  });
}
