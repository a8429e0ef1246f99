import { toColumnFields } from "@/lib/classes/actions/forms/column";
import type { ManualAssignment } from "@/lib/classes/model/assignments";
import { mayMark } from "@/lib/classes/model/marking-rights";
import * as marking from "@/lib/i18n/messages/class-marking";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { AssignmentLink } from "../../_parts/assignment-link";
import styles from "../../_parts/classes.module.css";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import { ColumnFields } from "./column-fields.client";

/** A column that is marked by hand, in the list of assignments. */
export function ColumnRow({ page, column }: { page: ClassPage; column: ManualAssignment }) {
  const { t, locale } = page;
  const { column: words, sheet } = marking[locale];
  const { id: assignmentId, manual } = column;
  const title = column.title[locale];
  const { timeZone } = page.me.class;
  const stored = toColumnFields(column, timeZone);
  const facts = [column.section, words.kind, manual.assistantsMayMark && words.assistantsMark];
  return (
    <tr>
      <th scope="row">
        <AssignmentLink locale={locale} assignment={column} />
        <small>{facts.filter(Boolean).join(" · ")}</small>
      </th>
      <td>{page.time(column.dueAt)}</td>
      <td>{column.points}</td>
      <td>–</td>
      <td className={styles.tight}>
        {mayMark(page.me, column) && (
          <LinkButton kind="quiet" size="small" href={`/${locale}${column.path}`}>
            {sheet.title}
          </LinkButton>
        )}
        {page.editable && (
          <>
            <ActionDialog
              {...page.action("update-column", { assignmentId })}
              stored={stored}
              label={t.edit}
              subject={title}
              description={words.editText}
              submit={t.save}
            >
              <ColumnFields
                locale={locale}
                name={title}
                column={manual}
                due={stored["due"]}
                zoneHint={t.zone(timeZone)}
              />
            </ActionDialog>
            <ActionDialog
              {...page.action("unassign", { assignmentId })}
              label={t.remove}
              subject={title}
              description={words.removeText}
              kind="danger"
            />
          </>
        )}
      </td>
    </tr>
  );
}
