import { redirect } from "next/navigation";
import { ExamSitting } from "@/app/[locale]/labs/cluster/exam";
import { examWords } from "@/cluster/ui/exam/words";
import { openClass, type PageProps, createTitleMetadata } from "../../../../_parts/open-page";

export const generateMetadata = createTitleMetadata((_t, locale) => examWords[locale].trialTitle);

/** The staff sit the exam here, as a student would. */
export default async function TrialSittingPage(props: PageProps<"id" | "exam">) {
  const { exam: examId } = await props.params;
  const page = await openClass(props, `/exams/${examId}/sit`);
  if (!page.staff) redirect(`${page.base}/exams/${examId}`);
  return ExamSitting({ page, examId });
}
