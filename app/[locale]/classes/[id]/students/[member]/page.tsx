import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import styles from "../../../_parts/classes.module.css";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { SourceWarnings } from "../../../_parts/source-warnings";
import { StudentRecord } from "../../../_parts/student-record";

export const generateMetadata = createTitleMetadata((t) => t.role.student);

export default async function StudentPage(props: PageProps<"id" | "member">) {
  const { member } = await props.params;
  const page = await openClass(props, `/students/${member}`);
  const record = await hideIfForbidden(getStudentRecord(page.scope, member));
  const warnings = page.staff ? await listSourceWarnings(page.scope, { memberId: member }) : [];
  const notice = (
    <SourceWarnings locale={page.locale} warnings={warnings} className={styles.block} />
  );
  return <StudentRecord page={page} record={record} notice={notice} />;
}
