import type { Viewer } from "@/lib/auth/viewer";
import type { ClassSite } from "@/lib/classes/model/access";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { OwnWork } from "@/lib/classes/reports/agenda";
import { type LabThread, loadLabNotes, loadLabThreads } from "@/lib/classes/reports/lab-help";
import { commentPath } from "@/lib/classes/reports/threads";
import type { LabHelp, ShownThread } from "@/lib/contract/class-help";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-help";
import { blockerTitle, clockOf } from "./messages";

/** @param work the viewer's open assignments of the lab, by due date. There is at least one */
export async function describeLabHelp(
  site: ClassSite,
  viewer: Viewer,
  work: OwnWork,
  lab: string,
  locale: Locale,
): Promise<LabHelp> {
  const { id: classId, name: className } = (work.find(({ result }) => !result.settled) ?? work[0]!)
    .class;
  const threads = await loadLabThreads(site, viewer, work, lab);
  return {
    classId,
    className,
    notes: await loadLabNotes(site, viewer, work),
    threads: threads.map((thread) => describeThread(thread, site.catalog.labs.get(lab), locale)),
  };
}

function describeThread(
  thread: LabThread,
  lab: CatalogLab | undefined,
  locale: Locale,
): ShownThread {
  const { comments, last, waiting } = thread;
  const { request, file, line } = last;
  const classId = thread.class.id;
  const time = clockOf(locale, thread.class.timeZone);
  const topic = request?.test
    ? blockerTitle(locale, lab, request.test)
    : messages[locale].thread.general;
  const openState = waiting.length > 0 ? "waiting" : "answered";
  return {
    classId,
    title: request ? topic : `${file}:${line}`,
    href: request ? undefined : `/${locale}/classes/${classId}${commentPath(last)}#${last.id}`,
    state: last.closedAt ? "closed" : openState,
    messages: comments.map(({ id, author, createdAt, text, isByStudent, readAt }) => ({
      id,
      text,
      author: author.name,
      time: time(createdAt),
      isOwn: isByStudent,
      isUnread: !isByStudent && !readAt,
    })),
  };
}
