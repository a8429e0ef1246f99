/** Exports a student's agenda as an iCalendar file. */
import ical from "ical-generator";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { isExam } from "../model/kinds";
import type { Agenda } from "./agenda";

/** A student's due dates and exams, extensions included. Importing a newer file updates the same events. */
export function calendarOf({ work }: Agenda, origin: string, locale: Locale): string {
  const calendar = ical({
    name: messages[locale].agenda.title,
    prodId: "//Reconcile//Classes//EN",
  });
  for (const { assignment, result, class: classRow } of work) {
    if (result.dueAt === null) continue;

    const opensAt = result.makeUpOpensAt ?? assignment.opensAt;
    const end = new Date(result.dueAt);
    const title = `${assignment.title[locale]} (${classRow.name})`;
    calendar.createEvent({
      id: `${assignment.id}@reconcile`,
      sequence: Math.floor(Date.now() / 60_000),
      ...(isExam(assignment) && opensAt !== null
        ? { start: new Date(opensAt), end, summary: messages[locale].agenda.exam(title) }
        : { start: end, summary: title }),
      url: `${origin}/${locale}${assignment.path}`,
    });
  }
  return calendar.toString();
}
