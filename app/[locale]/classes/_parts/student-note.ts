import type { Member } from "@/lib/classes/model/access";
import * as grades from "@/lib/i18n/messages/class-grades";
import type { ClassPage } from "./open-page";

/** Says how a student's entry differs from that of a confirmed student who takes part. */
export function describeStanding({ t, locale }: ClassPage, student: Member): string[] {
  if (!student.userId)
    return [student.accountDeletedAt ? t.people.accountDeleted : t.table.filters.invited];
  return [
    ...(student.leftAt ? [grades[locale].left.mark] : []),
    ...(student.isUnconfirmed ? [t.people.unconfirmed] : []),
  ];
}

/** The small print beside a student's name in a list. It does not repeat a namesake's detail. */
export function describeStudent(page: ClassPage, student: Member): string {
  const name = page.nameOf(student);
  const details = [student.studentNumber, student.section].filter(
    (detail) => detail !== "" && !name.endsWith(`(${detail})`),
  );
  return [...describeStanding(page, student), ...details].join(" · ");
}
