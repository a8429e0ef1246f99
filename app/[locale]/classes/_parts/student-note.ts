import type { Member } from "@/lib/classes/model/access";
import * as grades from "@/lib/i18n/messages/class-grades";
import type { ClassPage } from "./open-page";

type Student = Pick<Member, "id" | "name" | "studentNumber" | "section" | "leftAt">;

/** The small print beside a student's name in a list. It does not repeat a namesake's detail. */
export function describeStudent({ locale, nameOf }: ClassPage, student: Student): string {
  const name = nameOf(student);
  const details = [student.studentNumber, student.section].filter(
    (detail) => !name.endsWith(`(${detail})`),
  );
  return [student.leftAt && grades[locale].left.mark, ...details].filter(Boolean).join(" · ");
}
