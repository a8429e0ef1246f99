/** Gives each period of a term about the same amount of work, by dividing labs at their stages. */
import { flatGroup, max } from "d3-array";
import { type Piece, spread } from "@/lib/classes/basics/schedule";
import { labOf, parseItem } from "@/lib/classes/model/item";
import {
  listGradedStages,
  type PlanCourse,
  type PlanItem,
  type PlanStage,
  sumMinutes,
  takeStages,
} from "./plan-items";

export interface PlacedItem extends PlanItem {
  readonly period: number;
}

interface Term {
  readonly periods: number;
  /** The items that the instructor has edited. Dividing one would lose its edit. */
  readonly keptWhole: readonly string[];
  readonly withholdsReferences: boolean;
}

interface WorkPiece extends Piece {
  readonly work: PlanItem;
  readonly stages: readonly PlanStage[];
}

/** The `cutCost` of each place in which a due date separates work that belongs together. */
const cutCosts = {
  withinLesson: 0.05,
  withinLab: 0.1,
  /** Stages that were split from the same one have one subject. */
  withinSubject: 0.14,
  /** The cut leaves less than `shortestPart` at one end of the lab. */
  nearEnd: 0.3,
  beforeBreakIt: 0.6,
};

/** The longest period, as a multiple of the mean. A single stage or mission may take longer. */
const maxLoad = 1.5;

/** In minutes. */
const shortestPart = 20;

/** Returns the work in its order. A lab that spans several periods becomes one item for each. */
export function balance(
  lessons: readonly (readonly PlanItem[])[],
  course: PlanCourse,
  { periods, keptWhole, withholdsReferences }: Term,
): PlacedItem[] {
  const pieces = lessons.flatMap((items) =>
    items.flatMap((work, index) => {
      const stages = listGradedStages(course, work.item);
      const whole = { work, stages, minutes: work.minutes, cutCost: getCostBefore(work, index) };
      return stages.length === 0 || keptWhole.includes(work.item) ? [whole] : divideLab(whole);
    }),
  );

  const limit = (maxLoad * sumMinutes(pieces)) / periods;
  const ordered = withholdsReferences ? waitForSources(pieces) : pieces;
  const periodOfPiece = spread(ordered, periods, limit);

  const parts = flatGroup(
    pieces.map((piece, index) => ({ ...piece, period: periodOfPiece[index]! })),
    ({ work }) => work,
    ({ period }) => period,
  );
  return parts.map(([work, period, ofPart]) => {
    const stages = ofPart.flatMap((piece) => piece.stages);
    return { ...takeStages(course, work, stages), period };
  });
}

function getCostBefore({ item }: PlanItem, indexInLesson: number): number {
  if (parseItem(item).kind === "break-it") return cutCosts.beforeBreakIt;
  return indexInLesson > 0 ? cutCosts.withinLesson : 0;
}

/** Makes a piece of each stage that needs code. A given stage stays with the code that it tests. */
function divideLab(whole: WorkPiece): WorkPiece[] {
  const written = whole.stages.flatMap(({ isGiven }, index) => (isGiven ? [] : [index]));
  const starts = [0, ...written.slice(1)];

  return starts.map((start, index) => {
    const stages = whole.stages.slice(start, starts[index + 1]);
    const piece = { ...whole, stages, minutes: sumMinutes(stages) };
    return start === 0 ? piece : { ...piece, cutCost: getCostWithinLab(whole.stages, start) };
  });
}

function getCostWithinLab(stages: readonly PlanStage[], cut: number): number {
  const sides = [stages.slice(0, cut), stages.slice(cut)];
  if (sides.some((side) => sumMinutes(side) < shortestPart)) return cutCosts.nearEnd;

  const { id, splitFrom: subject = id } = stages[cut]!;
  return stages[cut - 1]!.splitFrom === subject ? cutCosts.withinSubject : cutCosts.withinLab;
}

/** A mission shows a lab's reference solution only to students who have passed every part of that lab. */
function waitForSources(pieces: readonly WorkPiece[]): Piece[] {
  const labs = pieces.map(({ work }) => labOf(work.item));
  return pieces.map((piece, index) => {
    const { sourceLabs = [] } = piece.work;
    return { ...piece, after: max(sourceLabs, (lab) => labs.lastIndexOf(lab, index)) };
  });
}
