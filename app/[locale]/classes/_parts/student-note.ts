import type { Member } from "@/lib/classes/model/access";
import { type EntryStatus, type StatusColumns, statusOf } from "@/lib/classes/model/entry-status";
import * as grades from "@/lib/i18n/messages/class-grades";
import type { ClassPage } from "./open-page";

/** Says how a student's entry differs from that of a confirmed student who takes part. */
export function describeStanding({ t, locale }: ClassPage, student: StatusColumns): string[] {
  const marks: Partial<Record<EntryStatus, string>> = {
    "account-deleted": t.people.accountDeleted,
    invited: t.table.filters.invited,
    left: grades[locale].left.mark,
    unconfirmed: t.people.unconfirmed,
  };
  const mark = marks[statusOf(student)];
  return mark ? [mark] : [];
}

/** The small print beside a student's name in a list. It does not repeat a namesake's detail. */
export function describeStudent(page: ClassPage, student: Member): string {
  const name = page.nameOf(student);
  const details = [student.studentNumber, student.section].filter(
    (detail) => detail !== "" && !name.endsWith(`(${detail})`),
  );
  return [...describeStanding(page, student), ...details].join(" · ");
}
