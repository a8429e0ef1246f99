/** `npm run import`: turns a folder of Markdown or MDX notes into a course, or adds it to one. */
import { existsSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Locale } from "@/lib/i18n/locales";
import { textRenderer } from "../../build-tools/render-text";
import { locateEsbuild } from "../../build-tools/esbuild-binary";
import { language as terminalLanguage } from "../../cli/language";
import { confirm } from "../../shared/confirm";
import { typedPath } from "../../shared/typed-path";
import { checkPlan } from "./check";
import { chooseFolders } from "./folders";
import { importNotes } from "./import-notes";
import { importMessages, Refusal } from "./messages";
import { describeOutline, listFindings, replaceControlCharacters } from "./report";
import { downloadLimits } from "./text/remote-images";
import type { ToolName } from "./tools/names";
import { CourseError } from "../../shared/course/course-entry";
import { shortenList } from "../../shared/shorten-list";

/** The terminal shows this many files of each kind, and this file in the course has all. */
const shownOfEachKind = 10;
const reportFile = "import-report.txt";

interface Flags {
  readonly language?: Locale;
  readonly from?: ToolName | "vuepress";
  readonly include?: readonly string[];
  readonly publishUnsure?: boolean;
  readonly allowCode?: boolean;
  readonly downloadImages?: boolean;
  readonly dryRun?: boolean;
}

const typedIn = typedPath();
let language: Locale = terminalLanguage;

export default async function main(
  notes: string,
  course: string | undefined,
  flags: Flags,
): Promise<void> {
  language = flags.language ?? language;
  try {
    await run(
      chooseFolders(typedIn, notes, course ?? (process.env.COURSE_DIR || undefined)),
      flags,
    );
  } catch (error) {
    const messages = importMessages[language];
    const { message, syscall } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal) console.error(error.textIn(messages));
    else if (error instanceof CourseError) console.error(message);
    else if (syscall) console.error(messages.failed(message));
    else throw error;
    process.exitCode = syscall ? 1 : 2;
  }
}

async function askForConsent(files: readonly string[]): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false;
  const messages = importMessages[language];
  const all = files.map((file) => replaceControlCharacters(path.relative(typedIn, file)));
  const names = shortenList(all, shownOfEachKind, language);
  return confirm(messages.consent(names.map((name) => `  ${name}`).join("\n")));
}

async function run(
  { notes, course }: { notes: string; course: string },
  flags: Flags,
): Promise<void> {
  const include = flags.include
    ?.map((note) => path.resolve(typedIn, note))
    .map((file) => (existsSync(file) ? realpathSync(file) : file));

  const imported = await importNotes(notes, course, {
    include,
    language: flags.language,
    from: flags.from === "vuepress" ? "vitepress" : flags.from,
    publishUnsure: flags.publishUnsure,
    dryRun: flags.dryRun,
    downloads: flags.downloadImages ? downloadLimits : undefined,
    allowCode: async (files) => flags.allowCode ?? (!flags.dryRun && askForConsent(files)),
    async check(before, plan) {
      console.error(importMessages[language].checking(plan.copies.length));
      locateEsbuild();
      return checkPlan(before, plan, await textRenderer());
    },
  });

  const { modules, root, skipped, issues } = imported;
  const invalid = skipped.filter(({ reason }) => reason === "invalid").length;
  const withdrawn = skipped.filter(({ reason }) => reason === "withdrawn").length;
  const hadNotes = withdrawn > 0 || skipped.some(({ reason }) => reason === "removed");
  if (modules.length === 0 && !hadNotes) {
    const { allInvalid, noNotes } = importMessages[language];
    const list = listFindings({ ...imported, omitted: [] }, root, language);
    console.error(`${list}\n\n${invalid > 0 ? allInvalid : noNotes(notes)}`.trim());
    process.exitCode = invalid > 0 ? 1 : 2;
    return;
  }

  language = imported.language;
  const messages = importMessages[language];

  const [shown, all] = [shownOfEachKind, undefined].map((limit) =>
    listFindings(imported, root, language, limit),
  );
  const report = path.join(course, reportFile);
  const hasReport = shown !== all && !flags.dryRun;
  if (hasReport) writeFileSync(report, `${all}\n`);
  else if (!flags.dryRun) rmSync(report, { force: true });

  const lessons = modules.flatMap((module) => module.lessons);
  const count = (state: string) => lessons.filter((lesson) => lesson.state === state).length;
  const drafts = withdrawn + lessons.filter(({ isDraft }) => isDraft).length;
  const growing = modules.filter((module) => module.lessons.some(({ state }) => state === "new"));
  const errors = issues.filter(({ level }) => level === "error").length;
  const coursePath = path.relative(typedIn, course);

  // The Windows shell would drop the ^ of a version that has no quotes.
  const packages = imported.packages.map((name) => (/[\^~]/.test(name) ? `"${name}"` : name));
  const install = packages.length > 0 && `  npm install --ignore-scripts ${packages.join(" ")}`;

  const summary = [
    flags.dryRun && messages.dryRun,
    imported.isNewCourse && !flags.dryRun && messages.created(course),
    imported.addedLanguage && messages.addedLanguage(imported.addedLanguage),
    count("new") > 0 ? messages.added(count("new"), growing.length) : messages.nothingNew,
    count("new") < lessons.length && messages.again(count("updated"), count("unchanged")),
    invalid > 0 && messages.heldBack(invalid),
    drafts > 0 && messages.drafts(drafts),
    messages.compareOutline,
    hasReport && messages.fullReport(report),
    errors > 0 && messages.errors(errors),
    ...(flags.dryRun && !install
      ? []
      : [
          install ? messages.install : messages.next,
          coursePath &&
            `  cd ${/^[\p{L}\d_./\\-]+$/u.test(coursePath) ? coursePath : `"${coursePath}"`}`,
          install,
          "  npm run dev",
        ]),
  ];

  const parts = [describeOutline(imported, language), shown, summary.filter(Boolean).join("\n")];
  console.log(parts.filter(Boolean).join("\n\n"));
  if (errors > 0) process.exitCode = 1;
}
