import type { ReactNode } from "react";
import type { Thread } from "@/lib/classes/actions/comments";
import {
  type Comment,
  type Conversation,
  groupIntoThreads,
  listComments,
} from "@/lib/classes/reports/threads";
import * as help from "@/lib/i18n/messages/class-help";
import shared from "./classes.module.css";
import styles from "./code.module.css";
import { MessageForm, ReplyForm } from "./comment-form.client";
import { CommentText } from "./comment-text";
import { CommentInput } from "./fields.client";
import { ActionDialog } from "./forms.client";
import { MarkRead } from "./live.client";
import type { ClassPage } from "./open-page";
import { ThreadActions } from "./thread-actions";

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
  /** Set for the last comment of a thread between the lines of a file. */
  endedThread?: Conversation | undefined;
}

export function CommentNote({ page, comment, endedThread }: NoteProps): ReactNode {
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
      {comment.task && <TaskLink page={page} comment={comment} />}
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
      {active && endedThread && (
        <ReplyForm
          {...page.action("reply", { commentId: comment.id })}
          textKey={endedThread.comments[0]!.id}
          label={t.reply}
          title={`${t.reply} · ${subject}`}
          hint={t.form.codeHint}
          submit={t.sendReply}
        />
      )}
      {endedThread && <ThreadActions page={page} threads={[endedThread]} />}
    </div>
  );
}

/** Names the question of a problem set that a comment is about. The staff's page has that question. */
function TaskLink({ page, comment }: NoteProps): ReactNode {
  const name = help[page.locale].task(comment.task!.position + 1);
  return <> · {page.staff ? <a href={`#task-${comment.taskId}`}>{name}</a> : name}</>;
}

/** The comments on a question from a lab, on an attempt at a mission, or on a student's exam. */
export async function CommentThread({
  page,
  thread,
}: {
  page: ClassPage;
  thread: Thread;
}): Promise<ReactNode> {
  const { comments: title, form } = page.t.attempt;
  const comments = await listComments(page.scope, thread);
  const threads = groupIntoThreads(comments);
  const subject = "runId" in thread ? { attemptId: thread.runId } : thread;
  const commentIds = comments.flatMap(({ id, readAt }) => (readAt ? [] : id));
  const isActive = !page.me.class.archivedAt;
  if (comments.length === 0 && !isActive) return null;
  return (
    <section aria-label={title} className={styles.thread}>
      <h3>{title}</h3>
      {threads.map((each) => (
        <OpenThread key={each.comments[0]!.id} page={page} thread={each} />
      ))}
      {isActive && threads.every(({ last }) => last.taskId) && (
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
      {hasUnread(page, comments) && <MarkRead {...page.action("read-comments", { commentIds })} />}
    </section>
  );
}

function OpenThread({ page, thread }: { page: ClassPage; thread: Conversation }): ReactNode {
  const { form, reply, sendReply } = page.t.attempt;
  return (
    <>
      {thread.comments.map((comment) => (
        <CommentNote key={comment.id} page={page} comment={comment} />
      ))}
      {!page.me.class.archivedAt && (
        <MessageForm
          {...page.action("reply", { commentId: thread.last.id })}
          textKey={thread.comments[0]!.id}
          label={reply}
          hint={`${readersText(page)} ${form.codeHint}`}
          submit={sendReply}
        />
      )}
      <ThreadActions page={page} threads={[thread]} />
    </>
  );
}
