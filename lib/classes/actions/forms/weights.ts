/**
 * The form of a class's weighted categories. The weights must add up, so they are one field, which
 * lists the categories. Each name is a field, and so is the place of each kind of work and each
 * item. They refer to a category by its id, so a new name conflicts with no other edit.
 */
import type * as z from "zod";
import * as messages from "@/lib/i18n/messages/class-marking";
import { Problem } from "@/lib/i18n/problem";
import { parseScore } from "../../basics/rubric";
import { type ClassRow, requireEditable } from "../../model/access";
import { type Assignment, loadAssignments } from "../../model/assignments";
import { categoryIdOf, chosenCategories, readCategories } from "../../model/categories";
import { type Fields, splitName } from "../../model/edits";
import type { categoriesSchema } from "../categories";
import { type EditForm, parseField } from "./edit-form";

type Input = z.infer<typeof categoriesSchema>;
type Weight = [id: string, weight: number | string];

function listFields({ categories }: Input): Fields {
  const parts = categories.flatMap((category) => {
    const id = categoryIdOf(category);
    return [
      [`name ${id}`, category.name],
      ...category.kinds.map((kind) => [`kind ${kind}`, id]),
      ...category.items.map((item) => [`item ${item}`, id]),
    ];
  });
  // An invalid weight stays as it was typed, so that the action refuses it.
  const weights = categories.map((each): Weight => [
    categoryIdOf(each),
    parseScore(each.weight, 100) ?? each.weight,
  ]);
  return { weights: JSON.stringify(weights), ...(Object.fromEntries(parts) as Fields) };
}

/** Lists the parts of a field that have a value, such as `["lab", id]` for `kind lab`. */
function listParts(fields: Fields, field: string): [part: string, value: string][] {
  return Object.entries(fields).flatMap(([name, value]): [string, string][] => {
    const [own, part] = splitName(name);
    return own === field && value !== "" ? [[part, value]] : [];
  });
}

function parseFields(fields: Fields): Input {
  const listPlaced = (field: string, id: string): string[] =>
    listParts(fields, field).flatMap(([subject, place]) => (place === id ? subject : []));
  const categories = parseField<Weight[]>(fields, "weights").map(([id, weight]) => ({
    id,
    name: fields[`name ${id}`] ?? "",
    weight,
    kinds: listPlaced("kind", id),
    items: listPlaced("item", id),
  }));
  return { categories };
}

/** Throws if one person's edit refers to a category that the other's has removed or lacks. */
function requireSameCategories(fields: Fields, sent: Input, merged: Input): void {
  const ids = new Set(merged.categories.map(categoryIdOf));
  const mentioned = [
    ...listParts(fields, "name").map(([id]) => id),
    ...[...listParts(fields, "kind"), ...listParts(fields, "item")].map(([, id]) => id),
  ];
  const hasUnnamed = ({ categories }: Input) => categories.some(({ name }) => name === "");
  const hasLostName = hasUnnamed(merged) && !hasUnnamed(sent);
  if (hasLostName || mentioned.some((id) => !ids.has(id))) throw new Problem("weights-not-merged");
}

export function toWeightFields(classRow: ClassRow, assignments: readonly Assignment[]): Fields {
  const chosen = chosenCategories(assignments);
  const categories = readCategories(classRow.categories).map((category) => {
    const items = [...chosen.keys()].filter((item) => chosen.get(item) === category.name);
    return { ...category, kinds: [...category.kinds], items };
  });
  return listFields({ categories });
}

export const weightsForm: EditForm<Input> = {
  async load(scope) {
    const classRow = await requireEditable(scope);
    return toWeightFields(classRow, await loadAssignments(scope, classRow.id));
  },
  read: listFields,
  write(input, fields) {
    const merged = parseFields(fields);
    requireSameCategories(fields, input, merged);
    return merged;
  },
  describe(name, stored, locale) {
    const words = messages[locale].weights;
    const [field, part] = splitName(name);
    const place = stored[`name ${stored[name]}`];
    if (field === "name") return [words.category, stored[name]];
    if (field === "kind") return [words.kinds[part] ?? part, place];
    if (field === "item") return [words.exceptions, place ?? words.followsKind];

    const weights = parseFields(stored).categories.map(({ name, weight }) => `${name} ${weight}%`);
    return [words.categories, weights.join("; ")];
  },
};
