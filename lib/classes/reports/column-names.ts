/** Gives columns different names, because people, spreadsheets and an LMS identify them by name. */
import { sort } from "d3-array";
import { toLocalTime } from "../basics/time";
import type { Assignment } from "../model/assignments";

/** The names in use. Case, spacing and full-width forms do not make a name different. */
export class ColumnNames {
  readonly #taken = new Set<string>();
  readonly #timeZone: string;

  constructor(timeZone: string, taken: readonly string[] = []) {
    this.#timeZone = timeZone;
    for (const name of taken) this.#take(name);
  }

  /**
   * Returns the name, followed by the due date or a number if it is in use. The number is not in
   * parentheses, where Canvas expects an assignment's ID.
   */
  claim(name: string, dueAt: number | null = null): string {
    if (this.#take(name)) return name;
    const dated =
      dueAt === null ? name : `${name} [${toLocalTime(dueAt, this.#timeZone).slice(0, 10)}]`;
    let candidate = dated;
    for (let number = 2; !this.#take(candidate); number++) candidate = `${dated} #${number}`;
    return candidate;
  }

  /** Marks a name as in use, and returns whether it was free. */
  #take(name: string): boolean {
    const key = name.normalize("NFKC").replace(/\s+/g, " ").trim().toLowerCase();
    const isFree = !this.#taken.has(key);
    this.#taken.add(key);
    return isFree;
  }
}

export type Heading =
  string | { readonly text: string; readonly assignment: Pick<Assignment, "id" | "dueAt"> };

/**
 * Makes an export's headings unique. Fixed headings, such as the student's name, keep their text.
 * Among assignments with the same name, the oldest keeps it and the others get a suffix. An LMS
 * matches imported columns by name, so a new assignment never overwrites an older one's column.
 */
export function distinctHeadings(headings: readonly Heading[], timeZone: string): string[] {
  const names = new ColumnNames(timeZone);
  const columns = headings.map((each) =>
    typeof each === "string" ? { text: each, assignment: { id: "", dueAt: null } } : { ...each },
  );
  // Ids sort by age. The fixed headings have an empty id, so they get their names first.
  const oldestFirst = sort(columns, ({ assignment }) => assignment.id);
  const claimed = new Map(
    oldestFirst.map((each) => [each, names.claim(each.text, each.assignment.dueAt)]),
  );
  return columns.map((each) => claimed.get(each) ?? each.text);
}
