import type { ReactNode } from "react";
import type { Thread } from "@/lib/classes/actions/comments";
import { type Comment, listComments } from "@/lib/classes/reports/threads";
import shared from "./classes.module.css";
import styles from "./code.module.css";
import { ReplyForm } from "./comment-form.client";
import { CommentText } from "./comment-text";
import { CommentInput } from "./fields.client";
import { ActionDialog } from "./forms.client";
import { MarkRead } from "./live.client";
import type { ClassPage } from "./open-page";

/**
 * Whether the other side (students for the staff, and the reverse) has written an unread comment.
 */
export const hasUnread = ({ staff }: ClassPage, comments: readonly Comment[]): boolean =>
  comments.some(({ readAt, isByStudent }) => !readAt && isByStudent === staff);

/** Tells the viewer who will read their comment. */
export const readersText = ({ t, staff }: ClassPage): string =>
  t.attempt.readers[staff ? "staff" : "student"];

/** The line that a comment is on, or else the title of its work. */
export const placeOf = ({ locale }: ClassPage, { file, line, title }: Comment): string =>
  file ? `${file}:${line}` : title[locale];

interface NoteProps {
  page: ClassPage;
  comment: Comment;
  endsThread: boolean;
}

export function CommentNote({ page, comment, endsThread }: NoteProps): ReactNode {
  const { attempt: t } = page.t;
  const active = !page.me.class.archivedAt;
  const place = placeOf(page, comment);
  const subject = page.staff ? `${page.nameOf(comment.member)} · ${place}` : place;
  return (
    <div
      id={comment.id}
      role="note"
      className={styles.comment}
      data-reply={comment.isByStudent || undefined}
    >
      <strong>{comment.author.name}</strong> · {page.time(comment.createdAt)}
      {page.staff && !comment.readAt && ` · ${t.unread}`}{" "}
      {(page.editable || (active && comment.authorId === page.viewer.id)) && (
        <ActionDialog
          {...page.action("delete-comment", { commentId: comment.id })}
          label={t.deleteComment}
          subject={subject}
          description={t.deleteText}
          kind="danger"
        />
      )}
      <p>
        <CommentText text={comment.text} />
      </p>
      {active && endsThread && (
        <ReplyForm
          {...page.action("reply", { commentId: comment.id })}
          label={t.reply}
          title={`${t.reply} · ${subject}`}
          hint={t.form.codeHint}
          submit={t.sendReply}
        />
      )}
    </div>
  );
}

/** The comments on an attempt at a mission, or on a student's exam. */
export async function CommentThread({
  page,
  thread,
}: {
  page: ClassPage;
  thread: Thread;
}): Promise<ReactNode> {
  const { comments: title, form } = page.t.attempt;
  const comments = await listComments(page.scope, thread);
  const subject = "runId" in thread ? { attemptId: thread.runId } : thread;
  const isActive = !page.me.class.archivedAt;
  if (comments.length === 0 && !isActive) return null;
  return (
    <section aria-label={title} className={styles.thread}>
      <h3>{title}</h3>
      {comments.map((comment) => (
        <CommentNote key={comment.id} page={page} comment={comment} endsThread={false} />
      ))}
      {isActive && (
        <>
          <p className={shared.note}>{readersText(page)}</p>
          <ActionDialog
            {...page.action("comment", subject)}
            label={form.add}
            submit={form.send}
            look={{ size: "small" }}
          >
            <CommentInput label={form.text} hint={form.codeHint} />
          </ActionDialog>
        </>
      )}
      {hasUnread(page, comments) && <MarkRead {...page.action("read-comments", subject)} />}
    </section>
  );
}
