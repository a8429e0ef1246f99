/** Decides which students have an assignment. */
import { sectionKey } from "../basics/sections";

export interface Audience {
  /** Empty for the whole class. */
  readonly section: string;
  /**
   * Work with a date for each section is for the whole class. Its last assignment lists those
   * sections here, and is also for the students who have no section, or one that was added later.
   */
  readonly coversAllBut?: string | null;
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
  { section, coversAllBut, matchCase, kept }: Audience,
  student: { id?: string; section: string },
): boolean {
  const isKept = student.id === undefined ? undefined : kept?.get(student.id);
  if (isKept !== undefined) return isKept;
  if (section === "" || section === student.section) return true;

  const key = sectionKey(student.section);
  if (!matchCase && sectionKey(section) === key) return true;
  return coversAllBut ? !coversAllBut.split("\n").map(sectionKey).includes(key) : false;
}

/** The value of `coversAllBut` for these assignments of one piece of work. */
export function joinSections(assignments: readonly Pick<Audience, "section">[]): string {
  return assignments.map(({ section }) => section).join("\n");
}
