/**
 * Merges the notes' outline into the course's. The record has the outline of the last import, so
 * whatever differs from it in course.yaml is the instructor's edit, and stays.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { builtInModules } from "@/lib/content/schema/built-in";
import { writtenManifest } from "@/lib/content/course/manifest";
import { locales, type Locale } from "@/lib/i18n/locales";
import {
  byNaturalOrder,
  claimId,
  idFrom,
  lettersOf,
  stemOf,
  withoutOrderPrefix,
} from "../source/names";
import { isWithin, pathFrom } from "../source/paths";
import type { Repository } from "../source/repository";
import { getSetting, textAt } from "../source/settings";
import type { Course } from "./course";
import type { Titles } from "./lessons";
import { mergeOrder, findLongestCommonSubsequence } from "./order";
import type { PlacedModule, Placement } from "./placement";
import type { RecordEntry } from "./record";

export interface MergedModule {
  readonly id: string;
  /** Is absent if the title stays as it is written. */
  readonly titles?: Titles | undefined;
  readonly lessons: readonly string[];
}

export interface Merged {
  /** All modules of course.yaml. */
  readonly modules: readonly MergedModule[];
  /** The outline to record: the order of all imported lessons, and the notes' modules. */
  readonly order: readonly string[];
  readonly moduleOf: ReadonlyMap<string, string>;
  readonly titlesOf: ReadonlyMap<string, Titles>;
  /** Whether this import states the lesson's place. One that came with a larger folder keeps its place. */
  readonly covers: (id: string) => boolean;
}

export function mergeOutline(placement: Placement, repository: Repository, course: Course): Merged {
  const lastImport = new LastImport(course, repository);
  const moduleIds = moduleIdsOf(placement.modules, lastImport, course);
  const incomingModules = placement.modules.map((module) => ({
    id: moduleIds.get(module)!,
    home: lastImport.homeOf(moduleIds.get(module)!),
    titles: titlesIn(module, placement.languages),
    lessons: module.lessons.map(({ id }) => id),
  }));
  const incomingIds = incomingModules.flatMap(({ lessons }) => lessons);
  const isNew = (id: string) => !course.listed.has(id);
  const incomingIdSet = new Set(incomingIds);
  const isCovered = (id: string) => incomingIdSet.has(id) && lastImport.covers(id);

  // The lessons and modules that the instructor has not moved take their new place from the notes.
  const unmovedLessons = new Set(
    course.modules.flatMap((module) => {
      const importedLessons = module.lessons
        .map(({ id }) => id)
        .filter((id) => isCovered(id) && lastImport.homeOf(lastImport.moduleOf(id)!) === module.id);
      return lastImport.orders.flatMap((order) =>
        findLongestCommonSubsequence(
          order.filter((id) => importedLessons.includes(id)),
          importedLessons,
        ),
      );
    }),
  );

  const currentModuleIds = course.modules.map(({ id }) => id);
  const homes = Map.groupBy(incomingModules, ({ home }) => home);
  const covered = currentModuleIds.filter((id) => homes.has(id) && lastImport.coversModule(id));
  const unmovedModules = new Set(
    lastImport.orders.flatMap((order) => {
      const before = order
        .filter((id) => incomingIdSet.has(id))
        .map((id) => lastImport.homeOf(lastImport.moduleOf(id)!));
      return findLongestCommonSubsequence([...new Set(before)], covered);
    }),
  );

  // A module whose earlier notes are all gone has no recorded place.
  for (const id of covered) {
    if (lastImport.modules.get(id)?.every((entry) => !incomingIdSet.has(entry.id)))
      unmovedModules.add(id);
  }

  const titlesOf = new Map<string, Titles>();
  const modules = mergeOrder(
    currentModuleIds,
    [...homes.keys()],
    (id) => unmovedModules.has(id),
    (id) => !currentModuleIds.includes(id),
  ).flatMap((id) => {
    const before =
      course.modules.find((module) => module.id === id)?.lessons.map((lesson) => lesson.id) ?? [];
    const wanted = (homes.get(id) ?? []).flatMap(({ lessons }) => lessons);
    const lessons = mergeOrder(before, wanted, (each) => unmovedLessons.has(each), isNew);
    const incomingModule = incomingModules.find((module) => module.id === id);
    const recorded = lastImport.titlesOf(id);
    const written = lastImport.writtenTitlesOf(id);
    const stated = lastImport.coversModule(id)
      ? { ...recorded, ...incomingModule?.titles }
      : { ...incomingModule?.titles, ...recorded };
    if (incomingModule) titlesOf.set(id, stated);
    const changed = locales.filter(
      (each) =>
        incomingModule && written[each] === recorded[each] && stated[each] !== written[each],
    );
    const titles = {
      ...written,
      ...Object.fromEntries(changed.map((each) => [each, stated[each]])),
    };
    return lessons.length > 0 || (before.length === 0 && !incomingModule)
      ? { id, lessons, titles: changed.length > 0 ? titles : undefined }
      : [];
  });

  const covers = (id: string) => lastImport.moduleOf(id) === undefined || lastImport.covers(id);

  return {
    modules,
    order: mergeOrder(
      lastImport.orders[0]!,
      incomingIds,
      isCovered,
      (id) => lastImport.moduleOf(id) === undefined,
    ),
    moduleOf: new Map(
      incomingModules.flatMap(({ id, lessons }) =>
        lessons.map((each) => [each, covers(each) ? id : lastImport.moduleOf(each)!]),
      ),
    ),
    titlesOf,
    covers,
  };
}

function titlesIn({ titles }: PlacedModule, languages: readonly Locale[]): Titles {
  const courseTitles = languages.flatMap((each) =>
    titles[each] ? [[each, titles[each]] as const] : [],
  );
  return courseTitles.length > 0
    ? Object.fromEntries(courseTitles)
    : { [languages[0]!]: Object.values(titles)[0] };
}

/** A module keeps the id of the one that had its title, or most of its lessons. */
function moduleIdsOf(
  modules: readonly PlacedModule[],
  lastImport: LastImport,
  course: Course,
): Map<PlacedModule, string> {
  const pairs = modules.flatMap((module) => {
    const folder = path.posix.dirname(
      pathFrom(course.folder, module.lessons[0]!.versions[0]!.note.file),
    );
    return [...lastImport.modules].flatMap(([id, entries]) => {
      const shared = module.lessons.filter(
        (lesson) => lastImport.moduleOf(lesson.id) === id,
      ).length;
      const hasTitle = Object.values(lastImport.titlesOf(id)).some((title) =>
        Object.values(module.titles).includes(title),
      );
      const isNeighbor = entries.some(({ note }) => path.posix.dirname(note) === folder);
      const isNamesake = hasTitle && (shared > 0 || lastImport.coversModule(id));
      // A single new note joins the module of its folder's other notes.
      // A shared title outweighs any number of shared lessons.
      const score =
        (isNamesake ? 1e6 : 0) + shared + (isNeighbor && !lastImport.coversModule(id) ? 0.5 : 0);
      return score > 0 ? { module, id, score } : [];
    });
  });
  const ids = new Map<PlacedModule, string>();
  const used = new Set<string>();
  for (const { module, id } of pairs.sort((a, b) => b.score - a.score))
    if (!ids.has(module) && !used.has(id)) ids.set(module, (used.add(id), id));

  const taken = new Set([
    ...Object.keys(builtInModules),
    ...course.namesIn(".", "folder"),
    ...course.modules.map(({ id }) => id),
    ...lastImport.modules.keys(),
  ]);
  for (const module of modules)
    if (!ids.has(module)) ids.set(module, claimId(taken, idFrom(module.name, "module")));
  return ids;
}

/** The outline that the record has. */
class LastImport {
  /** The entries by their module. */
  readonly modules: ReadonlyMap<string, readonly RecordEntry[]>;
  /** The order of the lessons. 1.0 recorded later notes at the end, so the order of their paths counts too. */
  readonly orders: readonly (readonly string[])[];
  readonly #course: Course;
  readonly #covered: ReadonlySet<string>;
  readonly #written: ReadonlyMap<string | undefined, unknown>;

  constructor(course: Course, { named, root }: Repository) {
    this.#course = course;
    const originals = course.record.filter((entry) => course.entriesOf(entry.id)[0] === entry);
    this.modules = Map.groupBy(originals, ({ module }) => module);
    const byPath = originals
      .filter(({ source }) => source === undefined)
      .sort((a, b) => byNaturalOrder(a.note, b.note));
    this.orders = [originals, byPath].map((entries) => entries.map(({ id }) => id));

    const isInside = (name: string) => {
      const file = path.resolve(course.folder, name);
      return isWithin(named, file) || !existsSync(file);
    };
    const isCovered = ({ source, module }: RecordEntry) =>
      source === undefined
        ? named === root && this.modules.get(module)!.every(({ note }) => isInside(note))
        : isInside(source);
    this.#covered = new Set(originals.filter(isCovered).map(({ id }) => id));
    const written = writtenManifest(course.list?.replace(/\r\n?/g, "\n") ?? "").modules ?? [];
    this.#written = new Map(
      written.map((module) => [textAt(module, "id"), getSetting(module, "title")]),
    );
  }

  moduleOf(id: string): string | undefined {
    return this.#course.entriesOf(id)[0]?.module;
  }

  covers(id: string): boolean {
    return this.#covered.has(id);
  }

  coversModule(module: string): boolean {
    return (this.modules.get(module) ?? []).every(({ id }) => this.covers(id));
  }

  /** The module's id in course.yaml. If the instructor has renamed or dissolved it, its lessons show where it went. */
  homeOf(module: string): string {
    if (this.#course.modules.some(({ id }) => id === module)) return module;
    const homes = (this.modules.get(module) ?? []).flatMap(
      ({ id }) => this.#course.listed.get(id)?.module ?? [],
    );
    const [largestGroup = []] = [...Map.groupBy(homes, (home) => home).values()].sort(
      (a, b) => b.length - a.length,
    );
    const [home = module] = largestGroup;
    // One lesson in another imported module has only been moved.
    return largestGroup.length === 1 && this.modules.has(home) ? module : home;
  }

  titlesOf(module: string): Titles {
    const entries = this.modules.get(module) ?? [];
    const recorded = entries.find(({ moduleTitles }) => moduleTitles)?.moduleTitles;
    if (!this.#written.has(module) || entries.length === 0) return {};
    if (recorded) return recorded;
    // 1.0 recorded no titles. It named a module after its folder, or after its first note.
    const names = entries.flatMap(({ note }) =>
      path.resolve(this.#course.folder, note).split(path.sep).map(stemOf),
    );
    const letters = (name: string) => lettersOf(withoutOrderPrefix(name));
    const title = textAt(this.#written.get(module)) ?? "";
    const isFromName = names.some((name) => letters(name) === letters(title.split(" / ").at(-1)!));
    return { [entries[0]!.language]: isFromName ? title : "" };
  }

  /** The title in course.yaml. A plain string stands for all the languages that were recorded. */
  writtenTitlesOf(module: string): Titles {
    const written = this.#written.get(module);
    const recorded = this.titlesOf(module);
    return Object.fromEntries(
      locales.flatMap((each) => {
        const title = textAt(written, each) ?? (each in recorded ? textAt(written) : undefined);
        return title === undefined ? [] : [[each, title]];
      }),
    );
  }
}
