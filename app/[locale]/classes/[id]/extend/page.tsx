import { listMembers } from "@/lib/classes/actions/members";
import { requireEditable } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import { isExam } from "@/lib/classes/model/kinds";
import * as grades from "@/lib/i18n/messages/class-grades";
import styles from "../../_parts/classes.module.css";
import { ActionForm } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { describeStudent } from "../../_parts/student-note";
import { Checklist, ExtensionFields } from "./fields.client";

export const generateMetadata = createTitleMetadata((_t, locale) => grades[locale].extend.title);

const joined = (...parts: string[]): string => parts.filter(Boolean).join(" · ");

export default async function ExtendPage(props: PageProps<"id">) {
  const page = await openClass(props, "/extend");
  const { t, locale, scope } = page;
  const { extend } = grades[locale];
  const { timeZone } = await hideIfForbidden(requireEditable(scope));

  const all = await listAssignments(scope);
  const assignments = all
    .filter((each) => each.dueAt !== null && !isExam(each))
    .map(({ id, title, dueAt, section }) => ({
      id,
      label: title[locale],
      note: joined(page.time(dueAt), section),
    }));

  const students = (await listMembers(scope))
    .filter(({ role, leftAt }) => role === "student" && !leftAt)
    .map((student) => ({
      id: student.id,
      label: page.nameOf(student),
      note: describeStudent(page, student),
    }));

  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{extend.title}</h2>
      {all.some(isExam) && <p className={styles.note}>{extend.noExams}</p>}
      {assignments.length === 0 || students.length === 0 ? (
        <p>{extend.none}</p>
      ) : (
        <ActionForm {...page.action("extend-many")} submit={extend.submit} doneText={t.saved}>
          <p className={styles.lead}>{extend.text}</p>
          <div className={styles.sides}>
            <Checklist
              locale={locale}
              name="memberIds"
              label={t.people.students}
              items={students}
            />
            <Checklist
              locale={locale}
              name="assignmentIds"
              label={t.nav.assignments}
              items={assignments}
            />
          </div>
          <ExtensionFields words={extend} dueLabel={`${t.work.due} (${timeZone})`} />
        </ActionForm>
      )}
    </ClassFrame>
  );
}
