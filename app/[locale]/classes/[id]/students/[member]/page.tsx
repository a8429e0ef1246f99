import { getStudentRecord } from "@/lib/classes/gradebook/student-record";
import { allowed, openClass, type PageProps, titled } from "../../../_parts/open-page";
import { StudentRecord } from "../../../_parts/student-record";

export const generateMetadata = titled((t) => t.role.student);

export default async function StudentPage(props: PageProps<"id" | "member">) {
  const { member } = await props.params;
  const page = await openClass(props, `/students/${member}`);
  return <StudentRecord page={page} record={await allowed(getStudentRecord(page.scope, member))} />;
}
