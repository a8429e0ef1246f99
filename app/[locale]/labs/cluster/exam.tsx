import { redirect } from "next/navigation";
import { missionIdOf } from "@/lib/classes/model/kinds";
import { requireOwnExam } from "@/lib/classes/work/own-exam";
import { mainId } from "@/lib/ui/shell/skip-link";
import { AssignmentNotes } from "../../classes/_parts/assignment-notes";
import { pathOfExam } from "../../classes/_parts/exam-path";
import { hideIfForbidden, type ClassPage } from "../../classes/_parts/open-page";
import { ExamClient } from "./exam.client";
import { clusterSetup } from "./setup.server";

interface Props {
  readonly page: ClassPage;
  readonly examId: string;
}

/** The page on which a student sits a class's exam, and on which the staff try it. */
export async function ExamSitting({ page, examId }: Props) {
  const { locale, scope, me, base, staff } = page;
  const { assignment } = await hideIfForbidden(requireOwnExam(scope, examId, Date.now()));
  const title = assignment.title[locale];
  const mission = missionIdOf(assignment);
  const path = pathOfExam(base, assignment.kind, examId);
  if (me.class.archivedAt) redirect(base);
  const help = {
    ask: page.action("comment", { examId, memberId: me.id }),
    notes: <AssignmentNotes page={page} assignments={[assignment]} />,
  };
  return (
    <main id={mainId} tabIndex={-1}>
      <ExamClient
        key={examId}
        locale={locale}
        title={title}
        isProblemSet={assignment.kind === "problem-set"}
        url={`/api/classes/${scope.classId}/exams/${examId}`}
        formerPage={
          mission && !staff
            ? {
                url: `/api/classes/${scope.classId}/missions/${mission}`,
                owner: `${me.id}/${assignment.id}`,
              }
            : undefined
        }
        back={staff ? { href: path, label: title } : { href: base, label: me.class.name }}
        commentsHref={staff ? undefined : `${path}/students/${me.id}`}
        help={!staff && assignment.kind === "problem-set" ? help : undefined}
        setup={await clusterSetup(locale)}
      />
    </main>
  );
}
