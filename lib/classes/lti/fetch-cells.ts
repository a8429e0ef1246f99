/**
 * Finds students' cells through LTI's Result service. After Canvas has merged a student's account
 * into another, it still takes their old id, but its results have the new one.
 */
import * as z from "zod";
import type { Service } from "./client";
import { type Column, serviceUrl } from "./columns";
import type { Student } from "./students";

const resultSchema = z.object({
  userId: z.coerce.string(),
  resultScore: z.coerce.number().nullish(),
  resultMaximum: z.coerce.number().nullish(),
  comment: z.string().nullish(),
});
export type Cell = z.infer<typeof resultSchema>;

/** A cell that was never written is undefined. */
export type Cells = ReadonlyMap<Student, Cell | undefined>;

interface Wanted {
  readonly students: readonly Student[];
  /** All of the course's students. */
  readonly enrolled: readonly Student[];
  /** Whether the gradebook has a score for the student, which could replace a typed grade. */
  readonly isGraded: (student: Student) => boolean;
}

/** Up to this many students are asked for one by one, and not as a whole column. */
const fewStudents = 3;

export async function fetchCells(
  service: Service,
  column: Column,
  { students, enrolled, isGraded }: Wanted,
): Promise<Cells> {
  const cells = new Map<Student, Cell | undefined>();
  if (students.length <= fewStudents) {
    for (const student of students) cells.set(student, await fetchCell(service, column, student));
    return cells;
  }

  // Only Canvas knows `per_page`. Without it, a page there has ten results.
  const results = await fetchResults(service, column, { per_page: "100" });
  const byUserId = new Map<string | null, Cell>(results.map((cell) => [cell.userId, cell]));
  const knownIds = new Set(enrolled.map(({ ltiUserId }) => ltiUserId));
  const hasUnknownIds = results.some(({ userId }) => !knownIds.has(userId));
  for (const student of students) {
    const { scores, typed } = student.accepted;
    const hadCell = scores.has(column.url) || typed.has(column.url);
    const mayHaveOtherId = hadCell || (hasUnknownIds && isGraded(student));
    let cell = byUserId.get(student.ltiUserId);
    if (!cell && mayHaveOtherId) cell = await fetchCell(service, column, student);
    cells.set(student, cell);
  }
  return cells;
}

async function fetchCell(
  service: Service,
  column: Column,
  { ltiUserId }: Student,
): Promise<Cell | undefined> {
  const results = await fetchResults(service, column, { user_id: ltiUserId ?? "" });
  return results.length === 1 ? results[0] : results.find(({ userId }) => userId === ltiUserId);
}

async function fetchResults(
  service: Service,
  column: Column,
  query: Record<string, string>,
): Promise<Cell[]> {
  const url = serviceUrl(column, "results", query);
  const pages = await service.pages(url, "application/vnd.ims.lis.v2.resultcontainer+json");
  return z.array(resultSchema).parse(pages.flat());
}
