/**
 * The form of a class's weighted categories. The weights must add up, so they are one field. Each
 * kind of work and each item has a field with the name of its category.
 */
import type * as z from "zod";
import * as messages from "@/lib/i18n/messages/class-marking";
import { parseScore } from "../../basics/rubric";
import { type ClassRow, requireEditable } from "../../model/access";
import { type Assignment, loadAssignments } from "../../model/assignments";
import { chosenCategories, readCategories } from "../../model/categories";
import type { Fields } from "../../model/edits";
import type { categoriesSchema } from "../categories";
import { type EditForm, parseField } from "./edit-form";

type Input = z.infer<typeof categoriesSchema>;

const weightsName = "categories weights";
const prefixes = { kinds: "categories kind ", items: "categories item " };

function listFields({ categories }: Input): Fields {
  const placements = categories.flatMap(({ name, kinds, items }) => [
    ...kinds.map((kind) => [prefixes.kinds + kind, name]),
    ...items.map((item) => [prefixes.items + item, name]),
  ]);
  // An invalid weight stays as it was typed, so that the action refuses it.
  const weights = categories.map(({ weight }) => parseScore(weight, 100) ?? weight);
  return {
    categories: JSON.stringify(categories.map(({ name }) => name)),
    [weightsName]: JSON.stringify(weights),
    ...(Object.fromEntries(placements) as Fields),
  };
}

function parseFields(fields: Fields): Input {
  const names = parseField<string[]>(fields, "categories");
  const weights = parseField<(number | string)[]>(fields, weightsName);
  const listPlaced = (prefix: string, category: string) =>
    Object.keys(fields)
      .filter((name) => name.startsWith(prefix) && fields[name] === category)
      .map((name) => name.slice(prefix.length));
  return {
    categories: names.map((name, index) => ({
      name,
      weight: weights[index]!,
      kinds: listPlaced(prefixes.kinds, name),
      items: listPlaced(prefixes.items, name),
    })),
  };
}

export function toWeightFields(classRow: ClassRow, assignments: readonly Assignment[]): Fields {
  const chosen = chosenCategories(assignments);
  const categories = readCategories(classRow.categories).map(({ name, weight, kinds }) => {
    const items = [...chosen.keys()].filter((item) => chosen.get(item) === name);
    return { name, weight, kinds: [...kinds], items };
  });
  return listFields({ categories });
}

export const weightsForm: EditForm<Input> = {
  async load(scope) {
    const classRow = await requireEditable(scope);
    return toWeightFields(classRow, await loadAssignments(scope, classRow.id));
  },
  read: listFields,
  write: (_input, fields) => parseFields(fields),
  describe(name, stored, locale) {
    const words = messages[locale].weights;
    if (name.startsWith(prefixes.kinds)) {
      const kind = name.slice(prefixes.kinds.length);
      return [words.kinds[kind] ?? kind, stored[name] ?? words.none];
    }
    if (name.startsWith(prefixes.items))
      return [words.exceptions, stored[name] ?? words.followsKind];

    const weights = parseFields(stored).categories.map(({ name, weight, kinds }) => {
      const labels = kinds.map((kind) => words.kinds[kind] ?? kind).join(", ");
      return labels === "" ? `${name} ${weight}%` : `${name} ${weight}% (${labels})`;
    });
    return [words.categories, weights.join("; ")];
  },
};
