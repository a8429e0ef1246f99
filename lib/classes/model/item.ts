/**
 * An item is the stored name of something that can be assigned, such as `stage:workqueue:dedup`.
 * This file builds and parses these names. The browser imports it too.
 */
import { breakItId, breakItPath } from "@/lib/contract/break-it";
import { missionLab } from "@/lib/contract/mission";
import { listSelectingIds, type StageReference } from "@/lib/contract/split-stages";

/**
 * The limit is generous, because an item that combines several stages contains all of their ids.
 */
export const maxItemLength = 500;

/** The work that an item names. `lab` is always the id under which that work is submitted. */
export type Target =
  | { readonly kind: "lesson"; readonly lesson: string }
  /** With `selectedStages`, it is scored like a lab that has only those stages. */
  | { readonly kind: "lab"; readonly lab: string; readonly selectedStages?: readonly string[] }
  | { readonly kind: "stage"; readonly lab: string; readonly stage: string }
  /** The exercise "Break it". `breakIt` is the lab whose component has the bug. */
  | { readonly kind: "break-it"; readonly lab: string; readonly breakIt: string }
  | { readonly kind: "mission"; readonly lab: string; readonly mission: string }
  /** An exam whose tasks are drawn from pools. */
  | { readonly kind: "exam"; readonly exam: string }
  /** Homework of questions. It is stored as an exam. */
  | { readonly kind: "problem-set"; readonly exam: string }
  /** A column that is marked by hand. */
  | { readonly kind: "manual" };

export type ItemKind = Target["kind"];

export const lessonItem = (lesson: string): string => `lesson:${lesson}`;
export const labItem = (lab: string): string => `lab:${lab}`;
export const stageItem = (lab: string, stage: string): string => `stage:${lab}:${stage}`;
export const labPartItem = (lab: string, stages: readonly string[]): string =>
  `${labItem(lab)}:${stages.join(",")}`;
export const breakItItem = (lab: string): string => `break-it:${lab}`;
export const missionItem = (mission: string): string => `mission:${mission}`;
export const examItem = (examId: string): string => `exam:${examId}`;
export const problemSetItem = (examId: string): string => `problem-set:${examId}`;
export const manualItem = (id: string): string => `manual:${id}`;

/** The items of all stages of a lab start with this text. */
export const stagePrefix = (lab: string): string => stageItem(lab, "");

/** An item that combines several stages of this lab starts with this text. */
export const labPartPrefix = (lab: string): string => labPartItem(lab, []);

/**
 * Parses an item. One with an unknown prefix is not an error here: it is parsed as a lab, and fails
 * later, when the course's catalog does not have it.
 */
export function parseItem(item: string): Target {
  const [prefix, id = "", stage = ""] = item.split(":");
  switch (prefix) {
    case "lesson":
      return { kind: "lesson", lesson: id };
    case "stage":
      return { kind: "stage", lab: id, stage };
    case "break-it":
      return { kind: "break-it", lab: breakItId(id), breakIt: id };
    case "mission":
      return { kind: "mission", lab: missionLab(id), mission: id };
    case "exam":
    case "problem-set":
      return { kind: prefix, exam: id };
    case "manual":
      return { kind: "manual" };
    default:
      if (stage === "") return { kind: "lab", lab: id };
      return { kind: "lab", lab: id, selectedStages: stage.split(",") };
  }
}

/**
 * The item's page, without the language.
 * @param classId each class has its own page for a mission. Without one, the path is for practice
 */
export function pathOfItem(item: string, classId?: string): string {
  const target = parseItem(item);
  const classPath = `/classes/${classId ?? ""}`;
  switch (target.kind) {
    case "lesson":
      return `/learn/${target.lesson}`;
    case "lab":
    case "stage":
      return `/labs/${target.lab}`;
    case "break-it":
      return breakItPath(target.breakIt);
    case "mission":
      return `${classId ? classPath : ""}/missions/${target.mission}`;
    case "exam":
      return `${classPath}/exams/${target.exam}`;
    case "problem-set":
      return `${classPath}/problem-sets/${target.exam}`;
    case "manual":
      return classPath;
  }
}

/** The item that grades exactly the chosen ones of a lab's stages. */
export function itemOfStages(
  lab: string,
  stages: readonly StageReference[],
  chosen: readonly StageReference[],
): string {
  if (chosen.length === stages.length) return labItem(lab);

  const ids = listSelectingIds(stages, chosen);
  // An item of one stage has no partial credit, and includes the stages that were split from it.
  const isOneStage = chosen.length === 1 && ids[0] === chosen[0]!.id;
  return isOneStage ? stageItem(lab, ids[0]!) : labPartItem(lab, ids);
}

/** The lab of a whole lab's item, of a stage's, or of one that combines stages. */
export function labOf(item: string): string | undefined {
  const target = parseItem(item);
  return target.kind === "lab" || target.kind === "stage" ? target.lab : undefined;
}

/** The ids with which an item selects stages of its lab. Undefined if it selects none. */
export function findSelectedIds(item: string): readonly string[] | undefined {
  const target = parseItem(item);
  return target.kind === "stage" ? [target.stage] : parseLabPart(item)?.stages;
}

/** The lab and the stages of an item that combines several stages. Undefined for any other item. */
export function parseLabPart(item: string): { lab: string; stages: readonly string[] } | undefined {
  const target = parseItem(item);
  if (target.kind !== "lab" || !target.selectedStages) return undefined;
  return { lab: target.lab, stages: target.selectedStages };
}
