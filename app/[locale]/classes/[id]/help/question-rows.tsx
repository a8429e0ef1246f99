import type { ReactNode } from "react";
import { type Comment, commentPath, type Conversation } from "@/lib/classes/reports/threads";
import * as messages from "@/lib/i18n/messages/class-help";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { CommentText } from "../../_parts/comment-text";
import { CommentInput } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import { blockerTitle, duration } from "../../_parts/messages";
import type { ClassPage } from "../../_parts/open-page";
import { ThreadActions } from "../../_parts/thread-actions";
import layout from "./help.module.css";

interface Props {
  page: ClassPage;
  /** All waiting threads about one failure. */
  alike: readonly Conversation[];
  /** Those of them that are on this page. */
  threads: readonly Conversation[];
  /** The threads whose student has passed the test since. */
  passed: readonly Conversation[];
  now: number;
}

/** Cuts a text after 200 characters. */
const excerpt = (text: string): string => text.replace(/^(.{200}).+$/su, "$1…");

/** Without a fingerprint, only the test is known to be the same. */
const scopeOf = ([first]: readonly Conversation[]): "failure" | "test" =>
  first?.last.request?.fingerprint ? "failure" : "test";

function nameTopic({ locale, scope }: ClassPage, comment: Comment): string {
  const { request, task, file, line, title } = comment;
  const words = messages[locale];
  if (request?.test) return blockerTitle(locale, scope.catalog.labs.get(request.lab), request.test);
  if (task) return words.task(task.position + 1);
  if (file) return `${file}:${line}`;
  return request ? words.thread.general : title[locale];
}

/** A row for each thread. Several about the same failure have a row above them that acts on all. */
export function QuestionRows({ page, alike, threads, passed, now }: Props): ReactNode {
  const { t, locale, base } = page;
  const words = messages[locale].queue;
  const isGroup = alike.length > 1;
  return (
    <>
      {isGroup && (
        <tr className={layout.group}>
          <th scope="rowgroup" colSpan={3}>
            {words.alike[scopeOf(alike)](alike.length)}
            <small>{nameTopic(page, alike[0]!.last)}</small>
          </th>
          <td>
            <ThreadActions page={page} threads={alike}>
              <AnswerAll page={page} alike={alike} />
            </ThreadActions>
          </td>
        </tr>
      )}
      {threads.map((thread) => {
        const { last, waiting } = thread;
        const first = waiting[0]!;
        const topic = nameTopic(page, first);
        const facts = [
          topic !== last.title[locale] && last.title[locale],
          !last.readAt && t.attempt.unread,
        ];
        return (
          <tr key={last.id} className={isGroup ? layout.member : undefined}>
            <th scope="row">
              <Link href={`${base}/students/${last.memberId}`}>{page.nameOf(last.member)}</Link>
            </th>
            <td className={styles.text}>
              <Link href={`${base}${commentPath(last)}${last.request ? "" : `#${first.id}`}`}>
                {topic}
              </Link>
              <div>
                <CommentText text={excerpt(waiting.map(({ text }) => text).join("\n"))} />
              </div>
              <small>{facts.filter(Boolean).join(" · ")}</small>
              {passed.includes(thread) && (
                <StatusMark status="passed">{words.passedSince}</StatusMark>
              )}
            </td>
            <td className={styles.tight} data-label={words.since}>
              {duration(locale, now - first.createdAt.getTime())}
            </td>
            <td>
              <ThreadActions page={page} threads={[thread]} />
            </td>
          </tr>
        );
      })}
    </>
  );
}

function AnswerAll({ page, alike }: Pick<Props, "page" | "alike">): ReactNode {
  const { attempt } = page.t;
  const words = messages[page.locale].queue;
  const free = alike.filter(({ claimedBy }) => !claimedBy || claimedBy.id === page.viewer.id);
  if (free.length === 0) return null;
  return (
    <ActionDialog
      {...page.action("answer-together", { commentIds: free.map(({ last }) => last.id) })}
      label={words.answerAll}
      subject={nameTopic(page, alike[0]!.last)}
      description={words.answerAllText}
      submit={attempt.sendReply}
      look={{ kind: "secondary" }}
    >
      <CommentInput label={attempt.reply} hint={attempt.form.codeHint} />
      <label className={styles.check}>
        <input type="checkbox" name="asNote" />
        <span>{words.asNote[scopeOf(alike)]}</span>
      </label>
    </ActionDialog>
  );
}
