/** Weighted categories, such as labs 30% and exams 70%. The browser imports this file too. */
import { sum } from "d3-array";
import { createJsonReader } from "@/lib/db/json-column";
import type { Assignment } from "./assignments";

export const maxCategories = 10;

export interface Category {
  /** See {@link categoryIdOf}. */
  readonly id?: string | undefined;
  readonly name: string;
  /** In percent. The weights of a class add up to 100. */
  readonly weight: number;
  /** Work of these kinds is in the category, unless its assignment names another. */
  readonly kinds: readonly string[];
}

/** Identifies a category while it is renamed. Without a stored id, its name is its id. */
export const categoryIdOf = ({ id, name }: Pick<Category, "id" | "name">): string => id ?? name;

export interface FilledCategory extends Category {
  readonly assignmentIds: ReadonlySet<string>;
}

/** The name under which a category's `kinds` list this assignment. */
export function categoryKindOf({ kind }: Assignment): string {
  switch (kind) {
    case "lab":
    case "stage":
      return "lab";
    case "exam":
    case "mission-exam":
      return "exam";
    case "lesson":
    case "break-it":
    case "mission":
    case "problem-set":
    case "manual":
      return kind;
  }
}

/** The sum of the weights, without the rounding errors of binary fractions. */
export const totalWeight = (weights: readonly number[]): number =>
  sum(weights, (weight) => Math.round(weight * 100)) / 100;

/**
 * Maps an item (the id of the assigned work) to the category that an instructor chose for it. The
 * choice belongs to the item, so it also applies to sections that are assigned the item later.
 */
export function chosenCategories(assignments: readonly Assignment[]): Map<string, string> {
  const chosen = new Map<string, string>();
  for (const { item, category } of assignments) if (category) chosen.set(item, category);
  return chosen;
}

export const readCategories = createJsonReader<Category[]>("Class.categories");

/** The category of the work that no category lists. Unless an instructor says so, work counts. */
export function findDefaultCategory<Each extends Pick<Category, "weight">>(
  categories: readonly Each[],
): Each | undefined {
  return categories.find(({ weight }) => weight > 0);
}

/** A class's categories, each with its assignments. Every assignment is in exactly one. */
export function categoriesOf(
  classRow: { readonly categories: string; readonly hasFormerRules: boolean },
  assignments: readonly Assignment[],
): FilledCategory[] {
  const categories = readCategories(classRow.categories);
  const chosen = chosenCategories(assignments);
  // Before release 2.0, such work was left out of the weighted total.
  const fallback = classRow.hasFormerRules ? undefined : findDefaultCategory(categories);
  const categoryOf = (assignment: Assignment) =>
    categories.find(({ name }) => name === chosen.get(assignment.item)) ??
    categories.find(({ kinds }) => kinds.includes(categoryKindOf(assignment))) ??
    fallback;
  return categories.map((category) => {
    const own = assignments.filter((each) => categoryOf(each) === category);
    return { ...category, assignmentIds: new Set(own.map(({ id }) => id)) };
  });
}
