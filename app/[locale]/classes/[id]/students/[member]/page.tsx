import { getStudentRecord } from "@/lib/classes/reports/student-record";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { StudentRecord } from "../../../_parts/student-record";

export const generateMetadata = createTitleMetadata((t) => t.role.student);

export default async function StudentPage(props: PageProps<"id" | "member">) {
  const { member } = await props.params;
  const page = await openClass(props, `/students/${member}`);
  const record = await hideIfForbidden(getStudentRecord(page.scope, member));
  return <StudentRecord page={page} record={record} />;
}
