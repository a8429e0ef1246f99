import { redirect } from "next/navigation";
import { ClassButton } from "@/app/[locale]/_progress/class-button.client";
import { studyPlan } from "@/app/[locale]/_progress/study-plan";
import { AssignedMission } from "@/app/[locale]/labs/cluster/assigned";
import { listAssignments } from "@/lib/classes/model/assignments";
import { isExam, missionIdOf } from "@/lib/classes/model/kinds";
import { decideOne, partOfMission } from "@/lib/classes/secrecy/access";
import { requireOwnMission } from "@/lib/classes/work/missions";
import { getCourse } from "@/lib/content";
import * as messages from "@/lib/i18n/messages/class-missions";
import { requireMission } from "@/lib/site/assigned-missions";
import { mainId } from "@/lib/ui/shell/skip-link";
import { AskDialog } from "../../../_parts/ask-dialog.client";
import { AssignmentNotes } from "../../../_parts/assignment-notes";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../_parts/open-page";
import { pageWhileSitting } from "../../../_parts/while-sitting";
import { Overview } from "./overview";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].title);

/** A student plays their own variant here. The staff see how everyone is doing. */
export default async function AssignedMissionPage(props: PageProps<"id" | "mission">) {
  const { mission: id } = await props.params;
  const page = await openClass(props, `/missions/${id}`);
  const { locale, scope, me, base } = page;
  const mission = await hideIfForbidden(requireMission(id));
  if (page.staff) {
    const assignments = (await listAssignments(scope)).filter((each) => missionIdOf(each) === id);
    const [only, ...others] = assignments;
    if (only?.kind === "mission-exam" && others.length === 0)
      redirect(`${base}/exams/${only.exam}`);
    return Overview({ page, mission, exams: assignments.filter(isExam) });
  }
  const { assignment } = await hideIfForbidden(requireOwnMission(scope, id));
  if (me.class.archivedAt) redirect(base);
  if (assignment.kind === "mission-exam") redirect(`${base}/exams/${assignment.exam}`);
  const refusal = await pageWhileSitting(page, id);
  if (refusal) return refusal;
  const debrief = await decideOne(scope, scope.viewer, partOfMission("debrief", id));
  return (
    <main id={mainId} tabIndex={-1}>
      <AssignedMission
        locale={locale}
        mission={mission}
        isWithheld={debrief !== "open"}
        url={`/api/classes/${scope.classId}/missions/${id}`}
        owner={`${me.id}/${assignment.id}`}
        afterPass={<ClassButton plan={studyPlan(await getCourse(locale), locale)} size="small" />}
        ask={
          <AskDialog
            {...page.action("ask", { missionAssignmentId: assignment.id })}
            about="mission"
          />
        }
        notes={<AssignmentNotes page={page} assignments={[assignment]} />}
        back={{ href: base, label: me.class.name }}
      />
    </main>
  );
}
