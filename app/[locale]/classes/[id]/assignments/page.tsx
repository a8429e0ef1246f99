import { type Assignment, listAssignments } from "@/lib/classes/assignments/assignments";
import { sectionsOf } from "@/lib/classes/gradebook/filter";
import { listMembers } from "@/lib/classes/members/members";
import { toLocalTime } from "@/lib/classes/assignments/time";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice, Input } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import { allowed, type ClassPage, openClass, type PageProps, titled } from "../../_parts/open-page";
import { itemOptions, lateRule } from "../../_parts/messages";

export const generateMetadata = titled((t) => t.nav.assignments);

export default async function AssignmentsPage(props: PageProps<"id">) {
  const page = await openClass(props, "/assignments");
  const { t, locale, scope } = page;
  const assignments = await allowed(listAssignments(scope));
  const sections = sectionsOf(await listMembers(scope)).map((value) => ({ value, label: value }));
  return (
    <ClassFrame page={page} tab="assignments">
      <div className={styles.bar}>
        <p className={styles.note}>
          {assignments.length > 0 ? t.zone(page.me.class.timeZone) : t.assignments.none}
        </p>
        {page.editable && (
          <ActionDialog
            {...page.action("assign")}
            label={t.assignments.add}
            submit={t.assignments.submit}
            look={{ kind: "primary" }}
          >
            <Choice
              name="item"
              label={t.assignments.item}
              options={itemOptions(scope.catalog, locale)}
            />
            {sections.length > 0 && (
              <Choice
                name="section"
                label={t.person.section}
                options={[{ value: "", label: t.table.allSections }, ...sections]}
              />
            )}
            <Terms page={page} />
          </ActionDialog>
        )}
      </div>
      {assignments.length > 0 && (
        <DataTable
          label={t.nav.assignments}
          head={[t.work.assignment, t.work.due, t.assignments.points, t.work.lateRule, t.actions]}
        >
          {assignments.map((assignment) => (
            <Row key={assignment.id} page={page} assignment={assignment} />
          ))}
        </DataTable>
      )}
    </ClassFrame>
  );
}

function Row({ page, assignment }: { page: ClassPage; assignment: Assignment }) {
  const { t, locale } = page;
  const { id: assignmentId, lab, dueAt } = assignment;
  const title = assignment.title[locale];
  return (
    <tr>
      <th scope="row">
        <Link href={`/${locale}${assignment.path}`}>{title}</Link>
        <small>{assignment.section}</small>
      </th>
      <td>{page.time(dueAt)}</td>
      <td>{lab ? assignment.points : "–"}</td>
      <td>{lab && dueAt !== null ? lateRule(locale, assignment.latePenalty) : "–"}</td>
      <td className={styles.tight}>
        {assignment.stages.length > 0 &&
          (["similarity", "regrade"] as const).map((tool) => (
            <LinkButton
              key={tool}
              kind="quiet"
              size="small"
              href={`${page.base}/assignments/${assignmentId}/${tool}`}
            >
              {insights[locale][tool].title}
            </LinkButton>
          ))}
        {page.editable && (
          <>
            <ActionDialog
              {...page.action("update-assignment", { assignmentId })}
              label={t.edit}
              subject={title}
              submit={t.save}
            >
              <Terms page={page} assignment={assignment} />
            </ActionDialog>
            <ActionDialog
              {...page.action("unassign", { assignmentId })}
              label={t.remove}
              subject={title}
              description={t.assignments.removeText}
              kind="danger"
            />
          </>
        )}
      </td>
    </tr>
  );
}

function Terms({ page: { t, me }, assignment }: { page: ClassPage; assignment?: Assignment }) {
  const { timeZone } = me.class;
  return (
    <>
      <Input
        name="due"
        type="datetime-local"
        label={t.work.due}
        note={t.optional}
        hint={t.zone(timeZone)}
        defaultValue={assignment?.dueAt ? toLocalTime(assignment.dueAt, timeZone) : ""}
      />
      {!assignment?.lesson && (
        <>
          <Input
            name="points"
            type="number"
            min={0}
            max={1000}
            label={t.assignments.points}
            hint={assignment ? undefined : t.assignments.pointsHint}
            defaultValue={assignment?.points}
          />
          <Input
            name="latePenalty"
            type="number"
            min={0}
            max={100}
            label={t.assignments.penalty}
            hint={t.assignments.penaltyHint}
            defaultValue={assignment?.latePenalty ?? 0}
          />
        </>
      )}
    </>
  );
}
