/** Runs the content check on the course as an import would leave it, and moves its issues to the original notes. */
import path from "node:path";
import { sharedComponentFiles } from "@/lib/content/bundle/shared-components";
import { checkContent, type RenderText } from "@/lib/content/check/check-content";
import type { ContentIssue } from "@/lib/content/check/issue";
import { ownFilesRecord } from "@/lib/content/check/strictness";
import { memoryFiles } from "@/lib/content/files/files";
import { importedFolder } from "@/lib/content/read/imported";
import { manifestFile } from "@/lib/content/read/manifest";
import { root as platform } from "../../launcher/root.mjs";
import { combine } from "../../shared/course/combine";
import { courseParts, readTree, textIn, type Tree } from "../../shared/course/mirror";
import type { Copy } from "./course/copies";
import type { Course } from "./course/course";
import type { SharedPlan } from "./course/shared-files";
import { withoutCode } from "./mdx/link-text";
import { originalLines } from "./text/original-lines";

export interface Planned {
  readonly copies: readonly Copy[];
  readonly shared: SharedPlan;
  /** The new text of course.yaml. */
  readonly list: string;
}

/** An issue in an imported text has the note's absolute path. */
export type PlanCheck = (course: Course, plan: Planned) => Promise<ContentIssue[]>;

export async function checkPlan(
  course: Course,
  { copies, shared, list }: Planned,
  render?: RenderText,
): Promise<ContentIssue[]> {
  const own = readTree(course.folder, courseParts).set(manifestFile, Buffer.from(list));
  for (const { folder, files, writes, unused } of copies) {
    for (const name of writes) own.set(`${folder}/${name}`, files.get(name)!.read());
    for (const name of unused) own.delete(`${folder}/${name}`);
  }
  for (const file of shared.writes) own.set(file.path, file.content.read());
  const written = new Map(own);
  removeCode(own);
  const site = combine(readTree(platform, courseParts), own);
  site.set(ownFilesRecord, Buffer.from(JSON.stringify([...own.keys()])));
  const ids = [...new Set(copies.map(({ id }) => id))];
  const { issues } = await checkContent(memoryFiles(Object.fromEntries(site)), render, ids);

  const folders = new Set(copies.map(({ folder }) => folder));
  const byFile = new Map(
    copies.flatMap(({ folder, language, note, converted }) => {
      const file = path.posix.join(folder, `${language}.${note.format}`);
      const lineOf = originalLines(note.text, textIn(own, file));
      return converted ? [[file, { folder, note, converted, lineOf }] as const] : [];
    }),
  );
  return issues.flatMap((issue) => {
    const text = byFile.get(issue.file);
    // A quiz that names a heading which is gone matters here. A lab that the instructor has added does not.
    const isAffected = issue.file === manifestFile || folders.has(path.posix.dirname(issue.file));
    if (!text) {
      const lineOf = originalLines(textIn(written, issue.file), textIn(own, issue.file));
      return isAffected && issue.level === "error" ? { ...issue, line: lineOf(issue.line) } : [];
    }
    const line = text.lineOf(issue.line);
    // Without the lesson's folder, the same message about many lessons is printed once.
    const message = issue.message.replaceAll(`${text.folder}/`, "");
    const isAboutTarget =
      issue.code === "image-file" || issue.code === "reference-unknown" || message.includes("[[");
    const isReported =
      issue.level === "warning" &&
      isAboutTarget &&
      text.converted.unconverted.some(
        (found) => message.includes(found.detail) || found.line === line,
      );
    return isReported ? [] : { ...issue, file: text.note.file, line, message };
  });
}

/** The check runs a text's code, and even a lesson that the instructor has edited may have the notes'. */
function removeCode(course: Tree): void {
  for (const file of course.keys()) {
    const isShared = file.startsWith(`${importedFolder}/`) || sharedComponentFiles.includes(file);
    if (file.endsWith(".mdx")) course.set(file, Buffer.from(withoutCode(textIn(course, file))));
    else if (isShared && /\.[cm]?[jt]sx?$/.test(file)) course.delete(file);
  }
}
