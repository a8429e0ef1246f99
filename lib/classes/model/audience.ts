/** Decides which students have an assignment. */
import { sectionKey } from "../basics/sections";

export interface Audience {
  /** Empty for the whole class. */
  readonly section: string;
  /**
   * Set if the same work is assigned to two spellings of a section, such as "A" and "a", which data
   * from release 0.2.0 can contain. The student's section must then match exactly, so that no
   * student has the work twice.
   */
  readonly matchCase?: boolean;
  /**
   * A student who changes sections can keep an assignment of their former section. This map has
   * such students, by member id. The value is true if they kept this assignment, and false if they
   * kept another section's assignment of the same work.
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
