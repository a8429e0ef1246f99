/** Removes from a plan the work that the class already has, so that no stage earns points twice. */
import { difference, disjoint, subset, sum } from "d3-array";
import { itemOfStages, parseItem, stagePrefix } from "@/lib/classes/model/item";
import type { Locale } from "@/lib/i18n/locales";
import type { PlanItem, PlanModule } from "./draft";
import { findPlanItem } from "./syllabus";

type KnownItems = ReadonlyMap<string, PlanItem>;

interface Stage {
  readonly id: string;
  /** Its place in the lab, and those of the stages that were split from it. */
  readonly numbers: readonly number[];
  readonly points: number;
}

/** The lab of a whole lab's item, of a stage's, or of one that combines stages. */
function labOf(item: string): string | undefined {
  const target = parseItem(item);
  return target.kind === "lab" || target.kind === "stage" ? target.lab : undefined;
}

function listStages(lab: string, known: KnownItems): Stage[] {
  const prefix = stagePrefix(lab);
  return [...known.values()]
    .filter(({ item }) => item.startsWith(prefix))
    .map(({ item, stageNumbers = [], points = 0 }) => ({
      id: item.slice(prefix.length),
      numbers: stageNumbers,
      points,
    }));
}

/** The numbers of the stages that an item grades. `stages` are all stages of its lab. */
function listGradedNumbers(item: string, stages: readonly Stage[]): number[] {
  const target = parseItem(item);
  let named = stages;
  if (target.kind === "stage") named = stages.filter(({ id }) => id === target.stage);
  if (target.kind === "lab" && target.selectedStages)
    named = stages.filter(({ id }) => target.selectedStages?.includes(id));
  return named.flatMap(({ numbers }) => numbers);
}

/** The fewest stages that grade as many of these numbers as possible, and no other number. */
function chooseStages(stages: readonly Stage[], numbers: Iterable<number>): Stage[] {
  const fitting = stages.filter((stage) => subset(stage.numbers, numbers));
  const isPartOfAnother = (stage: Stage) =>
    fitting.some((other) => other !== stage && subset(stage.numbers, other.numbers));
  return fitting.filter((stage) => !isPartOfAnother(stage));
}

/** The part of a planned item that no assignment grades yet. Undefined if there is none. */
function findRest(
  planned: PlanItem,
  assigned: readonly string[],
  known: KnownItems,
  locale: Locale,
): PlanItem | undefined {
  if (assigned.includes(planned.item)) return undefined;
  const lab = labOf(planned.item);
  if (lab === undefined) return planned;
  const assignedOfLab = assigned.filter((item) => labOf(item) === lab);
  if (assignedOfLab.length === 0) return planned;

  const stages = listStages(lab, known);
  const taken = assignedOfLab.flatMap((item) => listGradedNumbers(item, stages));
  const wanted = listGradedNumbers(planned.item, stages);
  if (disjoint(wanted, taken)) return planned;
  const free = chooseStages(stages, difference(wanted, taken));
  if (free.length === 0) return undefined;

  // A syllabus may have its own points for the item, so the rest gets its share of those.
  const freePoints = sum(free, ({ points }) => points);
  const wantedPoints = sum(chooseStages(stages, wanted), ({ points }) => points);
  const share = wantedPoints > 0 ? freePoints / wantedPoints : 1;
  const freeIds = free.map(({ id }) => id);
  const rest = findPlanItem(known, itemOfStages(lab, freeIds), locale);
  return rest && { ...planned, ...rest, points: Math.round((planned.points ?? 0) * share) };
}

/**
 * @param assigned the items that the plan's students already have
 * @param assignable every item of the course
 */
export function leaveOutAssigned(
  lessons: PlanModule["lessons"],
  assigned: readonly string[],
  assignable: readonly PlanItem[],
  locale: Locale,
): PlanItem[][] {
  const known = new Map(assignable.map((each) => [each.item, each]));
  const listed = new Set<string>();
  return lessons.map((items) =>
    items.flatMap((planned) => {
      const rest = findRest(planned, assigned, known, locale);
      // Two items of a plan can have the same rest, which can be assigned only once.
      if (!rest || listed.has(rest.item)) return [];
      listed.add(rest.item);
      return rest;
    }),
  );
}
