import { type Catalog, type CatalogLab, createCatalog } from "@/lib/classes/model/catalog";
import { type Course, getAllMissions, getCourse, readyLessons } from "@/lib/content";
import { builtInLabs } from "@/lib/content/schema/built-in";
import type { MissionListing } from "@/lib/contract/mission";
import { labsWithBreakIt } from "./break-it";
import { allLabs } from "./labs";

/** The last catalog, and the objects that it was made from. An edit in a preview replaces those objects. */
let kept: { readonly sources: readonly object[]; readonly catalog: Catalog } | undefined;

/** The items that this site's course offers for assignment. */
export async function getCatalog(): Promise<Catalog> {
  const [en, zh, missions, labs] = await Promise.all([
    getCourse("en"),
    getCourse("zh"),
    getAllMissions(),
    allLabs(),
  ]);
  const sources = [en, zh, missions, ...labs];
  if (kept && areSame(kept.sources, sources)) return kept.catalog;

  const catalog = buildCatalog(en, zh, missions, await labsWithBreakIt(labs));
  kept = { sources, catalog };
  return catalog;
}

function areSame(a: readonly object[], b: readonly object[]): boolean {
  return a.length === b.length && a.every((each, index) => each === b[index]);
}

function buildCatalog(
  en: Course,
  zh: Course,
  missions: readonly MissionListing[],
  manifests: readonly CatalogLab[],
): Catalog {
  const chineseTitles = new Map(readyLessons(zh).map(({ id, title }) => [id, title]));
  const isOwn = !manifests.some(({ id }) => builtInLabs.has(id));
  const lessons = readyLessons(en).map(({ id, title, labs }) => ({
    id,
    title: { en: title, zh: chineseTitles.get(id) ?? title },
    isOwn,
    labs: labs.flatMap((lab) => manifests.find((manifest) => manifest.id === lab.id) ?? []),
    missions: missions.filter(({ kind, lesson }) => kind === "mission" && lesson === id),
  }));

  const labsInLessons = new Set(lessons.flatMap(({ labs }) => labs));
  const leftOut = manifests.filter((lab) => !labsInLessons.has(lab));
  return createCatalog(lessons, leftOut);
}
