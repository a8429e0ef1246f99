/** `npm run import`: turns a folder of Markdown notes into a course, or adds it to one. */
import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Locale } from "@/lib/i18n/locales";
import { textRenderer } from "../../build-tools/render-text";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { language as terminalLanguage } from "../../cli/language";
import { typedPath } from "../../shared/typed-path";
import { checkImported } from "./check";
import { chooseFolders } from "./folders";
import { importNotes } from "./import-notes";
import { importMessages, Refusal } from "./messages";
import { listFindings } from "./report";
import { CourseError } from "../../shared/course/course-entry";

/** The terminal shows this many findings of each kind, and this file in the course has all. */
const shownOfEachKind = 15;
const reportFile = "import-report.txt";

const here = typedPath();
let language: Locale = terminalLanguage;

export default async function main(
  notes: string,
  course: string | undefined,
  { language: wanted }: { language?: Locale },
): Promise<void> {
  language = wanted ?? language;
  try {
    await run(chooseFolders(here, notes, course ?? (process.env.COURSE_DIR || undefined)), wanted);
  } catch (error) {
    const say = importMessages[language];
    const { message, syscall } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal) console.error(error.textIn(say));
    else if (error instanceof CourseError) console.error(message);
    else if (syscall) console.error(say.failed(message));
    else throw error;
    process.exitCode = syscall ? 1 : 2;
  }
}

async function run(
  { notes, course }: { notes: string; course: string },
  wanted?: Locale,
): Promise<void> {
  const imported = importNotes(notes, course, wanted);
  const { lessons, root, skipped } = imported;
  if (
    lessons.length === 0 &&
    !skipped.some(({ reason }) => reason === "edited" || reason === "removed")
  ) {
    const list = listFindings({ ...imported, issues: [] }, root, language);
    throw new Refusal((say) => `${list}\n\n${say.noNotes(notes)}`.trim());
  }
  language = imported.language;
  const say = importMessages[language];
  console.error(say.checking(lessons.length));
  locateEsbuild();
  const issues = await checkImported(course, imported, await textRenderer());

  const [shown, all] = [shownOfEachKind, Infinity].map((limit) =>
    listFindings({ ...imported, issues }, root, language, limit),
  );
  const report = path.join(course, reportFile);
  if (shown === all) rmSync(report, { force: true });
  else writeFileSync(report, `${all}\n`);

  const inState = (state: string) => lessons.filter((lesson) => lesson.state === state);
  const added = inState("new");
  const errors = issues.filter(({ level }) => level === "error").length;
  const way = path.relative(here, course);
  const summary = [
    imported.isNewCourse && say.created(course),
    added.length > 0
      ? say.added(added.length, new Set(added.map(({ module }) => module)).size)
      : say.nothingNew,
    added.length < lessons.length &&
      say.again(inState("updated").length, inState("unchanged").length),
    shown !== all && say.fullReport(report),
    errors > 0 && say.errors(errors),
    say.next,
    way && `  cd ${/^[\p{L}\d_./\\-]+$/u.test(way) ? way : `"${way}"`}`,
    "  npm run dev",
  ];
  console.log(`${shown}\n\n${summary.filter(Boolean).join("\n")}`.trimStart());
  if (errors > 0) process.exitCode = 1;
}
