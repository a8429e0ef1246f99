/** `npm run new -- lesson <id> [--module <id>]` and `npm run new -- lab <id> [--lesson <id>]`: everything that a new lesson or lab begins with. */
import path from "node:path";
import { parseArgs } from "node:util";
import { projectRoot } from "../lib/content/root";
import { beginLab, beginLesson } from "./new/begin";
import { beginCourse } from "./new/course";
import { CourseRefused } from "./new/course-entry";
import { stampTranslation } from "./stamp";

const platform = path.dirname(import.meta.dirname);
const usage =
  "Usage: npm run new -- course <folder>\n       npm run new -- lesson <id> [--module <id>]\n       npm run new -- lab <id> [--lesson <id>]   (the lesson has the lab's id unless you say otherwise)";

try {
  const {
    positionals: [kind, id, ...more],
    values,
  } = parseArgs({
    allowPositionals: true,
    options: { module: { type: "string" }, lesson: { type: "string" } },
  });
  if (id === undefined || more.length > 0 || !["course", "lesson", "lab"].includes(kind ?? ""))
    throw new CourseRefused(usage);
  if (kind === "course") {
    const folder = path.resolve(process.env.INIT_CWD ?? ".", id);
    beginCourse(platform, folder);
    console.log(
      `${folder} has a small course for you to change. Run npm run dev there to see it.\nWhat comes next: docs/own-course.md`,
    );
  } else if (kind === "lesson") {
    const folder = beginLesson(projectRoot(), id, {
      module: values.module,
      today: new Date().toISOString().slice(0, 10),
    });
    await stampTranslation(id);
    console.log(
      `${folder} is there, and in the course. Look at it with npm run dev: http://localhost:3000/en/learn/${id}\nnpm run check-content lists what is left to write. How to write it: docs/authoring-lessons.md`,
    );
  } else {
    const folder = beginLab(projectRoot(), id, values.lesson);
    console.log(
      `${folder} is a small lab that works, to be made yours. npm run check -- ${id} says what is left to write.\nHow to write it: docs/authoring-labs.md`,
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
