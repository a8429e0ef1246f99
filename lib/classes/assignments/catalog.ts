import type { LabManifest } from "@/lib/contract/lab";
import type { Text } from "@/lib/contract/text";

export type CatalogLab = Pick<
  LabManifest,
  "id" | "title" | "version" | "points" | "groups" | "tests" | "files" | "starter"
>;

/** Something that can be assigned. */
export interface Item {
  /** `lesson:<id>`, `lab:<id>` or `stage:<lab>:<stage>`. */
  readonly id: string;
  readonly title: Text;
  readonly points: number;
}

/** What the course offers, in course order. */
export interface Catalog {
  readonly items: ReadonlyMap<string, Item>;
  readonly labs: ReadonlyMap<string, CatalogLab>;
}

export function createCatalog(
  lessons: readonly { id: string; title: Text; labs: readonly CatalogLab[] }[],
): Catalog {
  const items = lessons.flatMap(({ id, title, labs }): Item[] => [
    { id: `lesson:${id}`, title, points: 0 },
    ...labs.flatMap((lab) => [
      { id: `lab:${lab.id}`, title: lab.title, points: lab.points },
      ...lab.groups.map((stage) => ({
        id: `stage:${lab.id}:${stage.id}`,
        title: {
          en: `${lab.title.en} · ${stage.title.en}`,
          zh: `${lab.title.zh} · ${stage.title.zh}`,
        },
        points: Math.ceil(lab.points / lab.groups.length),
      })),
    ]),
  ]);
  return {
    items: new Map(items.map((item) => [item.id, item])),
    labs: new Map(lessons.flatMap(({ labs }) => labs.map((lab) => [lab.id, lab]))),
  };
}

export interface Target {
  readonly lesson?: string;
  readonly lab?: string;
  readonly stage?: string;
  /** Its page, without the language. */
  readonly path: string;
}

export function targetOf(item: string): Target {
  const [kind, id = "", stage] = item.split(":");
  return kind === "lesson"
    ? { lesson: id, path: `/learn/${id}` }
    : { lab: id, stage, path: `/labs/${id}` };
}

/** A query filter for the assignments of a lab and of its stages. */
export const assignmentsOfLab = (lab: string) => ({
  OR: [{ item: `lab:${lab}` }, { item: { startsWith: `stage:${lab}:` } }],
});
