/** Imports notes into a new or existing course: it reads them, plans the course, checks the plan, and writes it. */
import path from "node:path";
import { stringify } from "yaml";
import { sharedComponentFiles } from "@/lib/content/bundle/shared-components";
import type { ContentIssue } from "@/lib/content/issues/issue";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { isLocale, type Locale } from "@/lib/i18n/locales";
import * as homeMessages from "@/lib/i18n/messages/home";
import { root as platform } from "../../launcher/root.mjs";
import { scaffoldEmptyCourse } from "../../shared/templates/course";
import type { PlanCheck } from "./check";
import { planCopies, writeCopies, type Copy } from "./course/copies";
import { Course } from "./course/course";
import { withOutline } from "./course/course-list";
import { findWithdrawn, withdraw } from "./course/drafts";
import { lessonsOf } from "./course/lessons";
import { mergeOutline } from "./course/merge";
import { placeLessons } from "./course/placement";
import { SharedFiles } from "./course/shared-files";
import type { Findings, Skipped } from "./findings";
import { withImported } from "./mdx/linking";
import { findMissingPackages } from "./mdx/packages";
import { findOwnCode } from "./mdx/own-code";
import { Project } from "./mdx/project";
import { SiteCode } from "./mdx/site-code";
import { Refusal } from "./messages";
import { languageNamed } from "./source/language-marks";
import { noteExtension, plainTitle, titleFromName } from "./source/names";
import { foldersUpTo, isWithin } from "./source/paths";
import { Repository } from "./source/repository";
import { entriesAt, firstFile, kindOf, textAt, type Settings } from "./source/settings";
import { findLostParts } from "./text/lost-parts";
import { indexLessons } from "./text/lesson-index";
import { readNote, type Note } from "./text/note";
import {
  copyAmong,
  downloadImages,
  isRemote,
  type Download,
  type DownloadLimits,
} from "./text/remote-images";
import { Targets } from "./text/targets";
import { detectTool, isSite, tools } from "./tools/detect";
import { wrapperFolder } from "./tools/folder-outline";
import type { ToolName } from "./tools/names";
import { findOmitted } from "./tools/omitted";
import { readPages } from "./tools/pages";

export interface ImportOptions {
  readonly language?: Locale | undefined;
  readonly from?: ToolName | undefined;
  /** Notes to import although a rule leaves them out. Their symbolic links must be resolved. */
  readonly include?: readonly string[] | undefined;
  /** Whether the notes that may be private are published, instead of becoming drafts. */
  readonly publishUnsure?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
  /** Remote images are downloaded only if this is given. */
  readonly downloads?: DownloadLimits | undefined;
  /** Is asked if these files would bring new code into the course. Without it, code is left out. */
  readonly allowCode?: ((files: readonly string[]) => Promise<boolean>) | undefined;
  /** Checks the planned course. Without it, no note is held back. */
  readonly check?: PlanCheck | undefined;
}

export interface ImportedLesson {
  readonly id: string;
  readonly title: string;
  readonly languages: readonly Locale[];
  readonly isDraft: boolean;
  readonly state: "new" | "updated" | "unchanged";
}

export interface Imported extends Findings {
  /** The notes' folder. */
  readonly root: string;
  readonly tool: { readonly title: string; readonly mark: string | undefined };
  /** The file that states the order, if one does. */
  readonly orderFrom: string | undefined;
  readonly isNewCourse: boolean;
  /** The notes' main language. */
  readonly language: Locale;
  readonly addedLanguage: Locale | undefined;
  /** The packages that the lessons import and the course lacks, as arguments for npm install. */
  readonly packages: readonly string[];
  /** The notes' lessons, as course.yaml lists them. */
  readonly modules: readonly {
    readonly title: string;
    readonly lessons: readonly ImportedLesson[];
  }[];
}

/**
 * Both paths must have their symbolic links resolved.
 * @throws Refusal, and then writes nothing
 */
export async function importNotes(
  named: string,
  folder: string,
  options: ImportOptions = {},
): Promise<Imported> {
  const course = new Course(folder);
  const source = openNotes(named, folder, options);
  let downloads = new Map<string, Download>();
  let keepsCode = true;
  const makePlan = () => planImport(source, course, options, downloads, keepsCode);

  let plan = makePlan();
  const newCode = findNewCode(plan);
  if (newCode.length > 0 && !(await options.allowCode?.(newCode))) {
    keepsCode = false;
    plan = makePlan();
  }

  if (options.downloads) {
    downloads = await downloadImages(plan.copies.flatMap(listMissingImages), options.downloads);
    plan = makePlan();
  }

  const checked = plan.copies.length > 0 ? await options.check?.(course, plan) : undefined;
  let issues: readonly ContentIssue[] = checked ?? [];

  // A lesson with an error would stop the whole course, so its note is left out.
  const invalid = Map.groupBy(
    issues.filter(({ level, file }) => level === "error" && path.isAbsolute(file)),
    ({ file }) => file,
  );
  if (invalid.size > 0) {
    for (const [file, errors] of invalid) {
      const detail = errors.map(({ line, message }) => `${line}: ${message}`).join("; ");
      source.notes.set(file, { file, reason: "invalid", detail });
    }
    issues = issues.filter(({ file }) => !invalid.has(file));
    plan = makePlan();
  }

  const { copies, shared, modules, list, merged, language, languages } = plan;
  // A note with an error keeps its lesson, unless that may show what the note now tries to hide.
  const withdrawn = findWithdrawn(course, copies, named).filter(({ note }) => {
    const errors = invalid.get(path.resolve(folder, note));
    return !errors || errors.some(({ code }) => code === "hidden-text");
  });
  if (copies.length > 0 && !options.dryRun) {
    if (course.list === undefined) scaffoldEmptyCourse(platform, folder, language);
    plan.sharedFiles.write(shared);
    writeCopies(course, copies, merged, list, named);
    plan.sharedFiles.finish(shared);
  }
  if (!options.dryRun) withdraw(course, withdrawn);

  const { repository, detected, site } = source;
  const settings = detected.sites.flatMap(({ unreadable = [] }) => unreadable);
  const files = [...new Set(modules.flatMap(({ file }) => file ?? []))];
  const written = copies.flatMap(({ note, converted }) =>
    converted ? [{ note, converted, modules: withImported(converted.needs) }] : [],
  );
  const lostParts = written.flatMap(({ note, converted, modules }) =>
    findLostParts(note, converted.text, modules),
  );
  const japaneseOrKoreanNote = written.find(({ note }) => note.isJapaneseOrKorean)?.note;

  return {
    root: repository.root,
    tool: { title: tools[detected.name].title, mark: detected.mark },
    orderFrom: site.outlines[0]?.from,
    isNewCourse: course.list === undefined,
    language,
    addedLanguage:
      course.list === undefined
        ? undefined
        : languages.find((each) => !course.languages.includes(each)),
    packages: findMissingPackages(modules, folder),
    modules: listImportedModules(plan, course),
    pages: written.map(({ note, modules }) => ({
      file: note.file,
      imports: modules.flatMap(({ file }) => file?.original ?? []),
      missingPackages: findMissingPackages(modules, folder),
    })),
    skipped: [
      ...repository.skipped,
      ...site.skipped,
      ...plan.skipped,
      ...listHeldLessons(copies),
      ...withdrawn.map(({ id, note }) => ({
        file: path.resolve(folder, note),
        reason: "withdrawn" as const,
        detail: id,
      })),
      ...shared.skipped,
    ],
    unconverted: [
      ...settings.map((file) => ({ file, line: 1, kind: "settings" as const, detail: "" })),
      ...copies.flatMap(({ converted }) => converted?.unconverted ?? []),
      ...files.flatMap(({ unconverted }) => unconverted),
      // Pages that share a component find the same things in it.
      ...new Map(lostParts.map((part) => [JSON.stringify(part), part])).values(),
    ],
    omitted: [
      ...findOmitted(
        source,
        files.map(({ original }) => original),
      ),
      ...(japaneseOrKoreanNote
        ? [{ kind: "language" as const, file: japaneseOrKoreanNote.file }]
        : []),
    ],
    issues,
  };
}

function openNotes(named: string, course: string, { from, include = [] }: ImportOptions) {
  const stray = include.find(
    (file) => !isWithin(named, file) || !noteExtension.test(file) || kindOf(file) !== "file",
  );
  if (stray) throw new Refusal((messages) => messages.cannotInclude(stray, named));

  const repository = new Repository(named, course, isSite, include);
  const detected = detectTool(repository, from);
  const site = readPages(repository, detected);
  const project = new Project(repository, detected.folder);
  const targets = new Targets(repository, site.pages, project);
  return { repository, detected, site, project, targets, notes: new Map<string, Note | Skipped>() };
}

function planImport(
  { repository, detected, site, project, targets, notes }: ReturnType<typeof openNotes>,
  course: Course,
  { language: wanted, publishUnsure = false }: ImportOptions,
  downloads: ReadonlyMap<string, Download>,
  keepsCode: boolean,
) {
  const { root, named } = repository;
  const name =
    foldersUpTo("", root)
      .map((each) => path.basename(each))
      .find((each) => !wrapperFolder.test(each) && !isLocale(languageNamed(each))) || "notes";
  const isWholeSite = detected.sites[0]?.pageFolders.some(({ folder }) => isWithin(root, folder));
  const title = (isWholeSite ? detected.sites[0]?.title : undefined) ?? titleFromName(name);
  const source = { dialect: tools[detected.name].dialect, repository, project };
  const lessons = lessonsOf(
    site,
    {
      read(page, label) {
        if (!notes.has(page.file)) notes.set(page.file, readNote(page, label, source));
        return notes.get(page.file)!;
      },
      linkedFrom: (note) => note.references.flatMap((each) => targets.find(note, each)?.file ?? []),
    },
    { name, title: named === root ? title : undefined },
    wanted,
  );

  const placement = placeLessons(lessons, repository, course);
  const { languages } = placement;
  if (wanted && !languages.includes(wanted))
    throw new Refusal((messages) => messages.otherLanguage(wanted));
  const language = languages.includes(lessons.language) ? lessons.language : languages[0]!;
  const merged = mergeOutline(placement, repository, course);
  const pathOf = (id: string) => course.pathOf(id) ?? `${merged.moduleOf.get(id)}/${id}`;

  const placed = placement.modules.flatMap((module) => module.lessons);
  const lessonsFor = indexLessons(placed, course, { repository, targets });
  const texts = placed.flatMap(({ id, versions }) =>
    versions.map((version) => course.textOf({ id, language: version.language }).text),
  );
  const sharedFiles = new SharedFiles(course, repository.top, texts);
  const globalsFile = firstFile(course.folder, sharedComponentFiles);
  const code = new SiteCode({
    repository,
    project,
    keepsCode,
    globalsFile,
    pathOf: sharedFiles.pathOf,
  });
  const contextFor = (each: Locale) => ({
    repository,
    targets,
    lessonOf: lessonsFor(each),
    download: (url: string) => downloads.get(url),
  });
  const copies = placed.flatMap((lesson) =>
    planCopies(lesson, `content/${pathOf(lesson.id)}`, course, code, contextFor, publishUnsure),
  );

  const before =
    course.list ?? newCourseList(title, isWholeSite ? detected.sites[0]?.titles : {}, languages);
  const gainsLanguage = course.list !== undefined && languages.length > course.languages.length;
  const list = withOutline(before, merged.modules, pathOf, gainsLanguage ? languages : undefined);
  const manifest = parseManifest(list.replace(/\r\n?/g, "\n")).value;
  if (!manifest && copies.length > 0)
    throw new Refusal((messages) => messages.cannotList(manifestFile));
  const modules = withImported(copies.flatMap(({ converted }) => converted?.needs ?? []));

  return {
    copies,
    modules,
    keepsCode,
    sharedFiles,
    shared: sharedFiles.plan(copies, modules, keepsCode),
    list,
    manifest,
    merged,
    language,
    languages,
    skipped: [...lessons.skipped, ...placement.skipped],
  };
}

/** The notes and other files whose code the course does not have yet. */
function findNewCode({ copies, shared }: ReturnType<typeof planImport>): string[] {
  const notes = copies.filter(
    ({ converted, writes }) =>
      writes.some((name) => name.endsWith(".mdx")) && findOwnCode(converted!.text).length > 0,
  );
  const files = shared.writes.filter(({ isCode }) => isCode);
  return [
    ...new Set([...notes.map(({ note }) => note.file), ...files.map(({ original }) => original)]),
  ];
}

/** The text of a new course.yaml. In a bilingual course, the check warns about a text in one language. */
function newCourseList(
  title: string,
  translations: Settings | undefined,
  languages: readonly Locale[],
): string {
  const titleIn = (language: Locale) => {
    const [, translatedTitle] =
      entriesAt(translations).find(([code]) => languageNamed(code) === language) ?? [];
    return plainTitle(textAt(translatedTitle) ?? title);
  };
  const inEach = (textIn: (language: Locale) => string) =>
    languages.length > 1
      ? Object.fromEntries(languages.map((each) => [each, textIn(each)]))
      : textIn(languages[0]!);
  const home = {
    title: inEach(titleIn),
    lead: inEach((each) => homeMessages[each].ownCourse.lead),
  };
  return stringify({ languages, name: inEach(titleIn), home }, { lineWidth: 0 });
}

function listMissingImages({ note, converted, files }: Copy): string[] {
  const urls = converted ? [...note.shown.image].filter(isRemote) : [];
  return urls.filter((url) => !copyAmong([...files.keys()], url));
}

function listImportedModules(
  { manifest, copies, language }: ReturnType<typeof planImport>,
  course: Course,
): Imported["modules"] {
  const byId = Map.groupBy(copies, ({ id }) => id);
  const modules = (manifest?.modules ?? []).map(({ title, lessons }) => ({
    title: title[language],
    lessons: lessons.flatMap(({ id }): ImportedLesson[] => {
      const lessonCopies = byId.get(id);
      if (!lessonCopies) return [];
      const hasChanged = lessonCopies.some(
        ({ writes, draft }) => writes.length > 0 || draft.isDraft !== draft.wasDraft,
      );
      const state = !course.listed.has(id) ? "new" : hasChanged ? "updated" : "unchanged";
      return [
        {
          id,
          title: lessonCopies[0]!.note.title,
          languages: lessonCopies.map((each) => each.language),
          isDraft: lessonCopies.some(({ draft }) => draft.isDraft),
          state,
        },
      ];
    }),
  }));
  return modules.filter(({ lessons }) => lessons.length > 0);
}

/** The lessons that the import leaves as they are, and those that it does not publish. */
function listHeldLessons(copies: readonly Copy[]): Skipped[] {
  return copies.flatMap(({ note: { file }, folder, converted, awaitsConsent, draft }) => {
    const held: Skipped[] = [];
    if (!converted) held.push({ file, reason: awaitsConsent ? "code" : "edited", detail: folder });
    if (draft.isDraftedByImport) held.push({ file, reason: "unsure", detail: draft.doubt });
    return held;
  });
}
