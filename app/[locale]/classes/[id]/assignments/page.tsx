import { toAssignmentFields } from "@/lib/classes/actions/forms/assignment";
import { listCourseProblems } from "@/lib/classes/course/problems";
import { type Assignment, listAssignments } from "@/lib/classes/model/assignments";
import { findLabOf } from "@/lib/classes/model/catalog";
import { hasLatePenalty, hasPaper, hasScore } from "@/lib/classes/model/kinds";
import { listChangedLabs } from "@/lib/classes/reports/regrades";
import { listSourceWarnings } from "@/lib/classes/secrecy/source-conflicts";
import * as missions from "@/lib/i18n/messages/class-missions";
import * as insights from "@/lib/i18n/messages/class-insights";
import * as references from "@/lib/i18n/messages/class-references";
import * as score from "@/lib/i18n/messages/score";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../../_parts/classes.module.css";
import { AssignmentLink } from "../../_parts/assignment-link";
import { CourseChanges } from "../../_parts/course-changes";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { describeShares, lateRule, nameSections } from "../../_parts/messages";
import { SourceWarnings } from "../../_parts/source-warnings";
import { TermsFields } from "../../_parts/terms-fields";
import { ColumnRow } from "./column-row";
import { ExamButtons } from "./exam-buttons";
import { ReleaseNotice } from "./release-notice";
import { groupIntoRows } from "./rows";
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
      <ReleaseNotice page={page} assignments={assignments} />
      <SourceWarnings
        locale={locale}
        warnings={await listSourceWarnings(scope)}
        className={styles.block}
      />
      {assignments.length > 0 && (
        <DataTable
          label={t.nav.assignments}
          head={[t.work.assignment, t.work.due, t.assignments.points, t.work.lateRule, t.actions]}
        >
          {groupIntoRows(assignments).map((sections) => (
            <Row key={sections[0]!.id} page={page} sections={sections} changedLabs={changedLabs} />
          ))}
        </DataTable>
      )}
    </ClassFrame>
  );
}

/** The notes below an assignment's title. */
function describeKind({ t, locale }: ClassPage, assignment: Assignment): string[] {
  const released = assignment.releasedAt ? [references[locale].release.released] : [];
  const withheld = assignment.withholdReference ? [t.work.withheld] : released;
  switch (assignment.kind) {
    case "exam":
      return [t.work.exam(assignment.timeLimit)];
    case "mission-exam":
      return [t.work.exam(assignment.timeLimit), t.work.examWithheld];
    case "problem-set":
      return [t.work.problemSet];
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
  /** One assignment, or one for each section that has the same work. */
  sections: readonly Assignment[];
  changedLabs: readonly string[];
}

/** The pages about a row's lab. Their paths are relative to this page. */
function listTools({ page, sections, changedLabs }: RowProps): { path: string; label: string }[] {
  const first = sections[0]!;
  const lab = findLabOf(page.scope.catalog, first);
  if (!lab) return [];

  const { similarity, regrade } = insights[page.locale];
  const tools = [];
  // Students have different bugs, and their tests are a few lines, so similarity would say nothing.
  if (first.kind !== "break-it")
    tools.push({ path: `${first.id}/similarity`, label: similarity.title });
  if (changedLabs.includes(lab.id)) {
    for (const { id, section } of sections) {
      const label = sections.length > 1 ? `${regrade.title} · ${section}` : regrade.title;
      tools.push({ path: `${id}/regrade`, label });
    }
  }
  if (lab.openProblem)
    tools.push({ path: `${first.id}/scores`, label: score[page.locale].class.title });
  return tools;
}

/** Chooses between all of a row's sections and one of them. */
function SectionChoice({ page, sections }: RowProps) {
  const options = [sections, ...sections.map((each) => [each])].map((chosen) => ({
    value: JSON.stringify(chosen.map(({ section }) => ({ section }))),
    label: nameSections(page.locale, chosen),
  }));
  return <Choice name="bySection{}" label={page.t.person.section} options={options} />;
}

function Row(props: RowProps) {
  const { page, sections } = props;
  const assignment = sections[0]!;
  const { t, locale } = page;
  const { id: assignmentId } = assignment;
  if (assignment.kind === "manual") return <ColumnRow page={page} column={assignment} />;
  const subject = [assignment.title[locale], nameSections(locale, sections)]
    .filter(Boolean)
    .join(" · ");
  const facts = [
    sections.length === 1 && assignment.section,
    ...describeKind(page, assignment),
    describeShares(page.scope.catalog, assignment, locale),
  ];
  const hasLateRule = hasLatePenalty(assignment) && sections.some(({ dueAt }) => dueAt !== null);

  return (
    <tr>
      <th scope="row">
        <AssignmentLink locale={locale} assignment={assignment} />
        <small>{facts.filter(Boolean).join(" · ")}</small>
      </th>
      <td>
        {sections.map((each) => (
          <div key={each.id} className={styles.oneLine}>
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
        {listTools(props).map(({ path, label }) => (
          <LinkButton
            key={path}
            kind="quiet"
            size="small"
            href={`${page.base}/assignments/${path}`}
          >
            {label}
          </LinkButton>
        ))}
        {page.editable && hasPaper(assignment) && (
          <ExamButtons page={page} assignment={assignment} />
        )}
        {page.editable && !hasPaper(assignment) && (
          <>
            <ActionDialog
              {...page.action("update-assignment", { assignmentId })}
              stored={toAssignmentFields(sections, page.me.class.timeZone)}
              label={t.edit}
              subject={subject}
              submit={t.save}
            >
              <TermsFields page={page} assignments={sections} />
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
            >
              {sections.length > 1 && <SectionChoice {...props} />}
            </ActionDialog>
          </>
        )}
      </td>
    </tr>
  );
}
