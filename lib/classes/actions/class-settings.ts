/** Edits and deletes a class. */
import { checkName } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { newClassCode } from "../basics/codes";
import type { ClassInput } from "../members/classes";
import { requireEditable, requireInstructor, type Scope } from "../model/access";

export async function updateClass(scope: Scope, input: ClassInput): Promise<void> {
  const { id } = await requireEditable(scope);
  await scope.db.class.update({ where: { id }, data: { ...input, name: checkName(input.name) } });
}

export async function replaceCode(scope: Scope): Promise<void> {
  const { id } = await requireEditable(scope);
  await scope.db.class.update({ where: { id }, data: { code: newClassCode() } });
}

/**
 * Deletes a class, which must be archived. Its students keep their accounts, submissions and
 * passes.
 */
export async function deleteClass(scope: Scope): Promise<void> {
  const { id, archivedAt } = await requireInstructor(scope);
  if (!archivedAt) throw new Problem("class-active");
  await scope.db.class.delete({ where: { id } });
}
