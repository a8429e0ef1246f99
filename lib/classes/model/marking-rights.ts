/** Decides who may enter, replace and undo scores. */
import { type Membership, roleIn } from "./access";
import type { Assignment } from "./assignments";

/** Whether a member may enter scores in a column that is marked by hand. */
export function mayMark(me: Membership, column: Assignment): boolean {
  if (column.kind !== "manual" || me.class.archivedAt) return false;
  if (roleIn(me) === "instructor") return true;
  return roleIn(me) === "assistant" && column.manual.assistantsMayMark;
}

/**
 * Whether a member may replace a student's current entry in a column. An entry without `marks` is a
 * score override or an excuse from the work, and only an instructor may replace those.
 */
export function mayReplace(
  me: Membership,
  column: Assignment,
  entry: { readonly marks: string | null } | undefined,
): boolean {
  if (!mayMark(me, column)) return false;
  const isOverrideOrExcuse = entry !== undefined && entry.marks === null;
  return !isOverrideOrExcuse || roleIn(me) === "instructor";
}

/**
 * An instructor may undo any change of a grade, and an assistant only the scores that they entered.
 */
export function mayUndo(
  me: Membership,
  column: Assignment,
  entry: { readonly marks: string | null; readonly authorId: string | null },
): boolean {
  if (roleIn(me) === "instructor") return !me.class.archivedAt;
  return mayReplace(me, column, entry) && entry.authorId === me.userId;
}
