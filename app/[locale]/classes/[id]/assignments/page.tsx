import { groups } from "d3-array";
import { listCourseProblems } from "@/lib/classes/course/problems";
import { type Assignment, listAssignments } from "@/lib/classes/model/assignments";
import { findLabOf } from "@/lib/classes/model/catalog";
import { examIdOf, hasLatePenalty, hasScore, isExam } from "@/lib/classes/model/kinds";
import { listChangedLabs } from "@/lib/classes/reports/regrades";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import * as missions from "@/lib/i18n/messages/class-missions";
import * as insights from "@/lib/i18n/messages/class-insights";
import * as score from "@/lib/i18n/messages/score";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../../_parts/classes.module.css";
import { AssignmentLink } from "../../_parts/assignment-link";
import { CourseChanges } from "../../_parts/course-changes";
import { DataTable } from "../../_parts/data-table";
import { ActionDialog } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { describeShares, lateRule } from "../../_parts/messages";
import { SourceWarnings } from "../../_parts/source-warnings";
import { TermsFields } from "../../_parts/terms-fields";
import { UncategorizedNotice } from "../../_parts/weighted-total";
import { ColumnRow } from "./column-row";
import { ExamButtons } from "./exam-buttons";
import { Toolbar } from "./toolbar";

export const generateMetadata = createTitleMetadata((t) => t.nav.assignments);

export default async function AssignmentsPage(props: PageProps<"id">) {
  const page = await openClass(props, "/assignments");
  const { t, locale, scope } = page;
  const assignments = await hideIfForbidden(listAssignments(scope));
  const changedLabs = await listChangedLabs(scope, scope.classId);
  return (
    <ClassFrame page={page} tab="assignments">
      <Toolbar page={page} isEmpty={assignments.length === 0} />
      <CourseChanges page={page} problems={await listCourseProblems(scope)} />
      <SourceWarnings
        locale={locale}
        warnings={await listSourceWarnings(scope)}
        className={styles.block}
      />
      <UncategorizedNotice page={page} assignments={assignments} />
      {assignments.length > 0 && (
        <DataTable
          label={t.nav.assignments}
          head={[t.work.assignment, t.work.due, t.assignments.points, t.work.lateRule, t.actions]}
        >
          {groups(assignments, (each) => examIdOf(each) ?? each.id).map(([id, sections]) => (
            <Row key={id} page={page} sections={sections} changedLabs={changedLabs} />
          ))}
        </DataTable>
      )}
    </ClassFrame>
  );
}

/** The notes below an assignment's title. */
function describeKind({ t, locale }: ClassPage, assignment: Assignment): string[] {
  const withheld = assignment.withholdReference ? [t.work.withheld] : [];
  switch (assignment.kind) {
    case "exam":
      return [t.work.exam(assignment.timeLimit)];
    case "mission-exam":
      return [t.work.exam(assignment.timeLimit), t.work.examWithheld];
    case "mission":
      return [missions[locale].title, ...withheld];
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
    case "manual":
      return withheld;
  }
}

interface RowProps {
  page: ClassPage;
  /** One assignment, or those of an exam that has a time for each section. */
  sections: readonly Assignment[];
  changedLabs: readonly string[];
}

function Row({ page, sections, changedLabs }: RowProps) {
  const assignment = sections[0]!;
  const { t, locale } = page;
  const { id: assignmentId, dueAt } = assignment;
  if (assignment.kind === "manual") return <ColumnRow page={page} column={assignment} />;
  // Each section's assignment of the same work has its own row and buttons.
  const subject = [assignment.title[locale], assignment.section].filter(Boolean).join(" · ");
  const facts = [
    sections.length === 1 && assignment.section,
    ...describeKind(page, assignment),
    describeShares(page.scope.catalog, assignment, locale),
  ];
  const lab = findLabOf(page.scope.catalog, assignment);
  const tools: ("similarity" | "regrade")[] = [];
  // Students have different bugs, and their tests are a few lines, so similarity would say nothing.
  if (assignment.kind !== "break-it") tools.push("similarity");
  if (lab && changedLabs.includes(lab.id)) tools.push("regrade");
  const hasLateRule = hasLatePenalty(assignment) && dueAt !== null;
  return (
    <tr>
      <th scope="row">
        <AssignmentLink locale={locale} assignment={assignment} />
        <small>{facts.filter(Boolean).join(" · ")}</small>
      </th>
      <td>
        {sections.map((each) => (
          <div key={each.id}>
            {sections.length > 1 && `${each.section} · `}
            {page.time(each.dueAt)}
            {each.opensAt !== null && (
              <small>
                {t.work.opens} {page.time(each.opensAt)}
              </small>
            )}
          </div>
        ))}
      </td>
      <td>
        {hasScore(assignment) ? assignment.points : "–"}
        {assignment.partialCredit && <small>{t.assignments.credits.true}</small>}
      </td>
      <td>{hasLateRule ? lateRule(locale, assignment.latePenalty) : "–"}</td>
      <td className={styles.tight}>
        {lab &&
          tools.map((tool) => (
            <LinkButton
              key={tool}
              kind="quiet"
              size="small"
              href={`${page.base}/assignments/${assignmentId}/${tool}`}
            >
              {insights[locale][tool].title}
            </LinkButton>
          ))}
        {lab?.openProblem && (
          <LinkButton
            kind="quiet"
            size="small"
            href={`${page.base}/assignments/${assignmentId}/scores`}
          >
            {score[locale].class.title}
          </LinkButton>
        )}
        {page.editable && isExam(assignment) && <ExamButtons page={page} assignment={assignment} />}
        {page.editable && !isExam(assignment) && (
          <>
            <ActionDialog
              {...page.action("update-assignment", { assignmentId })}
              label={t.edit}
              subject={subject}
              submit={t.save}
            >
              <TermsFields page={page} assignment={assignment} />
            </ActionDialog>
            <ActionDialog
              {...page.action("unassign", { assignmentId })}
              label={t.remove}
              subject={subject}
              description={
                assignment.kind === "mission"
                  ? missions[locale].removeText
                  : t.assignments.removeText
              }
              kind="danger"
            />
          </>
        )}
      </td>
    </tr>
  );
}
