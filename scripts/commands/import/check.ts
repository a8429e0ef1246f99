/** Runs the content check on the course as an import would leave it, and moves its issues to the original notes. */
import path from "node:path";
import { courseRecordFile, type CourseRecord } from "@/lib/content/bundle/course-record";
import { sharedComponentFiles } from "@/lib/content/bundle/shared-components";
import { checkContent, type RenderText } from "@/lib/content/assemble/check-content";
import { distinctIssues, type ContentIssue } from "@/lib/content/issues/issue";
import { ownFilesRecord } from "@/lib/content/check/strictness";
import { memoryFiles } from "@/lib/content/files/files";
import { importedFolder } from "@/lib/content/read/imported";
import { manifestFile } from "@/lib/content/course/manifest";
import { root as platform } from "../../launcher/root.mjs";
import { combine } from "../../shared/course/combine";
import { courseParts, readTree, textIn, type Tree } from "../../shared/course/mirror";
import type { Copy } from "./course/copies";
import type { Course } from "./course/course";
import type { SharedPlan } from "./course/shared-files";
import type { Unconverted } from "./findings";
import { withoutCode } from "./mdx/link-text";
import { withImported } from "./mdx/linking";
import { findMissingPackages } from "./mdx/packages";
import { textOfFile } from "./source/settings";
import { originalLines } from "./text/original-lines";

export interface Planned {
  readonly copies: readonly Copy[];
  readonly shared: SharedPlan;
  /** The new text of course.yaml. */
  readonly list: string;
  /** Whether the user trusts all of the code that the course would have. Only then does the check run it. */
  readonly keepsCode: boolean;
}

/** An issue in an imported text or component has the original's absolute path. */
export type PlanCheck = (course: Course, plan: Planned) => Promise<ContentIssue[]>;

export async function checkPlan(
  course: Course,
  { copies, shared, list, keepsCode }: Planned,
  render?: RenderText,
): Promise<ContentIssue[]> {
  const written = readTree(course.folder, courseParts).set(manifestFile, Buffer.from(list));
  for (const { folder, files, writes, unused } of copies) {
    for (const name of writes) written.set(`${folder}/${name}`, files.get(name)!.read());
    for (const name of unused) written.delete(`${folder}/${name}`);
  }
  for (const file of shared.writes) written.set(file.path, file.content.read());
  const platformFiles = readTree(platform, courseParts);

  async function checkCopies(
    copiesToCheck: readonly Copy[],
    courseFiles: Tree,
  ): Promise<ContentIssue[]> {
    const site = combine(platformFiles, courseFiles);
    const record: Pick<CourseRecord, "folder"> = { folder: course.folder };
    site.set(courseRecordFile, Buffer.from(JSON.stringify(record)));
    site.set(ownFilesRecord, Buffer.from(JSON.stringify([...courseFiles.keys()])));
    const ids = [...new Set(copiesToCheck.map(({ id }) => id))];
    const { issues } = await checkContent(memoryFiles(Object.fromEntries(site)), render, ids);
    return moveToOriginals(issues, copiesToCheck, courseFiles, written);
  }

  // The packages of a lesson that the instructor has edited are unknown.
  const canRun = ({ converted }: Copy) =>
    keepsCode &&
    converted !== undefined &&
    findMissingPackages(withImported(converted.needs), course.folder).length === 0;
  const idsWithoutCode = new Set(copies.filter((copy) => !canRun(copy)).map(({ id }) => id));
  const checkedWithCode = copies.filter(({ id }) => !idsWithoutCode.has(id));
  const checkedWithoutCode = copies.filter(({ id }) => idsWithoutCode.has(id));
  return distinctIssues([
    ...(checkedWithCode.length > 0 ? await checkCopies(checkedWithCode, written) : []),
    ...(checkedWithoutCode.length > 0
      ? await checkCopies(checkedWithoutCode, removeCode(written))
      : []),
  ]);
}

function removeCode(written: Tree): Tree {
  const course = new Map(written);
  for (const file of course.keys()) {
    const isShared = file.startsWith(`${importedFolder}/`) || sharedComponentFiles.includes(file);
    if (file.endsWith(".mdx")) course.set(file, Buffer.from(withoutCode(textIn(course, file))));
    else if (isShared && /\.[cm]?[jt]sx?$/.test(file)) course.delete(file);
  }
  return course;
}

/** The file that one of the course's files is a copy of. */
interface Original {
  readonly file: string;
  /** The notes that are this file, or import it. */
  readonly notes: string[];
  /** The findings that the import has already made in it. */
  readonly unconverted: readonly Unconverted[];
}

function indexOriginals(copies: readonly Copy[]): Map<string, Original> {
  const originals = new Map<string, Original>();
  for (const { folder, language, note, converted } of copies) {
    if (!converted) continue;
    const text = {
      path: `${folder}/${language}.${note.format}`,
      original: note.file,
      ...converted,
    };
    const imported = withImported(converted.needs).flatMap(({ file }) => file ?? []);
    for (const { path: copy, original, unconverted } of [text, ...imported]) {
      if (!originals.has(copy)) originals.set(copy, { file: original, notes: [], unconverted });
      originals.get(copy)!.notes.push(note.file);
    }
  }
  return originals;
}

/** The check reports a component's error where it is thrown, and names the component's tag in the message. */
const componentFailure =
  /^(?<error>[^]*?)\. (?:The server cannot render|So) the component at (?<file>.+?):(?<line>\d+)/;

/**
 * @param checked the course's files as they were checked
 * @param written the same files as the import writes them
 */
function moveToOriginals(
  issues: readonly ContentIssue[],
  copies: readonly Copy[],
  checked: Tree,
  written: Tree,
): ContentIssue[] {
  const originals = indexOriginals(copies);
  const folders = new Set(copies.map(({ folder }) => folder));
  const lineFinders = new Map<string, (line: number) => number>();
  function findLine(file: string, line: number): number {
    if (!lineFinders.has(file)) {
      const original = originals.get(file);
      const text = original ? textOfFile(original.file) : textIn(written, file);
      lineFinders.set(file, originalLines(text, textIn(checked, file)));
    }
    return lineFinders.get(file)!(line);
  }

  function moveToTag(issue: ContentIssue): ContentIssue {
    const { error, file, line } = componentFailure.exec(issue.message)?.groups ?? {};
    if (!file) return issue;
    const thrownAt = file === issue.file ? "" : ` (${issue.file}:${issue.line})`;
    return { ...issue, file, line: Number(line), message: error + thrownAt };
  }

  return issues.map(moveToTag).flatMap((issue): ContentIssue[] => {
    const original = originals.get(issue.file);
    // A quiz that names a heading which is gone matters here. A lab that the instructor has added does not.
    const isAffected = issue.file === manifestFile || folders.has(path.posix.dirname(issue.file));
    if (!original && !(isAffected && issue.level === "error")) return [];
    const line = findLine(issue.file, issue.line);
    if (!original) return [{ ...issue, line }];
    // Without the lesson's folder, the same message about many lessons is printed once.
    const folder = `${path.posix.dirname(issue.file)}/`;
    const message = issue.message.replaceAll(folder, "");
    const moved = { ...issue, file: original.file, line, message };
    if (issue.level === "warning") return isReported(moved, original) ? [] : [moved];
    if (original.notes.includes(original.file)) return [moved];
    // An error in a shared file would stop the course through each note that imports it.
    const place = `${path.basename(original.file)}:${line}`;
    return original.notes.map((file) => ({
      ...issue,
      file,
      line: 1,
      message: `${place}: ${message}`,
    }));
  });
}

/** Whether the import has its own finding for a warning. */
function isReported({ code, line, message }: ContentIssue, { unconverted }: Original): boolean {
  const isAboutTarget =
    code === "image-file" || code === "reference-unknown" || message.includes("[[");
  return (
    isAboutTarget &&
    unconverted.some((found) => message.includes(found.detail) || found.line === line)
  );
}
