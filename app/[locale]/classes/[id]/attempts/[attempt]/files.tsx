import type { CatalogLab } from "@/lib/classes/assignments/catalog";
import type { AttemptDetail } from "@/lib/classes/attempts/attempts";
import { CodeFile } from "../../../_parts/code.client";
import code from "../../../_parts/code.module.css";
import { CommentInput } from "../../../_parts/fields.client";
import { ActionDialog } from "../../../_parts/forms.client";
import type { ClassPage } from "../../../_parts/open-page";

interface Props {
  page: ClassPage;
  detail: AttemptDetail;
}

/** The student's files with their comments. The file of the first failure is open. */
export function Files({ page, lab, detail }: Props & { lab?: CatalogLab }) {
  const { files, attempt, report } = detail;
  const paths = [
    ...new Set([...(lab?.files.map(({ path }) => path) ?? []), ...Object.keys(files)]),
  ].filter((path) => path in files && !lab?.files.find((file) => file.path === path)?.readonly);
  const failed = report.tests.find(({ id }) => id === attempt.blocker);
  const at = failed?.failure?.at;
  const relevant =
    paths.find((path) => path === at?.file) ??
    lab?.files.find((file) => failed && file.stage === failed.group)?.path ??
    paths[0];
  return paths.map((path) => {
    const comments = detail.comments.filter(({ file }) => file === path);
    const notes = comments.map((comment) => ({
      line: comment.line,
      content: (
        <Comment
          key={comment.id}
          page={page}
          detail={detail}
          comment={comment}
          endsThread={comment === comments.findLast(({ line }) => line === comment.line)}
        />
      ),
    }));
    const form = {
      ...page.action("comment", { attemptId: attempt.id, file: path }),
      words: page.t.attempt.form,
    };
    return (
      <CodeFile
        key={path}
        path={path}
        text={files[path] ?? ""}
        open={path === relevant || notes.length > 0}
        marked={at?.file === path ? [at.line] : undefined}
        notes={notes}
        commenting={page.staff && !page.me.class.archivedAt ? form : undefined}
      />
    );
  });
}

function Comment({
  page,
  detail,
  comment,
  endsThread,
}: Props & { comment: AttemptDetail["comments"][number]; endsThread: boolean }) {
  const { attempt: t } = page.t;
  const active = !page.me.class.archivedAt;
  const byStudent = comment.authorId === detail.student.userId;
  const subject = `${comment.file}:${comment.line}`;
  return (
    <div id={comment.id} role="note" className={code.comment} data-reply={byStudent || undefined}>
      <strong>{comment.author.name}</strong> · {page.time(comment.createdAt)}
      {page.staff && !comment.readAt && ` · ${t.unread}`}{" "}
      {active && endsThread && (
        <ActionDialog
          {...page.action("reply", { commentId: comment.id })}
          label={t.reply}
          subject={subject}
          submit={t.sendReply}
        >
          <CommentInput label={t.reply} />
        </ActionDialog>
      )}
      {(page.editable || (active && comment.authorId === page.viewer.id)) && (
        <ActionDialog
          {...page.action("delete-comment", { commentId: comment.id })}
          label={t.deleteComment}
          subject={subject}
          description={t.deleteText}
          kind="danger"
        />
      )}
      <p>{comment.text}</p>
    </div>
  );
}
