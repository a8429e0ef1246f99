/** Turns the outlines of a site's languages into one list of modules, whose lessons have all their translations. */
import { isLocale, type Locale } from "@/lib/i18n/locales";
import type { Skipped } from "../findings";
import { importMessages } from "../messages";
import { byNaturalOrder, isOnlyNumber, plainTitle, stemOf, titleFromName } from "../source/names";
import type { Page } from "../source/page";
import { groupBy } from "../source/paths";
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
  // Such a note would be marked as English, which its English translation is already.
  const inEnglish = new Set(
    [...notes.values()].filter(({ mark }) => mark === "en").map(({ key }) => key),
  );
  for (const [page, { file, key, mark, isJapaneseOrKorean }] of notes) {
    if (mark !== undefined || !isJapaneseOrKorean || !inEnglish.has(key)) continue;
    notes.delete(page);
    skipped.push({ file, reason: "language" });
  }
  const all = [...notes.values()];
  const first = all.filter(({ mark }) => mark === site.outlines[0]?.edition.mark);
  const language = wanted ?? languageOf(first.length > 0 ? first : all);
  const lessonOf = pairUp(all, language, wanted);

  let modules: { name: string; titles: Partial<Record<Locale, string>>; lessons: Version[][] }[] =
    [];
  const placed = new Set<Version[]>();
  const addGroups = (groups: readonly Group[], own: Locale) => {
    const known = new Map(
      modules.flatMap((module) => module.lessons.map((lesson) => [lesson, module] as const)),
    );
    const order = groups.map(({ name, title, notes: some }) => {
      const lessons = some.map((note) => lessonOf.get(note)!);
      const same =
        lessons.map((lesson) => known.get(lesson)).find(Boolean) ??
        modules.find((each) => each.name === name);
      const module = same ?? { name, titles: {}, lessons: [] };
      module.titles[own] ??= plainTitle(title).trim() || name;
      const fitting = lessons.filter(
        (lesson) => !placed.has(lesson) || known.get(lesson) === module,
      );
      module.lessons = mergeOrders(module.lessons, fitting);
      lessons.forEach((lesson) => placed.add(lesson));
      return module;
    });
    modules = mergeOrders(modules, order).filter(({ lessons }) => lessons.length > 0);
  };
  for (const { entries, edition } of site.outlines) {
    const own = edition.mark !== undefined && isLocale(edition.mark) ? edition.mark : language;
    addGroups(groupsOf(entries, notes, collection, importMessages[own].moreLessons), own);
  }
  const others = linked.filter((note) => lessonOf.has(note) && !placed.has(lessonOf.get(note)!));
  for (const [mark, some] of groupBy(others, (note) => note.mark)) {
    const own = mark !== undefined && isLocale(mark) ? mark : language;
    const sorted = some.sort((a, b) => byNaturalOrder(a.path, b.path));
    addGroups([{ name: "other-pages", title: importMessages[own].otherPages, notes: sorted }], own);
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
  const closed = outlines.filter(
    ({ isExhaustive, entries }) => isExhaustive && pagesIn(entries).length > 0,
  );
  const withheld = new Set(closed.flatMap(({ edition }) => edition.pages));
  const available = pages.filter((page) => labels.has(page) || !withheld.has(page));
  const versions = groupBy(available, ({ key }) => key);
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
    if ("reason" in read || closed.length > 0) continue;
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
  const other = (language: Locale): Locale => (language === "en" ? "zh" : "en");
  const markOf = ({ mark }: Note) => (mark !== undefined && isLocale(mark) ? mark : undefined);
  const lessons = new Map<Note, Version[]>();
  for (const same of groupBy(notes, ({ key }) => key).values()) {
    const lesson: Version[] = [];
    const twin = same.map(markOf).find(Boolean);
    for (const note of same) {
      const expected = markOf(note) ?? (twin ? other(twin) : main);
      const { en, zh } = note.words;
      const fits = expected === "zh" ? zh > 0 || en === 0 : zh <= en;
      const isStated = markOf(note) ? same.length > 1 : wanted !== undefined && !twin;
      const version = { note, language: isStated || fits ? expected : other(expected) };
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
    const own = page && !seen.has(page) && seen.add(page) ? (notes.get(page) ?? []) : [];
    const inner = [own, ...(children ?? []).map(branchesOf)].flat();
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
    let run: Group | undefined;
    branches.forEach((branch, at) => {
      if ("children" in branch && isGroup(branch) && !isWhole) {
        const inner = [...titles, branch.title];
        run = undefined;
        return add(
          branch.children,
          isOnlyNumber(branch.name) && titles.length > 0 ? inner.join(" ") : branch.name,
          inner,
        );
      }
      if (!run) {
        const isAlone = branches[at + 1] === undefined || isGroup(branches[at + 1]!);
        const own = at > 0 && isAlone ? [branch.title] : [];
        const loose = at === 0 ? (collection.title ?? branch.title) : moreLessons;
        const title = [...titles, ...own].slice(-2).join(" / ") || loose;
        groups.push(
          (run = {
            name: own[0] ?? (titles.length > 0 || (at === 0 && collection.title) ? name : title),
            title,
            notes: [],
          }),
        );
      }
      run.notes.push(...notesIn(branch));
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
