import type { ReactNode } from "react";
import { loadStudentScope } from "@/lib/classes/model/student-scope";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import * as messages from "@/lib/i18n/messages/class-help";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../../../_parts/classes.module.css";
import {
  type ClassPage,
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { StudentRecord } from "../../../_parts/student-record";

export const generateMetadata = createTitleMetadata((t) => t.role.student);

/** With `?view=student`, the staff get the class's page as that student sees it. */
export default async function StudentPage(props: PageProps<"id" | "member">): Promise<ReactNode> {
  const { member } = await props.params;
  const page = await openClass(props, `/students/${member}`);
  if (page.query["view"] === "student") return renderPreview(page, member);

  const record = await hideIfForbidden(getStudentRecord(page.scope, member));
  const { userId, leftAt } = record.student;
  const action = page.staff && userId && !leftAt && (
    <LinkButton size="small" href={`${page.base}/students/${member}?view=student`}>
      {messages[page.locale].preview.open}
    </LinkButton>
  );
  return <StudentRecord page={page} record={record} action={action} />;
}

async function renderPreview(page: ClassPage, memberId: string): Promise<ReactNode> {
  const words = messages[page.locale].preview;
  const { scope, me } = await hideIfForbidden(loadStudentScope(page.scope, memberId));
  const asStudent = { ...page, scope, me, viewer: scope.viewer, staff: false, editable: false };
  const action = (
    <>
      <span className={styles.note}>{words.text}</span>
      <LinkButton size="small" href={`${page.base}/students/${memberId}`}>
        {words.back}
      </LinkButton>
    </>
  );
  const record = await getStudentRecord(scope, memberId);
  return <StudentRecord page={asStudent} record={record} action={action} isPreview />;
}
