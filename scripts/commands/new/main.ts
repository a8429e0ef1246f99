/** `npm run new`: the first files of a new course, lesson, lab, mission or try-it. */
import { existsSync } from "node:fs";
import path from "node:path";
import type { Command } from "commander";
import { projectRoot } from "@/lib/content/files/root";
import type { Locale } from "@/lib/i18n/locales";
import {
  scaffoldLab,
  scaffoldLesson,
  scaffoldMission,
  checkNewLab,
  courseLanguages,
} from "./begin";
import { scaffoldCourse, scaffoldExample, scaffoldRemix } from "../../shared/templates/course";
import { CourseError } from "../../shared/course/course-entry";
import { newMessages } from "./messages";
import { tryItElement } from "./mission-files";
import { stampTranslation } from "../../shared/stamp";
import { typedPath } from "../../shared/typed-path";
import { guidesFolder } from "../../shared/guides";
import { root as platform } from "../../launcher/root.mjs";

const guideIn = (language: Locale, page: string): string =>
  `docs/${page}${language === "zh" ? ".zh" : ""}.md`;

interface Options {
  readonly module?: string;
  readonly lesson?: string;
  readonly language?: Locale;
  readonly remix?: boolean;
  readonly example?: boolean;
}

export default async function main(id: string, values: Options, command: Command): Promise<void> {
  const kind = command.name();
  try {
    if (kind === "course") createCourse(id, values);
    else if (kind === "mission" || kind === "try-it") await createMission(id, kind, values.lesson);
    else if (kind === "lesson") {
      await createLesson(id, values);
      printNextSteps([...stampSteps(id, values), `check -- ${id}`]);
    } else await createLab(id, values);
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}

function createCourse(name: string, { language, remix, example }: Options): void {
  const folder = typedPath(name);
  const scaffold = example ? scaffoldExample : scaffoldCourse;
  (remix ? scaffoldRemix : scaffold)(platform, folder, language);

  const messages = newMessages[language ?? "en"];
  const guide = remix
    ? "docs/change-this-course.md"
    : guideIn(language ?? "en", "authoring-quick-start");
  console.log(remix ? messages.remix(folder) : messages.course(folder));
  if (!remix && !example) console.log(messages.firstLesson);
  console.log(messages.guide(`${guidesFolder}/${guide}`));
}

async function createLesson(id: string, { module, example }: Options): Promise<void> {
  const today = new Date().toISOString().slice(0, 10);
  const folder = scaffoldLesson(projectRoot(), id, { module, today, example });
  if (example) await stampTranslation(id);
  const messages = newMessages[mainLanguage()];
  console.log(`${messages.lesson(folder)}\n${messages.preview(`/${mainLanguage()}/learn/${id}`)}`);
}

async function createLab(id: string, options: Options): Promise<void> {
  const { module, lesson = id, example } = options;
  if (module !== undefined) {
    checkNewLab(projectRoot(), id);
    await createLesson(lesson, options);
  }
  console.log(newMessages[mainLanguage()].lab(scaffoldLab(projectRoot(), id, lesson, example)));

  const ids = module === undefined || lesson === id ? id : `${lesson} ${id}`;
  printNextSteps([...(module === undefined ? [] : stampSteps(lesson, options)), `check -- ${ids}`]);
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
  const guide = guideIn(language, "authoring-missions");
  printNextSteps([`mission -- ${id} --solution`, `check -- ${id}`], guide);
}

function mainLanguage(): Locale {
  return courseLanguages(projectRoot())[0];
}

function stampSteps(lesson: string, { example }: Options): string[] {
  const isBilingual = courseLanguages(projectRoot()).length > 1;
  return example && isBilingual ? [`stamp-translation -- ${lesson}`] : [];
}

function mainGuide(): string {
  return process.env.RECONCILE_IN_COURSE
    ? guideIn(mainLanguage(), "authoring-quick-start")
    : "CONTRIBUTING.md#add-to-the-built-in-course";
}

function printNextSteps(commands: readonly string[], guide = mainGuide()): void {
  const messages = newMessages[mainLanguage()];
  // A course has its own copy of the guides.
  const hasCopy = existsSync(path.join(projectRoot(), guidesFolder));
  console.log([messages.next, ...commands.map((command) => `  npm run ${command}`)].join("\n"));
  console.log(messages.guide(hasCopy ? `${guidesFolder}/${guide}` : guide));
}
