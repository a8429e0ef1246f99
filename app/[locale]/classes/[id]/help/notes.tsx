import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { listNotes, type Note } from "@/lib/classes/reports/notes";
import * as messages from "@/lib/i18n/messages/class-help";
import { classNames } from "@/lib/ui/primitives/class-names";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { CommentText } from "../../_parts/comment-text";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import { NoteDialog } from "../../_parts/note-dialog.client";
import type { ClassPage } from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import layout from "./help.module.css";

interface Props {
  page: ClassPage;
  assignments: readonly Assignment[];
}

/** The class's notes, with the buttons that add, edit and delete them. */
export async function Notes({ page, assignments }: Props): Promise<ReactNode> {
  const { t, locale, base } = page;
  const { notes: words, queue } = messages[locale];
  const isActive = !page.me.class.archivedAt;
  const titles = new Map(assignments.map(({ item, title }) => [item, title[locale]]));
  const list = { param: "notes", label: `${t.table.pages} · ${words.title}` };
  const { rows, pager } = paginate(page, `${base}/help`, await listNotes(page.scope), list, 10);
  return (
    <>
      <div className={classNames(styles.bar, layout.bar)}>
        <h2 id="notes">{words.title}</h2>
        {isActive && titles.size > 0 && (
          <NoteDialog {...page.action("add-note")} label={words.addToAssignment}>
            <Choice
              name="item"
              label={t.work.assignment}
              options={[...titles].map(([value, label]) => ({ value, label }))}
            />
          </NoteDialog>
        )}
      </div>
      {rows.length === 0 ? (
        <p className={styles.note}>{words.none}</p>
      ) : (
        <DataTable
          label={words.title}
          className={styles.stacked}
          head={[queue.about, words.text, isActive && t.actions]}
        >
          {rows.map((note) => (
            <NoteRow key={note.id} page={page} note={note} itemTitle={titles.get(note.item)} />
          ))}
        </DataTable>
      )}
      {pager}
    </>
  );
}

interface RowProps {
  page: ClassPage;
  note: Note;
  itemTitle: string | undefined;
}

function NoteRow({ page, note, itemTitle }: RowProps): ReactNode {
  const { locale } = page;
  const words = messages[locale].notes;
  const lab = page.scope.catalog.labs.get(note.lab);
  const test = lab?.tests.find(({ id }) => id === note.test);
  const subject = test?.title[locale] ?? itemTitle ?? (note.test || note.item);
  const isRemoved = note.test !== "" && !test;
  const onTest = [lab?.title[locale], note.fingerprint ? words.on.failure : words.on.test];
  return (
    <tr>
      <th scope="row" className={styles.text}>
        {subject}
        <small>{note.test ? onTest.filter(Boolean).join(" · ") : words.on.assignment}</small>
      </th>
      <td className={styles.text}>
        <CommentText text={note.text} />
        <small>{[note.author?.name, page.time(note.createdAt)].filter(Boolean).join(" · ")}</small>
        {note.isOutdated && (
          <StatusMark status="warning" wrap>
            {isRemoved ? words.removed : words.outdated}
          </StatusMark>
        )}
      </td>
      {!page.me.class.archivedAt && (
        <td className={styles.tight}>
          {!isRemoved && (
            <NoteDialog
              {...page.action("update-note", { noteId: note.id })}
              label={note.isOutdated ? words.review : words.edit}
              subject={subject}
              text={note.text}
            />
          )}
          <ActionDialog
            {...page.action("delete-note", { noteId: note.id })}
            label={words.delete}
            subject={subject}
            description={words.deleteText}
            kind="danger"
          />
        </td>
      )}
    </tr>
  );
}
