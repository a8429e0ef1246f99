import { breakItId, breakItPath, parseBreakItId } from "@/lib/contract/break-it";
import type { LabManifest } from "@/lib/contract/lab";
import { type MissionListing, missionLab } from "@/lib/contract/mission";
import type { Text } from "@/lib/contract/text";

export interface CatalogLab extends Pick<
  LabManifest,
  "id" | "title" | "version" | "points" | "groups" | "tests" | "openProblem" | "files" | "starter"
> {
  /** The lab's exercise "Break it", which is submitted and scored like a lab of one stage. */
  readonly breakIt?: CatalogLab;
  readonly translated?: LabManifest["translated"];
}

/** Something that can be assigned. */
export interface Item {
  /** `lesson:<id>`, `lab:<id>`, `stage:<lab>:<stage>`, `break-it:<lab>` or `mission:<id>`. */
  readonly id: string;
  readonly title: Text;
  readonly points: number;
  /** The ids of its lab's stages, in order. */
  readonly stages?: readonly string[];
  /** The files that a student writes for it. */
  readonly files?: readonly string[];
  /** The labs whose reference solution it shows: for a mission with a bug, and for "Break it". */
  readonly sourceLabs?: readonly string[] | undefined;
  /** Set for a mission that only an exam's pool can have. */
  readonly examOnly?: boolean | undefined;
}

/** What the course offers, in course order. */
export interface Catalog {
  readonly items: ReadonlyMap<string, Item>;
  /** The items of labs that are installed, but not in the course. Assignments from earlier may name them. */
  readonly leftOut: ReadonlyMap<string, Item>;
  /** All installed labs, including those that are not in the course, and their exercises. */
  readonly labs: ReadonlyMap<string, CatalogLab>;
}

interface CatalogLesson {
  readonly id: string;
  readonly title: Text;
  readonly labs: readonly CatalogLab[];
  readonly missions?: readonly Pick<
    MissionListing,
    "id" | "title" | "difficulty" | "sourceLabs" | "examOnly"
  >[];
}

const missionPoints = { easy: 5, medium: 10, hard: 15 } as const;

const byId = <T extends { id: string }>(all: readonly T[]) =>
  new Map(all.map((one) => [one.id, one]));

const partsOf = (
  { groups, files }: CatalogLab,
  stage?: string,
): Pick<Item, "stages" | "files"> => ({
  stages: groups.map(({ id }) => id),
  files: files
    .filter((file) => !file.readonly && (!stage || (file.stage ?? stage) === stage))
    .map(({ path }) => path),
});

function itemsOfLab(lab: CatalogLab): Item[] {
  const { breakIt } = lab;
  const exercise = breakIt && { title: breakIt.title, points: breakIt.points, ...partsOf(breakIt) };
  return [
    { id: `lab:${lab.id}`, title: lab.title, points: lab.points, ...partsOf(lab) },
    ...lab.groups.map((stage) => ({
      id: `stage:${lab.id}:${stage.id}`,
      title: {
        en: `${lab.title.en} · ${stage.title.en}`,
        zh: `${lab.title.zh} · ${stage.title.zh}`,
      },
      points: Math.ceil(lab.points / lab.groups.length),
      ...partsOf(lab, stage.id),
    })),
    ...(exercise ? [{ id: `break-it:${lab.id}`, ...exercise, sourceLabs: [lab.id] }] : []),
  ];
}

/** @param leftOut the installed labs that no lesson has */
export function createCatalog(
  lessons: readonly CatalogLesson[],
  leftOut: readonly CatalogLab[] = [],
): Catalog {
  const items = lessons.flatMap(({ id, title, labs, missions = [] }): Item[] => [
    { id: `lesson:${id}`, title, points: 0 },
    ...labs.flatMap(itemsOfLab),
    ...missions.map((mission) => ({
      id: `mission:${mission.id}`,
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

/** An item of the course, or of an installed lab that the course leaves out. */
export const installedItem = ({ items, leftOut }: Catalog, id: string): Item | undefined =>
  items.get(id) ?? leftOut.get(id);

/** The items that can be assigned by themselves. */
export const assignable = ({ items }: Catalog): Item[] =>
  [...items.values()].filter(({ examOnly }) => !examOnly);

export interface Target {
  readonly lesson?: string;
  /** The id that its work is submitted under. A mission has one too. */
  readonly lab?: string;
  readonly stage?: string;
  readonly mission?: string;
  /** The id of its exam. An exam of a single mission has `mission` too. */
  readonly exam?: string;
  /** For the exercise "Break it": the lab whose component has the bug. */
  readonly breakIt?: string;
  /** Its page, without the language. */
  readonly path: string;
}

/** @param classId each class has its own page for a mission. Without one, the path is for practice. */
export function targetOf(item: string, classId?: string): Target {
  const [kind, id = "", stage] = item.split(":");
  if (kind === "exam") return { exam: id, path: `/classes/${classId ?? ""}/exams/${id}` };
  if (kind === "break-it") return { lab: breakItId(id), breakIt: id, path: breakItPath(id) };
  if (kind === "mission") {
    const path = classId ? `/classes/${classId}/missions/${id}` : `/missions/${id}`;
    return { lab: missionLab(id), mission: id, path };
  }
  if (kind === "manual") return { path: `/classes/${classId ?? ""}` };
  return kind === "lesson"
    ? { lesson: id, path: `/learn/${id}` }
    : { lab: id, stage, path: `/labs/${id}` };
}

/** Every kind of work has a score, except for reading a lesson. */
export const hasScore = ({ lesson }: Pick<Target, "lesson">): boolean => lesson === undefined;

/** A query filter for the assignments of a lab and of its stages, or of the exercise with this id. */
export function assignmentsOfLab(lab: string) {
  const exercise = parseBreakItId(lab);
  const item = exercise && !exercise.bug ? `break-it:${exercise.lab}` : `lab:${lab}`;
  return { OR: [{ item }, { item: { startsWith: `stage:${lab}:` } }] };
}
