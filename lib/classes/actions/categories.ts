/** Stores a class's weighted categories. */
import * as z from "zod";
import { maxNameLength, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { parseScore } from "../basics/rubric";
import { requireEditable, type Scope } from "../model/access";
import { type Category, categoryIdOf, maxCategories, totalWeight } from "../model/categories";
import { maxItemLength } from "../model/item";

export const categoriesSchema = z.object({
  categories: z
    .array(
      z.object({
        id: z.string().min(1).max(200).optional(),
        name: z.string().overwrite(visibleText),
        weight: z.union([z.number(), z.string()]),
        kinds: z.array(z.string().max(40)).max(20).default([]),
        /** Assigned items that are in this category, whatever their kind. */
        items: z.array(z.string().max(maxItemLength)).max(1000).default([]),
      }),
    )
    .max(maxCategories),
});

const hasRepeats = (values: readonly string[]): boolean => new Set(values).size < values.length;

/** Replaces all of a class's categories. Without any, the class is graded by points again. */
export async function setCategories(
  scope: Scope,
  { categories }: z.infer<typeof categoriesSchema>,
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  const stored = categories.map(({ id, name, weight: typed, kinds }): Category => {
    const weight = parseScore(typed, 100);
    if (weight === undefined) throw new Problem("weights-invalid");
    return { ...(id && id !== name && { id }), name, weight, kinds };
  });
  const weights = stored.map(({ weight }) => weight);
  if (weights.length > 0 && totalWeight(weights) !== 100) throw new Problem("weights-invalid");

  const names = stored.map(({ name }) => name);
  const hasInvalidName = names.some((name) => name === "" || name.length > maxNameLength);
  const sharesName = hasRepeats(names) || hasRepeats(stored.map(categoryIdOf));
  const sharesKind = hasRepeats(categories.flatMap(({ kinds }) => kinds));
  const sharesItem = hasRepeats(categories.flatMap(({ items }) => items));
  if (hasInvalidName || sharesName || sharesKind || sharesItem)
    throw new Problem("categories-invalid");

  await scope.db.$transaction(async (tx) => {
    await tx.class.update({ where: { id: classId }, data: { categories: JSON.stringify(stored) } });
    await tx.assignment.updateMany({ where: { classId }, data: { category: null } });
    for (const { name, items } of categories) {
      await tx.assignment.updateMany({
        where: { classId, item: { in: items } },
        data: { category: name },
      });
    }
  });
}
