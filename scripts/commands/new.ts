/** `npm run new`: the first files of a new course, lesson, lab, mission or try-it. */
import { existsSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { projectRoot } from "@/lib/content/files/root";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import { beginLab, beginLesson, beginMission, checkNewLab, courseLanguages } from "./new/begin";
import { beginCourse } from "./new/course";
import { CourseRefused } from "./new/course-entry";
import { tryItElement } from "./new/mission-files";
import { stampTranslation } from "./stamp-translation/stamp";
import { guidesFolder } from "../guides.mjs";
import { root as platform } from "../root.mjs";

const usage =
  "Usage: npm run new -- course <folder> [--language en|zh]\n       npm run new -- lesson <id> [--module <id>]\n       npm run new -- lab <id> [--lesson <id>]   (--lesson defaults to the lab's id)\n       npm run new -- lab <id> --module <id>     (a new lesson and its lab)\n       npm run new -- mission <id> --lesson <id>\n       npm run new -- try-it <id> --lesson <id>";
const quickStart = (language?: Locale) =>
  `docs/authoring-quick-start${language === "zh" ? ".zh" : ""}.md`;
/** A course has its own copy of the guides. */
const guidePath = (file: string) =>
  existsSync(path.join(projectRoot(), guidesFolder)) ? `${guidesFolder}/${file}` : file;
const guide = () => `Step by step: ${guidePath(quickStart(courseLanguages(projectRoot())[0]))}`;
const isBilingual = () => courseLanguages(projectRoot()).length > 1;
const devUrl = (page: string) =>
  `http://localhost:3000/${courseLanguages(projectRoot())[0]}/${page}`;
const lastSteps = (lesson: string) => [
  ...(isBilingual() ? [`  npm run stamp-translation -- ${lesson}`] : []),
  `  npm run check-content -- ${lesson}`,
];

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
    throw new CourseRefused(usage);
  const { language } = values;
  if (language !== undefined && kind !== "course")
    throw new CourseRefused(
      "--language is for a new course. Everything else gets the languages in content/course.yaml.",
    );
  if (language !== undefined && !isLocale(language))
    throw new CourseRefused(
      `--language must be en or zh, not "${language}". Leave it out for both.`,
    );
  if (kind === "course") {
    const folder = path.resolve(process.env.INIT_CWD ?? ".", id);
    beginCourse(platform, folder, language);
    console.log(
      `Created a small course in ${folder}. Its README.md says how to preview it, with Node or with Docker.\nStep by step: ${guidesFolder}/${quickStart(language)}`,
    );
  } else if (kind === "mission" || kind === "try-it") {
    const isTryIt = kind === "try-it";
    const folder = await beginMission(projectRoot(), id, { lesson: values.lesson, isTryIt });
    const see = isTryIt
      ? `Put this into the lesson${isBilingual() ? ", in both languages" : ""}:\n\n${tryItElement(id)}\n`
      : `Play it with npm run dev: ${devUrl(`labs/cluster?mission=${id}`)}`;
    console.log(
      `Created a small ${kind} in ${folder}. ${see}\nChange it, then run:\n  npm run mission -- ${id} --solution\n  npm run check -- ${id}\nThe format: ${guidePath("docs/authoring-missions.md")}`,
    );
  } else if (kind === "lesson") {
    await lesson(id, values.module);
    console.log(`When you have written it:\n${lastSteps(id).join("\n")}\n${guide()}`);
  } else {
    if (values.module !== undefined) {
      checkNewLab(projectRoot(), id);
      await lesson(values.lesson ?? id, values.module);
    }
    const folder = beginLab(projectRoot(), id, values.lesson);
    const steps = [
      `  npm run generate -- ${id}`,
      ...(values.module === undefined
        ? [`  npm run check-content -- ${id}`]
        : lastSteps(values.lesson ?? id)),
      `  npm run check -- ${id}`,
    ];
    console.log(
      `Created a small working lab in ${folder}. Replace its code and text, then run:\n${steps.join("\n")}\n${guide()}`,
    );
  }
} catch (error) {
  const wrong =
    error instanceof CourseRefused ||
    (error as { code?: string }).code?.startsWith("ERR_PARSE_ARGS");
  if (!wrong) throw error;
  console.error(
    error instanceof CourseRefused ? error.message : `${(error as Error).message}\n${usage}`,
  );
  process.exitCode = 2;
}

async function lesson(id: string, module: string | undefined): Promise<void> {
  const today = new Date().toISOString().slice(0, 10);
  const folder = beginLesson(projectRoot(), id, { module, today });
  await stampTranslation(id);
  console.log(
    `Created ${folder} and added it to the course. Preview it with npm run dev: ${devUrl(`learn/${id}`)}`,
  );
}
