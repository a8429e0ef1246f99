/** Compares an LMS course's columns with the wanted ones, through LTI's Line Item service. */
import * as z from "zod";
import type { Database } from "@/lib/db";
import { localeAmong, locales, type Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import type { ClassSite } from "../model/access";
import { ColumnNames } from "../reports/column-names";
import { cleanText, scopes } from "./claims";
import { openService, type Service } from "./client";
import {
  type Column,
  columnFor,
  type Course,
  forgetColumn,
  isGranted,
  isSameColumn,
  loadColumns,
  saveColumn,
  type WantedColumn,
  weightedTotalId,
} from "./columns";
import { webUrl } from "./platforms";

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

/** How the caller, who knows the columns' cells, takes part. */
interface Hooks {
  /** Runs one change, and decides whether its failure stops the others. */
  attempt(subject: string, change: () => Promise<void>): Promise<unknown>;
  /** Sends the request for a new maximum. Returns false if that has to wait for a later round. */
  changeMaximum(column: Column, request: () => Promise<unknown>): Promise<boolean>;
  /** A teacher has changed the maximum. If it returns false, a later round calls it again. */
  noticeMaximum(column: Column): Promise<boolean>;
}

/** Makes the stored columns match the LMS's list, and returns that list. */
async function refreshColumns(
  db: Database,
  service: Service,
  courseId: string,
  listUrl: string,
  hooks: Hooks,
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
  for (const item of listed) {
    const { id: url, resourceId, scoreMaximum: maximum } = item;
    const known = stored.find((column) => isSameColumn(column.url, url));
    const label = cleanText(item.label) || null;
    const linked = Boolean(item.resourceLinkId) || Boolean(known?.linked);
    if (!known) {
      if (resourceId) await saveColumn(db, { courseId, url, resourceId, linked, label, maximum });
      continue;
    }
    if (known.linked === linked && known.label === label && known.maximum === maximum) continue;
    const current = { ...known, linked, label, maximum };
    const hasNewMaximum = known.maximum !== null && known.maximum !== maximum;
    if (!hasNewMaximum || (await hooks.noticeMaximum(current))) await saveColumn(db, current);
  }
  return listed;
}

/** Creates missing columns and updates maximums, as far as the LMS allows. */
export async function reconcileColumns(
  site: ClassSite,
  course: Course,
  wanted: readonly WantedColumn[],
  hooks: Hooks,
): Promise<void> {
  const { db } = site;
  const { id: courseId, lineItemsUrl } = course;
  const scope = [scopes.columns, scopes.readColumns].find((each) => isGranted(course, each));
  if (!lineItemsUrl || !scope) return;
  const service = openService(site, course.platform, scope);
  const listed = await refreshColumns(db, service, courseId, lineItemsUrl, hooks);
  const isReadOnly = scope === scopes.readColumns;
  if (isReadOnly) return;
  const columns = await loadColumns(db, courseId);
  const itemOf = ({ url }: Column) => listed.find(({ id }) => isSameColumn(id, url));
  const locale = await courseLocale(site, course);
  const { timeZone } = await db.class.findUniqueOrThrow({ where: { id: course.classId } });
  const nameFor = createColumnNamer(listed, locale, timeZone);

  async function createColumn(listUrl: string, wantedColumn: WantedColumn): Promise<void> {
    const { resourceId, points } = wantedColumn;
    const label = nameFor(wantedColumn);
    const body = { resourceId, label, scoreMaximum: points };
    const response = await service.send("POST", listUrl, lineItemType, body);
    const { id: url } = lineItemSchema.parse(JSON.parse(response));
    await saveColumn(db, { courseId, url, resourceId, points, label, maximum: points });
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
    const request = () =>
      service.send("PUT", column.url, lineItemType, { ...item, scoreMaximum: points });
    if (item.scoreMaximum !== points && !(await hooks.changeMaximum(column, request))) return;
    await saveColumn(db, { courseId, url: column.url, resourceId, points, maximum: points });
  }

  for (const wantedColumn of wanted) {
    const subject = wantedColumn.label[locale];
    const column = columnFor(columns, wantedColumn.resourceId);
    if (column) await hooks.attempt(subject, () => updateMaximum(column, wantedColumn));
    else await hooks.attempt(subject, () => createColumn(lineItemsUrl, wantedColumn));
  }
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

/** The language of the class's first instructor, if the site has it. */
async function courseLocale(site: ClassSite, { classId }: Course): Promise<Locale> {
  const instructor = await site.db.classMember.findFirst({
    where: { classId, role: "instructor", userId: { not: null } },
    orderBy: { joinedAt: "asc" },
    select: { user: { select: { locale: true } } },
  });
  return localeAmong(site.languages ?? locales, instructor?.user?.locale === "zh" ? "zh" : "en");
}
