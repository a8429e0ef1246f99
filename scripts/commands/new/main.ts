/** `npm run new`: the first files of a new course, lesson, lab, mission or try-it. */
import { existsSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { projectRoot } from "@/lib/content/files/root";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import {
  scaffoldLab,
  scaffoldLesson,
  scaffoldMission,
  checkNewLab,
  courseLanguages,
} from "./begin";
import { scaffoldCourse } from "../../shared/templates/course";
import { CourseError } from "../../shared/course/course-entry";
import { newMessages } from "./messages";
import { tryItElement } from "./mission-files";
import { stampTranslation } from "../../shared/stamp";
import { guidesFolder } from "../../shared/guides";
import { root as platform } from "../../launcher/root.mjs";

const usage =
  "Usage: npm run new -- course <folder> [--language en|zh]\n       npm run new -- lesson <id> [--module <id>]\n       npm run new -- lab <id> [--lesson <id>]   (--lesson defaults to the lab's id)\n       npm run new -- lab <id> --module <id>     (a new lesson and its lab)\n       npm run new -- mission <id> --lesson <id>\n       npm run new -- try-it <id> --lesson <id>";
const quickStart = (language: Locale) =>
  `docs/authoring-quick-start${language === "zh" ? ".zh" : ""}.md`;

try {
  const {
    positionals: [kind, id, ...more],
    values,
  } = parseArgs({
    allowPositionals: true,
    options: {
      module: { type: "string" },
      lesson: { type: "string" },
      language: { type: "string" },
    },
  });
  if (
    id === undefined ||
    more.length > 0 ||
    !["course", "lesson", "lab", "mission", "try-it"].includes(kind ?? "")
  )
    throw new CourseError(usage);
  const { language } = values;
  if (language !== undefined && kind !== "course")
    throw new CourseError(
      "--language is for a new course. Everything else gets the languages in content/course.yaml.",
    );
  if (language !== undefined && !isLocale(language))
    throw new CourseError(`--language must be en or zh, not "${language}". Leave it out for both.`);
  if (kind === "course") createCourse(id, language);
  else if (kind === "mission" || kind === "try-it") await createMission(id, kind, values.lesson);
  else if (kind === "lesson") {
    await createLesson(id, values.module);
    printNextSteps(lessonChecks(id));
  } else await createLab(id, values);
} catch (error) {
  const isUsageError =
    error instanceof CourseError || (error as { code?: string }).code?.startsWith("ERR_PARSE_ARGS");
  if (!isUsageError) throw error;
  console.error(
    error instanceof CourseError ? error.message : `${(error as Error).message}\n${usage}`,
  );
  process.exitCode = 2;
}

function createCourse(name: string, language: Locale | undefined): void {
  const folder = path.resolve(process.env.INIT_CWD ?? ".", name);
  scaffoldCourse(platform, folder, language);
  const messages = newMessages[language ?? "en"];
  console.log(messages.course(folder));
  console.log(messages.guide(`${guidesFolder}/${quickStart(language ?? "en")}`));
}

async function createLesson(id: string, module: string | undefined): Promise<void> {
  const today = new Date().toISOString().slice(0, 10);
  const folder = scaffoldLesson(projectRoot(), id, { module, today });
  await stampTranslation(id);
  const messages = newMessages[mainLanguage()];
  console.log(`${messages.lesson(folder)}\n${messages.preview(`/${mainLanguage()}/learn/${id}`)}`);
}

async function createLab(
  id: string,
  { module, lesson = id }: { readonly module?: string; readonly lesson?: string },
): Promise<void> {
  if (module !== undefined) {
    checkNewLab(projectRoot(), id);
    await createLesson(lesson, module);
  }
  console.log(newMessages[mainLanguage()].lab(scaffoldLab(projectRoot(), id, lesson)));
  const textChecks = module === undefined ? [`check-content -- ${id}`] : lessonChecks(lesson);
  printNextSteps([`generate -- ${id}`, ...textChecks, `check -- ${id}`]);
}

async function createMission(id: string, kind: string, lesson: string | undefined): Promise<void> {
  const isTryIt = kind === "try-it";
  const folder = await scaffoldMission(projectRoot(), id, { lesson, isTryIt });
  const language = mainLanguage();
  const messages = newMessages[language];
  console.log(messages.mission(kind, folder));
  console.log(
    isTryIt ? messages.tryIt(tryItElement(id)) : messages.preview(`/${language}/missions/${id}`),
  );
  const guide = language === "en" ? "docs/authoring-missions.md" : quickStart(language);
  printNextSteps([`mission -- ${id} --solution`, `check -- ${id}`], guide);
}

function mainLanguage(): Locale {
  return courseLanguages(projectRoot())[0];
}

function lessonChecks(lesson: string): string[] {
  const isBilingual = courseLanguages(projectRoot()).length > 1;
  return [...(isBilingual ? [`stamp-translation -- ${lesson}`] : []), `check-content -- ${lesson}`];
}

function printNextSteps(commands: readonly string[], guide = quickStart(mainLanguage())): void {
  const messages = newMessages[mainLanguage()];
  // A course has its own copy of the guides.
  const hasCopy = existsSync(path.join(projectRoot(), guidesFolder));
  console.log([messages.next, ...commands.map((command) => `  npm run ${command}`)].join("\n"));
  console.log(messages.guide(hasCopy ? `${guidesFolder}/${guide}` : guide));
}
