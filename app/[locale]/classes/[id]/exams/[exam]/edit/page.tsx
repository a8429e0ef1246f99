import { redirect } from "next/navigation";
import { loadExamValues, toExamFields } from "@/lib/classes/actions/forms/exam";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import * as messages from "@/lib/i18n/messages/class-exams";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../_parts/open-page";
import { ExamSetup } from "../../_setup/setup";

export const generateMetadata = createTitleMetadata(
  (_t, locale) => messages[locale].setup.editTitle,
);

export default async function EditExamPage(props: PageProps<"id" | "exam">) {
  const { exam: examId } = await props.params;
  const page = await openClass(props, `/exams/${examId}/edit`);
  const values = await hideIfForbidden(loadExamValues(page.scope, examId));
  const { kind, isLocked } = await hideIfForbidden(getExamOverview(page.scope, examId));
  if (kind === "mission-exam") redirect(`${page.base}/assignments`);

  const { timeLimit = "", problemSet, times, tasks, title, needsRoomCode } = values;
  const draft = {
    title,
    needsRoomCode,
    ...(problemSet && {
      tries: String(problemSet.tries),
      lateDays: String(problemSet.lateDays),
      // Without late days, the stored penalty is 100, which would undo any days that are typed.
      latePenalty: String(problemSet.lateDays > 0 ? problemSet.latePenalty : 10),
    }),
    timeLimit: String(timeLimit),
    times: times.length > 0 ? times : [{ section: "", opens: "", closes: "" }],
    tasks: tasks.map((task) => ({
      ...task,
      count: String(task.count),
      points: String(task.points),
    })),
  };
  return ExamSetup({ page, draft, exam: { id: examId, isLocked, stored: toExamFields(values) } });
}
