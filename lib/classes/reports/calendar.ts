/** Exports a student's agenda as an iCalendar file. */
import ical from "ical-generator";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { linkTo } from "../model/assignments";
import { isExam } from "../model/kinds";
import type { Agenda } from "./agenda";

/**
 * A student's due dates and exams, extensions included. Importing a newer file updates the same
 * events.
 */
export function calendarOf({ work, marked }: Agenda, origin: string, locale: Locale): string {
  const calendar = ical({
    name: messages[locale].agenda.title,
    prodId: "//Reconcile//Classes//EN",
  });
  for (const { assignment, result, class: classRow } of [...work, ...marked]) {
    if (result.dueAt === null) continue;

    const opensAt = result.makeUpOpensAt ?? assignment.opensAt;
    const end = new Date(result.dueAt);
    const title = `${assignment.title[locale]} (${classRow.name})`;
    // An exam lasts from its opening to its end. Other work is an event at its due time.
    const hasDuration = isExam(assignment) && opensAt !== null;
    const event = hasDuration
      ? { start: new Date(opensAt), end, summary: messages[locale].agenda.exam(title) }
      : { start: end, summary: title };
    // Only the staff can open a hand-marked column.
    const path = assignment.kind === "manual" ? `/classes/${classRow.id}` : linkTo(assignment);
    calendar.createEvent({
      id: `${assignment.id}@reconcile`,
      // Calendars take an event's newer version only if this number has grown, so it counts
      // minutes.
      sequence: Math.floor(Date.now() / 60_000),
      ...event,
      url: `${origin}/${locale}${path}`,
    });
  }
  return calendar.toString();
}
