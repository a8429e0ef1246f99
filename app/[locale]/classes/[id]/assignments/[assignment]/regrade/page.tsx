import { getRegrades } from "@/lib/classes/reports/regrades";
import * as insights from "@/lib/i18n/messages/class-insights";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../../../_parts/classes.module.css";
import { DataTable } from "../../../../_parts/data-table";
import { ActionDialog, ActionForm } from "../../../../_parts/forms.client";
import { ClassFrame } from "../../../../_parts/frame";
import { Pending } from "../../../../_parts/live.client";
import { AttemptMark } from "../../../../_parts/marks";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../_parts/open-page";
import { paginate } from "../../../../_parts/pager";

export const generateMetadata = createTitleMetadata((_t, locale) => insights[locale].regrade.title);

/** In the order of the table: what changed comes first. */
const marks = {
  gained: "verified",
  improved: "passed",
  kept: "warning",
  lowered: "failed",
  outdated: "planned",
  waiting: "queued",
  same: "open",
} as const;

export default async function RegradePage(props: PageProps<"id" | "assignment">) {
  const { assignment: assignmentId } = await props.params;
  const path = `/assignments/${assignmentId}/regrade`;
  const page = await openClass(props, path);
  const { t, locale, base } = page;
  const { regrade } = insights[locale];
  const {
    assignment,
    rows: allRows,
    replacedIds,
    withoutCode,
  } = await hideIfForbidden(getRegrades(page.scope, assignmentId));
  const listRowsWith = (change: string) => allRows.filter((row) => row.change === change);
  const outdated = listRowsWith("outdated").length;
  const waiting = listRowsWith("waiting").length;
  const { rows, pager } = paginate(page, base + path, Object.keys(marks).flatMap(listRowsWith));

  return (
    <ClassFrame page={page} tab="assignments">
      <h2>
        {regrade.title} · {assignment.title[locale]}
      </h2>
      <p className={styles.note}>{regrade.text}</p>
      {withoutCode.length > 0 && (
        <Notice tone="warn" className={styles.block}>
          {regrade.withoutCode(withoutCode.map((student) => page.nameOf(student)))}
        </Notice>
      )}
      {page.editable && outdated > 0 && (
        <ActionForm
          {...page.action("regrade", { assignmentId })}
          submit={regrade.start(outdated)}
        />
      )}
      {page.editable && waiting === 0 && listRowsWith("kept").length > 0 && (
        <>
          <p className={styles.note}>{regrade.replaceText}</p>
          <ActionForm
            {...page.action("replace-grades", { assignmentId, replaced: true })}
            submit={regrade.replace}
            kind="secondary"
          />
        </>
      )}
      {page.editable && replacedIds.length > 0 && (
        <div className={styles.block}>
          <ActionDialog
            {...page.action("replace-grades", { assignmentId, replaced: false })}
            label={regrade.restore}
          />
        </div>
      )}
      {waiting > 0 && <Pending>{regrade.pending(waiting)}</Pending>}
      {rows.length === 0 ? (
        <Notice tone="ok">{regrade.current}</Notice>
      ) : (
        <DataTable
          label={regrade.title}
          head={[t.person.name, t.student.submitted, regrade.before, regrade.after, t.work.status]}
        >
          {rows.map(({ student, before, after, change }) => (
            <tr key={before.id}>
              <th scope="row">{page.nameOf(student)}</th>
              <td>{page.time(before.at)}</td>
              {[before, after].map((attempt, index) => (
                <td key={index}>
                  {attempt ? (
                    <Link href={`${base}/attempts/${attempt.id}`}>
                      <AttemptMark page={page} attempt={attempt} assignment={assignment} />
                    </Link>
                  ) : (
                    "–"
                  )}
                </td>
              ))}
              <td>
                <StatusMark status={marks[change]}>{regrade.changes[change]}</StatusMark>
              </td>
            </tr>
          ))}
        </DataTable>
      )}
      {pager}
    </ClassFrame>
  );
}
