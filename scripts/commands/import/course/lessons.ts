/** Turns the outlines of a site's languages into one list of modules, whose lessons have all their translations. */
import { isLocale, type Locale } from "@/lib/i18n/locales";
import type { Skipped } from "../findings";
import { importMessages } from "../messages";
import { byNaturalOrder, isOnlyNumber, plainTitle, stemOf, titleFromName } from "../source/names";
import type { Page } from "../source/page";
import { textAt } from "../source/settings";
import { languageOf, type Note } from "../text/note";
import type { SitePage, SitePages } from "../tools/pages";
import { pagesIn, type Entry } from "../tools/tool";
import { mergeOrders } from "./order";

export type Titles = Readonly<Partial<Record<Locale, string>>>;

/** A lesson's text in one language. */
export interface Version {
  readonly note: Note;
  readonly language: Locale;
}

export interface NoteModule {
  /** The name that its id is made from. */
  readonly name: string;
  readonly titles: Titles;
  /** Each lesson's original comes before its translation. */
  readonly lessons: readonly (readonly Version[])[];
}

export interface NoteReader {
  /** Reads a page only once. */
  readonly read: (page: SitePage, label: string | undefined) => Note | Skipped;
  /** The files that a note links to. */
  readonly linkedFrom: (note: Note) => readonly string[];
}

export interface Lessons {
  readonly modules: readonly NoteModule[];
  /** The main language of the notes. */
  readonly language: Locale;
  readonly skipped: readonly Skipped[];
}

/** @param collection the name and the title of the module for the first pages that are in no group */
export function lessonsOf(
  site: SitePages,
  reader: NoteReader,
  collection: { readonly name: string; readonly title: string | undefined },
  wanted: Locale | undefined,
): Lessons {
  const { notes, linked, skipped } = publishedNotes(site, reader);
  // An unmarked Japanese or Korean note would count as English. It is skipped if it has an English
  // translation.
  const inEnglish = new Set(
    [...notes.values()].filter(({ mark }) => mark === "en").map(({ key }) => key),
  );
  for (const [page, { file, key, mark, isJapaneseOrKorean }] of notes) {
    if (mark !== undefined || !isJapaneseOrKorean || !inEnglish.has(key)) continue;
    notes.delete(page);
    skipped.push({ file, reason: "language" });
  }
  const all = [...notes.values()];
  const firstEditionNotes = all.filter(({ mark }) => mark === site.outlines[0]?.edition.mark);
  const language = wanted ?? languageOf(firstEditionNotes.length > 0 ? firstEditionNotes : all);
  const lessonOf = pairUp(all, language, wanted);

  let modules: { name: string; titles: Partial<Record<Locale, string>>; lessons: Version[][] }[] =
    [];
  const placed = new Set<Version[]>();

  const addGroups = (groups: readonly Group[], groupLanguage: Locale) => {
    const moduleOfLesson = new Map(
      modules.flatMap((module) => module.lessons.map((lesson) => [lesson, module] as const)),
    );
    const order = groups.map(({ name, title, notes: groupNotes }) => {
      const lessons = groupNotes.map((note) => lessonOf.get(note)!);
      const existingModule =
        lessons.map((lesson) => moduleOfLesson.get(lesson)).find(Boolean) ??
        modules.find((each) => each.name === name);
      const module = existingModule ?? { name, titles: {}, lessons: [] };
      module.titles[groupLanguage] ??= plainTitle(title).trim() || name;
      const fitting = lessons.filter(
        (lesson) => !placed.has(lesson) || moduleOfLesson.get(lesson) === module,
      );
      module.lessons = mergeOrders(module.lessons, fitting);
      lessons.forEach((lesson) => placed.add(lesson));
      return module;
    });
    modules = mergeOrders(modules, order).filter(({ lessons }) => lessons.length > 0);
  };

  for (const { entries, edition } of site.outlines) {
    const groupLanguage =
      edition.mark !== undefined && isLocale(edition.mark) ? edition.mark : language;
    addGroups(
      groupsOf(entries, notes, collection, importMessages[groupLanguage].moreLessons),
      groupLanguage,
    );
  }
  const others = linked.filter((note) => lessonOf.has(note) && !placed.has(lessonOf.get(note)!));
  for (const [mark, markedNotes] of Map.groupBy(others, (note) => note.mark)) {
    const groupLanguage = mark !== undefined && isLocale(mark) ? mark : language;
    const sorted = markedNotes.sort((a, b) => byNaturalOrder(a.path, b.path));
    addGroups(
      [{ name: "other-pages", title: importMessages[groupLanguage].otherPages, notes: sorted }],
      groupLanguage,
    );
  }
  return { modules, language, skipped };
}

/**
 * The listed pages and their translations are published. So is an unlisted page that one of them
 * links to, if its tool publishes such pages.
 */
function publishedNotes({ pages, outlines }: SitePages, reader: NoteReader) {
  const labels = new Map<Page, string | undefined>();
  const collect = (entries: readonly Entry[]) => {
    for (const { page, title, children = [] } of entries) {
      if (page && !labels.has(page)) labels.set(page, title);
      collect(children);
    }
  };
  outlines.forEach(({ entries }) => collect(entries));
  const exhaustiveOutlines = outlines.filter(
    ({ isExhaustive, entries }) => isExhaustive && pagesIn(entries).length > 0,
  );
  const withheld = new Set(exhaustiveOutlines.flatMap(({ edition }) => edition.pages));
  const available = pages.filter((page) => labels.has(page) || !withheld.has(page));
  const versions = Map.groupBy(available, ({ key }) => key);
  const byFile = new Map(available.map((page) => [page.file, page]));

  const notes = new Map<Page, Note>();
  const skipped: Skipped[] = [];
  const queue = new Set([...labels.keys()].map(({ file }) => byFile.get(file)!));
  for (const page of queue) {
    const read = reader.read(page, labels.get(page));
    if ("reason" in read) skipped.push(read);
    else notes.set(page, read);
    for (const version of versions.get(page.key)!)
      if (version.mark !== page.mark) queue.add(version);
    if ("reason" in read || exhaustiveOutlines.length > 0) continue;
    for (const file of reader.linkedFrom(read)) if (byFile.has(file)) queue.add(byFile.get(file)!);
  }
  for (const page of pages)
    if (!queue.has(page)) skipped.push({ file: page.file, reason: "unlisted" });
  const linked = [...notes].filter(([page]) => !labels.has(page)).map(([, each]) => each);
  return { notes, linked, skipped };
}

/** Gives each note its language, and the lesson that it shares with its translation. */
function pairUp(
  notes: readonly Note[],
  main: Locale,
  wanted: Locale | undefined,
): Map<Note, Version[]> {
  const otherLanguage = (language: Locale): Locale => (language === "en" ? "zh" : "en");
  const markOf = ({ mark }: Note) => (mark !== undefined && isLocale(mark) ? mark : undefined);
  const lessons = new Map<Note, Version[]>();
  for (const notesOfPage of Map.groupBy(notes, ({ key }) => key).values()) {
    const lesson: Version[] = [];
    const markedLanguage = notesOfPage.map(markOf).find(Boolean);
    for (const note of notesOfPage) {
      const expected = markOf(note) ?? (markedLanguage ? otherLanguage(markedLanguage) : main);
      const { en, zh } = note.words;
      const wordsMatchLanguage = expected === "zh" ? zh > 0 || en === 0 : zh <= en;
      const isStated = markOf(note)
        ? notesOfPage.length > 1
        : wanted !== undefined && !markedLanguage;
      const version = {
        note,
        language: isStated || wordsMatchLanguage ? expected : otherLanguage(expected),
      };
      const isTranslation = lesson.every(
        (each) => each.language !== version.language && each.note.mark !== note.mark,
      );
      if (isTranslation) lesson.push(version);
      lessons.set(note, isTranslation ? lesson : [version]);
    }
  }
  return lessons;
}

interface Group {
  readonly name: string;
  readonly title: string;
  readonly notes: Note[];
}

type Branch =
  Note | { readonly name: string; readonly title: string; readonly children: readonly Branch[] };

const notesIn = (branch: Branch): Note[] =>
  "children" in branch ? branch.children.flatMap(notesIn) : [branch];

/** A longer group is split at its inner groups, even if that interrupts its own pages. */
const longestModule = 20;

/**
 * A course has two levels, and an outline has any number. A group becomes a module. Its inner groups
 * become modules named "Outer / Inner", or stay in it if more of its pages follow them.
 */
function groupsOf(
  entries: readonly Entry[],
  notes: ReadonlyMap<Page, Note>,
  collection: { readonly name: string; readonly title: string | undefined },
  moreLessons: string,
): Group[] {
  const seen = new Set<Page>();

  function branchesOf({ page, children, title, name }: Entry): Branch[] {
    const ownNote = page && !seen.has(page) && seen.add(page) ? (notes.get(page) ?? []) : [];
    const inner = [ownNote, ...(children ?? []).map(branchesOf)].flat();
    if (!children || inner.length === 0) return inner;
    const [first] = pagesIn([{ page, children }]);
    const shown =
      title ??
      notes.get(first!)?.title ??
      textAt(first?.fields, "title") ??
      titleFromName(name ?? stemOf(first!.path));
    return [{ name: name ?? shown, title: shown, children: inner }];
  }

  const groups: Group[] = [];

  function add(branches: readonly Branch[], name: string, titles: readonly string[]): void {
    const isGroup = (branch: Branch) =>
      "children" in branch && (titles.length === 0 || notesIn(branch).length > 1);
    const isInterrupted = branches.some(
      (branch, at) => !isGroup(branch) && branches.slice(0, at).some(isGroup),
    );
    const isWhole =
      titles.length > 0 && isInterrupted && branches.flatMap(notesIn).length <= longestModule;

    let currentGroup: Group | undefined;
    branches.forEach((branch, at) => {
      if ("children" in branch && isGroup(branch) && !isWhole) {
        const inner = [...titles, branch.title];
        currentGroup = undefined;
        return add(
          branch.children,
          isOnlyNumber(branch.name) && titles.length > 0 ? inner.join(" ") : branch.name,
          inner,
        );
      }
      if (!currentGroup) {
        const isAlone = branches[at + 1] === undefined || isGroup(branches[at + 1]!);
        const ownTitle = at > 0 && isAlone ? [branch.title] : [];
        const fallbackTitle = at === 0 ? (collection.title ?? branch.title) : moreLessons;
        const title = [...titles, ...ownTitle].slice(-2).join(" / ") || fallbackTitle;
        groups.push(
          (currentGroup = {
            name:
              ownTitle[0] ?? (titles.length > 0 || (at === 0 && collection.title) ? name : title),
            title,
            notes: [],
          }),
        );
      }
      currentGroup.notes.push(...notesIn(branch));
    });
  }

  let top = entries.flatMap(branchesOf);
  // A single group around other groups would only lengthen their titles.
  for (let [only] = top; top.length === 1 && only && "children" in only; [only] = top) {
    if (only.children.filter((each) => notesIn(each).length > 1).length < 2) break;
    [top, collection] = [[...only.children], only];
  }
  add(top, collection.name, []);
  return groups;
}
