"use client";
import type { ReactNode } from "react";
import comments from "@/app/[locale]/classes/_parts/code.module.css";
import { ReplyForm } from "@/app/[locale]/classes/_parts/comment-form.client";
import { CommentText } from "@/app/[locale]/classes/_parts/comment-text";
import { ActionForm } from "@/app/[locale]/classes/_parts/forms.client";
import type { ShownThread } from "@/lib/contract/class-help";
import * as attempts from "@/lib/i18n/messages/class-attempt";
import * as messages from "@/lib/i18n/messages/class-help";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useLocale } from "@/lib/ui/workspace/words";
import styles from "./help.module.css";
import { useOwnFiles } from "./use-own-files.client";

interface Props {
  readonly thread: ShownThread;
  /** The ids of the replies that the student had not read before this visit. */
  readonly newIds: ReadonlySet<string>;
  readonly refresh: () => void;
}

const marks = { waiting: "queued", answered: "open", closed: "passed" } as const;

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

/** One of the student's threads. They can add to it, or close it. */
export function StudentThread({ thread, newIds, refresh }: Props): ReactNode {
  const locale = useLocale();
  const words = messages[locale].thread;
  const { attempt } = attempts[locale];
  const { title, href, state } = thread;
  const files = useOwnFiles();
  const isQuestion = href === undefined;
  const commentId = thread.messages.at(-1)!.id;
  const action = (name: string, values: object) => ({
    locale,
    url: `/api/classes/${thread.classId}/${name}`,
    values,
    keepsPage: true,
    onDone: refresh,
  });
  return (
    <section aria-label={title} className={styles.thread}>
      <h3>{title}</h3>
      <p className={styles.state}>
        <StatusMark status={marks[state]}>{words[state]}</StatusMark>
        {href && <Link href={href}>{words.toSubmission}</Link>}
      </p>
      {thread.messages.map(({ id, author, time, text, isOwn }) => (
        <div
          key={id}
          ref={newIds.has(id) ? reveal : undefined}
          role="note"
          className={comments.comment}
          data-reply={isOwn || undefined}
        >
          <strong>{author}</strong> · {time}
          {newIds.has(id) && <strong> · {words.isNew}</strong>}
          <p>
            <CommentText text={text} />
          </p>
        </div>
      ))}
      <div className={styles.buttons}>
        <ReplyForm
          {...action("reply", { commentId, files: isQuestion ? files : undefined })}
          textKey={thread.messages[0]!.id}
          label={attempt.reply}
          title={`${attempt.reply} · ${title}`}
          hint={[isQuestion && words.sendsCode, attempt.form.codeHint].filter(Boolean).join(" ")}
          submit={attempt.sendReply}
        />
        {state !== "closed" && (
          <ActionForm
            {...action("close", { commentIds: [commentId] })}
            kind="quiet"
            size="small"
            submit={words.close}
          />
        )}
      </div>
    </section>
  );
}
