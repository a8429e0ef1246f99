import { ExamSitting } from "@/app/[locale]/labs/cluster/exam";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import * as messages from "@/lib/i18n/messages/class-exams";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { Overview } from "../_staff/overview";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].title);

/** A student sits the exam here. The staff supervise it, and see the results. */
export default async function ExamPage(props: PageProps<"id" | "exam">) {
  const { exam: examId } = await props.params;
  const page = await openClass(props, `/exams/${examId}`);
  if (!page.staff) return ExamSitting({ page, examId });
  return Overview({ page, exam: await hideIfForbidden(getExamOverview(page.scope, examId)) });
}
