/** Decides which students have an assignment. */
import { sectionKey } from "../basics/sections";

export interface Audience {
  /** Empty for the whole class. */
  readonly section: string;
  /**
   * Release 0.2.0 could assign one item to both section "A" and section "a". For such a pair, the
   * exact spelling decides, so that no student has the item twice.
   */
  readonly matchCase?: boolean;
  /**
   * The students who have changed sections, by member id. The value is true if they kept this
   * assignment, and false if they kept another assignment of the same item.
   */
  readonly kept?: ReadonlyMap<string, boolean>;
}

/** Whether a student has an assignment. Without the student's `id`, only their section decides. */
export function appliesTo(
  { section, matchCase, kept }: Audience,
  student: { id?: string; section: string },
): boolean {
  const isKept = student.id === undefined ? undefined : kept?.get(student.id);
  if (isKept !== undefined) return isKept;
  if (section === "" || section === student.section) return true;
  return !matchCase && sectionKey(section) === sectionKey(student.section);
}
