/**
 * The catalog lists the lessons, labs, stages and missions that the course offers for assignment. A
 * lab is a programming exercise, and a stage is one step of it with its own tests. A mission is a
 * troubleshooting exercise.
 *
 * The course can split a stage into smaller ones. Each new stage names the original in `splitFrom`,
 * and an assignment of the original includes the new stages.
 */
import { sum } from "d3-array";
import { parseBreakItId } from "@/lib/contract/break-it";
import type { LabFile, LabManifest } from "@/lib/contract/lab";
import type { MissionListing } from "@/lib/contract/mission";
import {
  listSplitStages,
  plainId,
  selectStages,
  type StageReference,
} from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { formerTitles } from "./former-titles";
import {
  breakItItem,
  findSelectedIds,
  labItem,
  labPartItem,
  labPartPrefix,
  lessonItem,
  missionItem,
  parseItem,
  parseLabPart,
  stageItem,
  stagePrefix,
  type Target,
} from "./item";
import { isLabWork, type KindFields } from "./kinds";

export interface CatalogLab extends Pick<
  LabManifest,
  "id" | "title" | "version" | "points" | "groups" | "tests" | "openProblem" | "files" | "starter"
> {
  /** The lab's exercise "Break it", which is submitted and scored like a lab of one stage. */
  readonly breakIt?: CatalogLab;
  /** In that exercise, the stages of its lab that each bug needs. */
  readonly stagesByBug?: readonly (readonly string[])[];
  readonly translated?: LabManifest["translated"];
  readonly hiddenTests?: LabManifest["hiddenTests"];
  readonly hasTimers?: LabManifest["hasTimers"];
  readonly notNeededBy?: NonNullable<LabManifest["notNeededBy"]>;
}

/** Something that can be assigned. */
export interface Item {
  /** The item's name, such as `stage:workqueue:dedup`. `parseItem` parses it. */
  readonly id: string;
  readonly title: Text;
  /** The name that releases before 1.1 gave it, if that was another. They did not store it. */
  readonly titleBeforeUpgrade?: Text | undefined;
  readonly points: number;
  /** The ids of its lab's stages, in order. */
  readonly stages?: readonly string[];
  /** The stages that were once part of a larger one. */
  readonly splitStages?: readonly StageReference[] | undefined;
  /** The files that a student writes for it. */
  readonly files?: readonly string[];
  /**
   * The labs whose reference solution students see while they work on this item. It is set for
   * "Break it", and for a mission in which students fix a bug in that solution.
   */
  readonly sourceLabs?: readonly string[] | undefined;
  /** Set for a mission that can be used only in exams, and not as homework. */
  readonly examOnly?: boolean | undefined;
}

/** What the course offers, in course order. */
export interface Catalog {
  readonly items: ReadonlyMap<string, Item>;
  /**
   * The items of labs that are installed, but not in the course. An assignment that was made before
   * its lab left the course can still refer to one.
   */
  readonly leftOut: ReadonlyMap<string, Item>;
  /** All installed labs, including those that are not in the course, and their exercises. */
  readonly labs: ReadonlyMap<string, CatalogLab>;
}

interface CatalogLesson {
  readonly id: string;
  readonly title: Text;
  /** Set in a course that takes nothing from the built-in one, whose ids it may then use too. */
  readonly isOwn?: boolean;
  readonly labs: readonly CatalogLab[];
  readonly missions?: readonly Pick<
    MissionListing,
    "id" | "title" | "difficulty" | "sourceLabs" | "examOnly"
  >[];
}

const missionPoints = { easy: 5, medium: 10, hard: 15 } as const;

const byId = <T extends { id: string }>(all: readonly T[]) =>
  new Map(all.map((one) => [one.id, one]));

/** The stages of a lab, and the files that a student writes for the lab or for one stage. */
function outlineOf(
  { groups, files }: CatalogLab,
  stage?: string,
): Pick<Item, "stages" | "splitStages" | "files"> {
  const included = selectStages(groups, stage === undefined ? [] : [stage]).map(({ id }) => id);
  // A file that belongs to no stage is needed for all of them.
  const isNeeded = (file: LabFile) =>
    stage === undefined || file.stage === undefined || included.includes(file.stage);
  return {
    stages: groups.map(({ id }) => id),
    splitStages: listSplitStages(groups),
    files: files.filter((file) => !file.readonly && isNeeded(file)).map(({ path }) => path),
  };
}

/**
 * The lab's points are divided among the stages that it had before any was split. A stage that was
 * split off from another gets an equal part of that stage's points, and so does the rest of it.
 */
function pointsOfStage({ groups, points }: CatalogLab, id: string): number {
  const wholeStages = groups.filter((stage) => stage.splitFrom === undefined);
  const original = groups.find((stage) => stage.id === id)?.splitFrom ?? plainId(id);
  const parts = original === id ? 1 : selectStages(groups, [original]).length;
  return Math.ceil(points / wholeStages.length / parts);
}

function itemsOfLab(lab: CatalogLab): Item[] {
  const { breakIt } = lab;
  const exercise = breakIt && {
    title: breakIt.title,
    points: breakIt.points,
    ...outlineOf(breakIt),
  };
  return [
    { id: labItem(lab.id), title: lab.title, points: lab.points, ...outlineOf(lab) },
    ...lab.groups.map((stage) => ({
      id: stageItem(lab.id, stage.id),
      title: nameStages(lab, [stage.id]),
      titleBeforeUpgrade: {
        en: `${lab.title.en} · ${stage.title.en}`,
        zh: `${lab.title.zh} · ${stage.title.zh}`,
      },
      points: pointsOfStage(lab, stage.id),
      ...outlineOf(lab, stage.id),
    })),
    ...(exercise ? [{ id: breakItItem(lab.id), ...exercise, sourceLabs: [lab.id] }] : []),
  ];
}

/** @param leftOut the installed labs that no lesson has */
export function createCatalog(
  lessons: readonly CatalogLesson[],
  leftOut: readonly CatalogLab[] = [],
): Catalog {
  const items = lessons.flatMap(({ id, title, isOwn, labs, missions = [] }): Item[] => [
    {
      id: lessonItem(id),
      title,
      titleBeforeUpgrade: isOwn ? undefined : formerTitles.get(id),
      points: 0,
    },
    ...labs.flatMap(itemsOfLab),
    ...missions.map((mission) => ({
      id: missionItem(mission.id),
      title: mission.title,
      points: missionPoints[mission.difficulty],
      sourceLabs: mission.sourceLabs,
      examOnly: mission.examOnly,
    })),
  ]);
  const installed = [...lessons.flatMap(({ labs }) => labs), ...leftOut];
  return {
    items: byId(items),
    leftOut: byId(leftOut.flatMap(itemsOfLab)),
    labs: byId([...installed, ...installed.flatMap(({ breakIt }) => breakIt ?? [])]),
  };
}

/** The positions in the lab, counted from 1, of these stages and of those split from them. */
export function listStageNumbers({ groups }: CatalogLab, ids: readonly string[]): number[] {
  return selectStages(groups, ids).map((stage) => groups.indexOf(stage) + 1);
}

/** The title of an item of one or more stages, such as "Build the informer · stages 1–14". */
export function nameLabPart(labTitle: string, numbers: readonly number[], locale: Locale): string {
  return `${labTitle} · ${trackMessages[locale].stages(numbers)}`;
}

function nameStages(lab: CatalogLab, ids: readonly string[]): Text {
  const numbers = listStageNumbers(lab, ids);
  return {
    en: nameLabPart(lab.title.en, numbers, "en"),
    zh: nameLabPart(lab.title.zh, numbers, "zh"),
  };
}

/** An item's title in a list to choose from. A stage's number is followed by its subject. */
export function describeItem(catalog: Catalog, { id, title }: Item, locale: Locale): string {
  const target = parseItem(id);
  const lab = findLabOf(catalog, target);
  if (!lab || target.kind !== "stage") return title[locale];
  const stages = selectStages(lab.groups, [target.stage]);
  // A stage's own title usually starts with its number, as in "Stage 2: events".
  const subjects = stages.map((stage) => stage.title[locale].replace(/^[^:：]*\d+\s*[:：]\s*/, ""));
  return trackMessages[locale].withSubjects(title[locale], subjects);
}

/** Combines stages into one item. Its id leaves out the stages that the lab does not have. */
function createLabPart(lab: CatalogLab, ids: readonly string[]): Item | undefined {
  const namedIds = [...new Set(ids)].filter((id) =>
    lab.groups.some((stage) => stage.id === plainId(id)),
  );
  if (namedIds.length === 0) return undefined;

  const stages = selectStages(lab.groups, namedIds);
  const hasStageAlone = namedIds.some((id) => id !== plainId(id));
  return {
    id: labPartItem(lab.id, namedIds),
    title: nameStages(lab, namedIds),
    points: sum(namedIds, (id) => pointsOfStage(lab, id)),
    stages: stages.map(({ id }) => id),
    // Scoring judges each stage by its own tests only if the snapshot has this list.
    splitStages: listSplitStages(hasStageAlone ? lab.groups : stages),
    files: [...new Set(namedIds.flatMap((id) => outlineOf(lab, id).files ?? []))],
  };
}

/**
 * Looks an item up by its id. An item that combines several stages is created on demand, because a
 * lab has too many combinations to list.
 */
function findIn(items: Catalog["items"], { labs }: Catalog, id: string): Item | undefined {
  const part = parseLabPart(id);
  if (!part) return items.get(id);
  const lab = labs.get(part.lab);
  return lab && items.has(labItem(lab.id)) ? createLabPart(lab, part.stages) : undefined;
}

/** An item of the course. */
export const findItem = (catalog: Catalog, id: string): Item | undefined =>
  findIn(catalog.items, catalog, id);

/** An item of the course, or of an installed lab that the course leaves out. */
export const installedItem = (catalog: Catalog, id: string): Item | undefined =>
  findItem(catalog, id) ?? findIn(catalog.leftOut, catalog, id);

/** Returns the item id of each stage that `item` grades. It is empty unless `item` is of a lab. */
function listGradedStages(catalog: Catalog, item: string): string[] {
  const lab = findLabOf(catalog, parseItem(item));
  if (!lab) return [];
  const named = findSelectedIds(item);
  const stages = named ? selectStages(lab.groups, named) : lab.groups;
  return stages.map(({ id }) => stageItem(lab.id, id));
}

/** Whether one of the other items grades a stage that this item grades too. */
export function sharesStage(catalog: Catalog, item: string, others: readonly string[]): boolean {
  const stages = listGradedStages(catalog, item);
  return others
    .flatMap((other) => listGradedStages(catalog, other))
    .some((stage) => stages.includes(stage));
}

/** The items that can be assigned directly, which are all but the missions for exams only. */
export const listAssignableItems = ({ items }: Catalog): Item[] =>
  [...items.values()].filter(({ examOnly }) => !examOnly);

/** The lab or exercise whose tests grade this work, if it is installed. */
export function findLabOf({ labs }: Catalog, work: KindFields | Target): CatalogLab | undefined {
  return isLabWork(work) ? labs.get(work.lab) : undefined;
}

/**
 * A query filter for the assignments of a lab and of its stages, or of the exercise with this id.
 */
export function assignmentsOfLab(lab: string) {
  const exercise = parseBreakItId(lab);
  const item = exercise && !exercise.bug ? breakItItem(exercise.lab) : labItem(lab);
  const prefixes = [stagePrefix(lab), labPartPrefix(lab)];
  return { OR: [{ item }, ...prefixes.map((startsWith) => ({ item: { startsWith } }))] };
}
