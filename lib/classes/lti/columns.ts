/**
 * Keeps one gradebook column (in LTI, a line item) in an LMS course for each graded assignment.
 *
 * An item is a piece of work, such as a lab, that can be assigned to each section separately. A
 * column is `linked` if the LMS created it for a link to this site that an instructor added.
 */
import { group, least } from "d3-array";
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import type { Database } from "@/lib/db";
import { localeAmong, locales, type Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import type { ClassSite } from "../model/access";
import type { Assignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import type { Category } from "../model/categories";
import { groupIntoColumns } from "../model/shared-columns";
import { ColumnNames } from "../reports/column-names";
import { scopes } from "./claims";
import { openService, type Service } from "./client";
import { type Platform, webUrl } from "./platforms";

type CourseRow = Awaited<ReturnType<Database["ltiCourse"]["findFirstOrThrow"]>>;
export type Course = CourseRow & { readonly platform: Platform };
export type Column = Awaited<ReturnType<Database["ltiColumn"]["findFirstOrThrow"]>>;

/**
 * Whether the LMS allows a service. If no launch has listed its scopes, this assumes that it does.
 */
export const isGranted = (course: CourseRow, scope: string): boolean =>
  course.scopes?.split(" ").includes(scope) ?? true;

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
 * LTI cannot set an LMS's weights, so a class with categories sends its weighted total as one more
 * column.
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

function saveColumn(
  db: Database,
  column: Pick<Column, "courseId" | "url" | "resourceId"> & Partial<Column>,
): Promise<Column> {
  const courseId_url = { courseId: column.courseId, url: column.url };
  return db.ltiColumn.upsert({ where: { courseId_url }, create: column, update: column });
}

export async function forgetColumn(db: Database, { courseId, url }: Column): Promise<void> {
  await db.ltiColumn.deleteMany({ where: { courseId, url } });
}

const lineItemType = "application/vnd.ims.lis.v2.lineitem+json";

/** Loose, because an update must send back the fields that it does not change. */
const lineItemSchema = z.looseObject({
  id: webUrl,
  label: z.coerce.string().nullish(),
  scoreMaximum: z.coerce.number().catch(0),
  resourceId: z.string().nullish(),
  resourceLinkId: z.coerce.string().nullish(),
});
type LineItem = z.infer<typeof lineItemSchema>;

/** Makes the stored columns match the LMS's list, and returns that list. */
async function refreshColumns(
  db: Database,
  service: Service,
  courseId: string,
  listUrl: string,
): Promise<LineItem[]> {
  // The stored columns are read before the LMS's list. In the other order, a column that a launch
  // records in between would be missing from the list, and would be forgotten below.
  const stored = await loadColumns(db, courseId);
  const pages = await service.pages(listUrl, "application/vnd.ims.lis.v2.lineitemcontainer+json");
  const listed = z.array(lineItemSchema).parse(pages.flat());
  for (const column of stored) {
    const isListed = listed.some(({ id }) => isSameColumn(id, column.url));
    if (!isListed) await forgetColumn(db, column);
  }
  for (const { id: url, resourceId, resourceLinkId } of listed) {
    const known = stored.find((column) => isSameColumn(column.url, url));
    const linked = Boolean(resourceLinkId);
    if (known) {
      const hasGainedLink = linked && !known.linked;
      if (hasGainedLink) await saveColumn(db, { ...known, linked });
    } else if (resourceId) {
      await saveColumn(db, { courseId, url, resourceId, linked });
    }
  }
  return listed;
}

/**
 * Creates missing columns and updates maximums, as far as the LMS allows.
 * @param attempt runs one change, and decides whether its failure stops the others
 * @param onNewMaximum called with the URL of a column whose maximum has just changed
 * @returns the URLs of the columns that Reconcile created and may delete
 */
export async function reconcileColumns(
  site: ClassSite,
  course: Course,
  wanted: readonly WantedColumn[],
  attempt: (subject: string, change: () => Promise<void>) => Promise<unknown>,
  onNewMaximum: (url: string) => Promise<void>,
): Promise<string[]> {
  const { db } = site;
  const { id: courseId, lineItemsUrl } = course;
  const scope = [scopes.columns, scopes.readColumns].find((each) => isGranted(course, each));
  if (!lineItemsUrl || !scope) return [];
  const service = openService(site, course.platform, scope);
  const listed = await refreshColumns(db, service, courseId, lineItemsUrl);
  const isReadOnly = scope === scopes.readColumns;
  if (isReadOnly) return [];
  const columns = await loadColumns(db, courseId);
  const itemOf = ({ url }: Column) => listed.find(({ id }) => isSameColumn(id, url));
  const locale = await courseLocale(site, course);
  const { timeZone } = await db.class.findUniqueOrThrow({ where: { id: course.classId } });
  const nameFor = createColumnNamer(listed, locale, timeZone);

  async function createColumn(listUrl: string, wantedColumn: WantedColumn): Promise<void> {
    const { resourceId, points } = wantedColumn;
    const body = { resourceId, label: nameFor(wantedColumn), scoreMaximum: points };
    const response = await service.send("POST", listUrl, lineItemType, body);
    const { id: url } = lineItemSchema.parse(JSON.parse(response));
    await saveColumn(db, { courseId, url, resourceId, points });
  }

  async function updateMaximum(
    column: Column,
    { resourceId, points }: WantedColumn,
  ): Promise<void> {
    // The maximum is sent only when the points change here, so an instructor can reweigh it in the
    // LMS.
    if (column.points === points) return;
    const item = itemOf(column);
    if (!item) return;
    if (item.scoreMaximum !== points) {
      await service.send("PUT", column.url, lineItemType, { ...item, scoreMaximum: points });
      await onNewMaximum(column.url);
    }
    await saveColumn(db, { courseId, url: column.url, resourceId, points });
  }

  for (const wantedColumn of wanted) {
    const subject = wantedColumn.label[locale];
    const column = columnFor(columns, wantedColumn.resourceId);
    if (column) await attempt(subject, () => updateMaximum(column, wantedColumn));
    else await attempt(subject, () => createColumn(lineItemsUrl, wantedColumn));
  }
  const wasCreatedHere = (column: Column) =>
    !column.linked && itemOf(column)?.resourceId === column.resourceId;
  return columns.filter(wasCreatedHere).map(({ url }) => url);
}

/** Returns a function that gives each new column a name that no other column in the LMS has. */
function createColumnNamer(
  listed: readonly LineItem[],
  locale: Locale,
  timeZone: string,
): (column: WantedColumn) => string {
  const labels = listed.map(({ label }) => label ?? "");
  // The name of the weighted total is reserved, because the class may get weights later.
  const names = new ColumnNames(timeZone, [marking[locale].weights.total, ...labels]);
  return ({ resourceId, label, dueAt }) => {
    const name = label[locale];
    const getsReservedName = resourceId === weightedTotalId && !labels.includes(name);
    return getsReservedName ? name : names.claim(name, dueAt);
  };
}

export async function deleteColumn(site: ClassSite, course: Course, column: Column): Promise<void> {
  await openService(site, course.platform, scopes.columns).delete(column.url);
  await forgetColumn(site.db, column);
}

/** The language of the class's first instructor, if the site has it. */
export async function courseLocale(site: ClassSite, { classId }: Course): Promise<Locale> {
  const instructor = await site.db.classMember.findFirst({
    where: { classId, role: "instructor", userId: { not: null } },
    orderBy: { joinedAt: "asc" },
    select: { user: { select: { locale: true } } },
  });
  return localeAmong(site.languages ?? locales, instructor?.user?.locale === "zh" ? "zh" : "en");
}
