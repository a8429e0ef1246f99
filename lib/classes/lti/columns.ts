/**
 * The columns (in LTI, line items) that an LMS course's gradebook should have, and those that it has.
 *
 * An item is a piece of work, such as a lab, that can be assigned to each section separately. A
 * column is `linked` if the LMS created it for a link to this site that an instructor added.
 */
import { group, least } from "d3-array";
import type { Text } from "@/lib/contract/text";
import type { Database } from "@/lib/db";
import * as marking from "@/lib/i18n/messages/class-marking";
import type { Assignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import type { Category } from "../model/categories";
import { groupIntoColumns } from "../model/shared-columns";
import { scopes } from "./claims";
import type { Platform } from "./platforms";

type CourseRow = Awaited<ReturnType<Database["ltiCourse"]["findFirstOrThrow"]>>;
export type Course = CourseRow & { readonly platform: Platform };
export type Column = Awaited<ReturnType<Database["ltiColumn"]["findFirstOrThrow"]>>;

/**
 * Whether the LMS allows a service. If no launch has listed its scopes, this assumes that it does.
 */
export const isGranted = (course: CourseRow, scope: string): boolean =>
  course.scopes?.split(" ").includes(scope) ?? true;

export const canCreateColumns = (course: CourseRow): boolean =>
  course.lineItemsUrl !== null && isGranted(course, scopes.columns);

export const labelOf = ({ label, resourceId }: Column): string => label ?? resourceId;

/** The item that a column grades, whichever section it is for. */
export const workOfColumn = ({ resourceId }: { readonly resourceId: string }): string =>
  resourceId.split(" ")[0]!;

export interface WantedColumn {
  readonly resourceId: string;
  readonly label: Text;
  readonly points: number;
  readonly dueAt?: number | null;
  readonly assignmentIds: readonly string[];
}

/** The columns for the graded work that these students have. */
export function wantedColumns(
  assignments: readonly Assignment[],
  students: readonly { id: string; section: string }[],
): WantedColumn[] {
  const isInCourse = (assignment: Assignment) =>
    assignment.section === "" || students.some((student) => appliesTo(assignment, student));
  const graded = assignments.filter(({ points }) => points > 0).filter(isInCourse);
  const byItem = group(graded, ({ item }) => item);
  return [...byItem.values()].flatMap(columnsOfItem);
}

/** Ids sort by creation. The list must not be empty. */
const oldestOf = (assignments: readonly Assignment[]): Assignment =>
  least(assignments, ({ id }) => id)!;

/** One column for each number of points that an item has in its sections. */
function columnsOfItem(assignments: readonly Assignment[]): WantedColumn[] {
  return groupIntoColumns(assignments).map((sharing) => {
    const first = oldestOf(sharing);
    // The column of the oldest assignment has the item's plain name. Any other one names a section.
    const suffix = first === oldestOf(assignments) ? "" : ` [${first.section}]`;
    return {
      resourceId: first.item + suffix,
      label: { en: first.columnTitle.en + suffix, zh: first.columnTitle.zh + suffix },
      points: first.points,
      dueAt: first.dueAt,
      assignmentIds: sharing.map(({ id }) => id),
    };
  });
}

export const weightedTotalId = "weighted-total";

/**
 * LTI cannot set an LMS's weights, so a class with categories sends its weighted total in
 * place of the assignments' scores.
 */
export function weightedColumns(categories: readonly Category[]): WantedColumn[] {
  if (categories.length === 0) return [];
  const label = { en: marking.en.weights.total, zh: marking.zh.weights.total };
  return [{ resourceId: weightedTotalId, label, points: 100, assignmentIds: [] }];
}

/** Canvas answers under several host names, so only the rest of the URL identifies a column. */
export function isSameColumn(a: string, b: string): boolean {
  const first = new URL(a);
  const second = new URL(b);
  return first.pathname === second.pathname && first.search === second.search;
}

/**
 * The column that gets an item's scores. The LMS creates a column for each graded link, and this
 * site creates one for work without a link. A link's column is preferred, and then the oldest.
 */
export function columnFor(columns: readonly Column[], resourceId: string): Column | undefined {
  const candidates = columns.filter((column) => column.resourceId === resourceId);
  return candidates.find(({ linked }) => linked) ?? candidates[0];
}

export function loadColumns(db: Database, courseId: string): Promise<Column[]> {
  return db.ltiColumn.findMany({
    where: { courseId },
    orderBy: [{ createdAt: "asc" }, { url: "asc" }],
  });
}

/**
 * Records which item a link's column is for. When someone follows the link, the LMS sends us the
 * column's URL. If the LMS lists the column without a resource id, this is the only way to match
 * it.
 */
export async function recordLinkedColumn(
  db: Database,
  courseId: string,
  url: string,
  resourceId: string,
): Promise<void> {
  const known = (await loadColumns(db, courseId)).find((each) => isSameColumn(each.url, url));
  if (known?.linked && known.resourceId === resourceId) return;
  await saveColumn(db, { courseId, url: known?.url ?? url, resourceId, linked: true });
}

export function saveColumn(
  db: Database,
  column: Pick<Column, "courseId" | "url" | "resourceId"> & Partial<Column>,
): Promise<Column> {
  const courseId_url = { courseId: column.courseId, url: column.url };
  return db.ltiColumn.upsert({ where: { courseId_url }, create: column, update: column });
}

export async function forgetColumn(db: Database, { courseId, url }: Column): Promise<void> {
  await db.ltiColumn.deleteMany({ where: { courseId, url } });
}

/** The URL of one of a column's services. Moodle's URLs have a query, which stays at the end. */
export function serviceUrl(
  column: Column,
  service: "scores" | "results",
  query: Readonly<Record<string, string>> = {},
): string {
  const url = new URL(column.url);
  url.pathname = `${url.pathname.replace(/\/$/, "")}/${service}`;
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  return url.href;
}
