import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { builtInLessons } from "@/lib/content/schema/built-in";
import { diskFiles } from "@/lib/content/files/files";
import { readCourseList } from "@/lib/content/course/course-list";
import { languagesIn } from "@/lib/content/course/languages";
import { writtenLessons } from "@/lib/content/course/manifest";
import { findMissions } from "@/lib/content/read/missions";
import { toText, type Text } from "@/lib/contract/text";
import { readUtf8 } from "@/lib/files";
import type { Languages } from "@/lib/i18n/locales";
import { readTree } from "../../shared/course/mirror";
import { inheritsLesson } from "../../shared/course/remix";
import { reservedLabIds } from "@/lib/contract/lab";
import { CourseError, CourseText } from "../../shared/course/course-entry";
import { exampleLabFiles, labFiles } from "../../shared/templates/lab-files";
import { titleFromId } from "../../shared/templates/title";
import { exampleLessonFiles, lessonFiles } from "./lesson-files";
import { missionFiles, tryItFiles } from "./mission-files";
import { inLanguages } from "../../shared/templates/one-language";

const courseFile = path.join("content", "course.yaml");

interface LessonOptions {
  readonly module?: string | undefined;
  readonly today: string;
  readonly example?: boolean | undefined;
}

/** Writes the files of a new lesson and adds it to the course. Returns the folder. Touches nothing if it refuses. */
export function scaffoldLesson(
  root: string,
  lesson: string,
  { module, today, example }: LessonOptions,
): string {
  const id = checkedId(lesson);
  const source = readUtf8(path.join(root, courseFile));
  const course = new CourseText(source);
  const title = plannedTitle(source, id) ?? toText(titleFromId(id));
  course.addLesson(id, module === undefined ? module : checkedId(module));
  const folder = path.join("content", course.moduleOf(id) ?? "", id);
  const files = example ? exampleLessonFiles(title, today) : lessonFiles(id, title);
  writeFolder(root, folder, files, example);
  writeFileSync(path.join(root, courseFile), course.toString());
  return folder;
}

/** Writes the files of a new lab and adds it to its lesson. Returns the folder. Touches nothing if it refuses. */
export function scaffoldLab(root: string, lab: string, lesson = lab, example = false): string {
  const id = checkedLabId(lab);
  const course = new CourseText(readUtf8(path.join(root, courseFile)));
  const inherits = inheritsLesson(readTree(root, ["content"]), lesson);
  course.addLab(id, lesson, inherits ? builtInLessons.get(lesson)?.labs : []);
  const folder = path.join("labs", id);
  writeFolder(root, folder, (example ? exampleLabFiles : labFiles)(id), example);
  writeFileSync(path.join(root, courseFile), course.toString());
  return folder;
}

/** Writes the files of a new mission or try-it into its lesson's folder. Returns the folder. Touches nothing if it refuses. */
export async function scaffoldMission(
  root: string,
  mission: string,
  { lesson, isTryIt }: { readonly lesson: string | undefined; readonly isTryIt: boolean },
): Promise<string> {
  const id = checkedId(mission);
  const manifest = (await readCourseList(diskFiles(root))).value;
  if (!manifest) throw new CourseError(`${courseFile} has errors. Run npm run check.`);
  const written = manifest.modules.flatMap(({ lessons }) => lessons).filter((one) => !one.planned);
  const builtIn = builtInLessons.get(lesson ?? "");
  // With `builtIn`, a course has lessons that it does not list.
  const entry = written.find((one) => one.id === lesson) ?? (manifest.builtIn && builtIn);
  if (!entry || !lesson) {
    throw new CourseError(
      `Choose an existing lesson with --lesson. Lessons: ${written.map((one) => one.id).join(", ")}.`,
    );
  }
  const taken = (await findMissions(diskFiles(root), manifest)).find((one) => one.id === id);
  if (taken) throw new CourseError(`A mission with this id already exists: ${taken.folder}.`);
  const folder = path.join("content", entry.path, "missions", id);
  writeFolder(root, folder, isTryIt ? tryItFiles(id) : missionFiles(id, lesson), true);
  return folder;
}

/** Throws if the lab cannot be created, so that its lesson is not created without it. */
export function checkNewLab(root: string, lab: string): void {
  checkFree(root, path.join("labs", checkedLabId(lab)));
}

function checkedLabId(id: string): string {
  if (reservedLabIds.includes(id))
    throw new CourseError(`"${id}" is reserved by Reconcile. Give the lab another id.`);
  return checkedId(id);
}

function checkFree(root: string, folder: string): void {
  if (existsSync(path.join(root, folder)))
    throw new CourseError(`The folder ${folder} already exists.`);
}

function checkedId(id: string): string {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id)) {
    throw new CourseError(
      `"${id}" is not a valid id. Use lower-case letters, digits and single hyphens, as in rolling-update. An id is permanent.`,
    );
  }
  return id;
}

function plannedTitle(source: string, lesson: string): Text | undefined {
  const title = writtenLessons(source).find(({ id }) => id === lesson)?.planned;
  return title ? toText(title) : undefined;
}

export function courseLanguages(root: string): Languages {
  return languagesIn(readUtf8(path.join(root, courseFile)));
}

/**
 * @param hasPlaceholders whether the check reports the texts until they are rewritten. Other texts
 *   are written only in the course's first language, because a sample would pass for a translation.
 */
function writeFolder(
  root: string,
  folder: string,
  files: Readonly<Record<string, string>>,
  hasPlaceholders = false,
): void {
  checkFree(root, folder);
  const languages = courseLanguages(root);
  const written = inLanguages(files, hasPlaceholders ? languages : [languages[0]]);
  for (const [file, text] of Object.entries(written)) {
    mkdirSync(path.dirname(path.join(root, folder, file)), { recursive: true });
    writeFileSync(path.join(root, folder, file), text);
  }
}
