import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { root as platform } from "../../launcher/root.mjs";
import { Refusal } from "./messages";
import { noteExtension } from "./source/names";
import { isWithin } from "./source/paths";

/**
 * The real paths of the notes and the course.
 * @param typedIn the folder in which the command was typed
 * @throws Refusal if the course would change the notes, or Reconcile's own course
 */
export function chooseFolders(typedIn: string, notesName: string, courseName: string | undefined) {
  const notes = realPathOf(path.resolve(typedIn, notesName));
  const course = realPathOf(path.resolve(typedIn, courseName ?? "."));
  if (!existsSync(notes)) throw new Refusal((messages) => messages.notFound(notes));
  if (existsSync(course) && !statSync(course).isDirectory())
    throw new Refusal((messages) => messages.notFolder(course));
  const platformFolder = realPathOf(platform);
  const isCourse = existsSync(path.join(course, "content", "course.yaml"));
  const isBuiltIn =
    course === platformFolder || isWithin(path.join(platformFolder, "content"), course);
  if (isBuiltIn || (courseName === undefined && !isCourse && isWithin(platformFolder, course)))
    throw new Refusal((messages) => messages.inPlatform);
  if (course === notes) throw new Refusal((messages) => messages.sameFolder(notes));
  if (isWithin(realPathOf(path.join(course, "content")), notes))
    throw new Refusal((messages) => messages.inContent(notes));
  // `import week1 week2` is meant as two folders of notes.
  if (courseName !== undefined && !isCourse && hasNotes(course))
    throw new Refusal((messages) => messages.otherNotes(course));
  return { notes, course };
}

/** An interrupted first import may have written the course's README.md. */
function hasNotes(folder: string): boolean {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.some((name) => noteExtension.test(name) && name !== "README.md");
}

/** The path need not exist yet. */
function realPathOf(file: string): string {
  const parent = path.dirname(file);
  if (existsSync(file)) return realpathSync(file);
  return parent === file ? file : path.join(realPathOf(parent), path.basename(file));
}
