import { stringify } from "yaml";
import { memoizeLast } from "@/lib/content/files/reuse";
import { combinedFile, type Combined } from "@/lib/content/course/combined";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import { figureHeightsFile, figuresFile } from "@/lib/content/read/figures";
import { glossaryFile } from "@/lib/content/schema/glossary";
import { formatIssues, hasErrors } from "@/lib/content/issues/issue";
import { languagesIn } from "@/lib/content/course/languages";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { reservedLabIds } from "@/lib/contract/lab";
import { findDeclaredLab } from "@/lib/contract/lab-layout";
import { locales } from "@/lib/i18n/locales";
import { CourseError } from "./course-entry";
import { combineGlossaries } from "./glossary";
import { filesIn, textIn, type Tree } from "./mirror";
import { labTextFile, overrideWarnings, recordsFolder, replacementOf } from "./overrides";
import { remixOf, type Remix, type UsedLesson } from "./remix";

/** Matches `export const views = { … };`. The groups are the text up to the brace, and the entries. */
const viewList = /(export const views\b[^=]*= \{)([^]*?)\};\r?$/m;
/**
 * The platform and the course may both have these files, which are merged. Any other name clash is
 * an error, unless the course's file replaces a built-in text.
 */
const mergedFiles = [manifestFile, glossaryFile, figuresFile, figureHeightsFile];
/** The preview combines the course after every edit, and writing YAML is slow. */
const yamlOfJson = memoizeLast((json) => stringify(JSON.parse(json)));

/**
 * The platform's files with an instructor's course among them.
 * @throws CourseError when the two do not fit together
 */
export function combine(platform: Tree, course: Tree): Tree {
  const platformText = (file: string) => textIn(platform, file);
  const courseText = (file: string) => textIn(course, file);
  const { issues } = parseManifest(courseText(manifestFile));
  if (hasErrors(issues))
    throw new CourseError(formatIssues(issues, languagesIn(courseText(manifestFile))));

  const remix = remixOf(platform, course);
  const site = withoutUnusedParts(platform, remix);
  const taken = new Set([...site.keys(), ...reservedLabIds.map((id) => `labs/${id}`)].map(unitOf));
  for (const [file, bytes] of course) {
    if (taken.has(unitOf(file)) && !mergedFiles.includes(file) && !labTextFile.test(file)) {
      throw new CourseError(
        `${unitOf(file)} is also part of Reconcile. Give yours another name. Of a built-in lab, you can replace only the instructions and hints.`,
      );
    }
    if (!file.startsWith(`${recordsFolder}/`)) site.set(file, bytes);
  }
  // A lab's en.md replaces the built-in en.mdx.
  for (const file of platform.keys())
    if (labTextFile.test(file) && replacementOf(course, file) !== file) site.delete(file);

  const write = (file: string, text: string) => site.set(file, Buffer.from(text));

  if (remix) {
    const { manifest, lessons, lessonLines, trackLines } = remix;
    const inherited = inheritedFiles(platform, course, lessons);
    for (const [file, bytes] of inherited) site.set(file, bytes);
    const combined: Combined = {
      inherited: [...inherited.keys()],
      source: courseText(manifestFile),
      lessonLines,
      trackLines,
      issues: [...issues, ...overrideWarnings(platform, course, lessons)],
    };
    write(manifestFile, yamlOfJson(JSON.stringify(manifest)));
    write(combinedFile, JSON.stringify(combined));
  }

  const ownGlossary = course.has(glossaryFile) ? courseText(glossaryFile) : undefined;
  write(
    glossaryFile,
    combineGlossaries(platformText(glossaryFile), ownGlossary, (section) =>
      hasSection(site, remix?.lessons ?? [], section),
    ),
  );

  if (course.has(figureHeightsFile)) {
    write(
      figureHeightsFile,
      JSON.stringify({
        ...JSON.parse(platformText(figureHeightsFile)),
        ...JSON.parse(courseText(figureHeightsFile)),
      }),
    );
  }

  if (course.has(figuresFile)) {
    const entries = viewList.exec(courseText(figuresFile))?.[2];
    if (entries === undefined)
      throw new CourseError(`${figuresFile} must have the form: export const views = { … };`);
    write(
      figuresFile,
      platformText(figuresFile).replace(
        viewList,
        (_all, head, builtInEntries) => `${head}${builtInEntries}${entries}};`,
      ),
    );
  }

  return site;
}

/**
 * A remix keeps every built-in lab, because the cluster and old assignments need those that it does
 * not list. Of the labs that were added to a checkout, it keeps the listed ones. Any other lab loses
 * its lab.ts and its Vitest files, and is only code that other labs and figures can import.
 */
function withoutUnusedParts(platform: Tree, remix: Remix | undefined): Tree {
  const keptLabs = remix ? [...builtInLabs, ...remix.labs] : [];
  const isRecord = (file: string) => remix !== undefined && file === draftsRecord;
  const used = [...platform].filter(([file]) => {
    const lab = findDeclaredLab(file);
    return lab ? keptLabs.includes(lab) : !file.startsWith("content/") || isRecord(file);
  });

  return new Map(used);
}

/** The files of the built-in lessons that the course does not replace, at their places in the course. */
function inheritedFiles(platform: Tree, course: Tree, lessons: readonly UsedLesson[]): Tree {
  const files = lessons.flatMap(({ original, folder }) =>
    filesIn(platform, original).map(
      (name) => [`${folder}/${name}`, platform.get(`${original}/${name}`)!] as const,
    ),
  );
  return new Map(files.filter(([file]) => !course.has(replacementOf(course, file))));
}

/** Whether the course has the built-in lesson of a `lesson#heading`, and no text of its own has dropped the heading. */
function hasSection(site: Tree, lessons: readonly UsedLesson[], section: string): boolean {
  const [id, heading] = section.split("#");
  const folder = lessons.find((lesson) => lesson.id === id)?.folder;
  const marks = new RegExp(`\\{#${heading}\\}|<Fold\\s.*\\bid="${heading}"`);
  const hasHeading = (locale: string) =>
    marks.test(textIn(site, replacementOf(site, `${folder}/${locale}.mdx`)));
  return folder !== undefined && (heading === undefined || locales.every(hasHeading));
}

/** The path by which name clashes are found: a lab's whole folder, or else the file itself. */
function unitOf(file: string): string {
  return /^labs\/[^/]+/.exec(file)?.[0] ?? file;
}
