import { redirect } from "next/navigation";
import { requireEditable } from "@/lib/classes/model/access";
import { toLocalTime } from "@/lib/classes/basics/time";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { groupTasks } from "@/lib/contract/exam-pools";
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
  const { timeZone } = await hideIfForbidden(requireEditable(page.scope));
  const exam = await hideIfForbidden(getExamOverview(page.scope, examId));
  if (exam.kind === "mission-exam") redirect(`${page.base}/assignments`);
  const local = (at: number | null) => (at === null ? "" : toLocalTime(at, timeZone));
  const times = exam.times.map(({ assignment, hasOwnClock }) => ({
    section: assignment.section,
    opens: local(assignment.opensAt),
    closes: hasOwnClock ? local(assignment.dueAt) : "",
  }));
  const draft = {
    title: exam.title,
    timeLimit: String(exam.timeLimit),
    needsRoomCode: exam.needsRoomCode,
    times: times.length > 0 ? times : [{ section: "", opens: "", closes: "" }],
    tasks: groupTasks(exam.tasks).map((group) => {
      const [{ kind, points, pool }] = group;
      return { kind, count: String(group.length), points: String(points), pool };
    }),
  };
  return ExamSetup({ page, draft, exam: { id: exam.id, isLocked: exam.isLocked } });
}
