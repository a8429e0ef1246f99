"use client";
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react";
import { MessageForm } from "@/app/[locale]/classes/_parts/comment-form.client";
import { send } from "@/app/[locale]/classes/_parts/forms.client";
import { identifyFailure, type LabHelp } from "@/lib/contract/class-help";
import type { SourceFiles, TestReport } from "@/lib/contract/report";
import type { FinishedRun } from "@/lib/contract/work";
import * as attempts from "@/lib/i18n/messages/class-attempt";
import * as messages from "@/lib/i18n/messages/class-help";
import { refreshUnread } from "@/lib/progress/client/unread";
import { useHasText, useWorkspace } from "@/lib/ui/workspace/context";
import { viewReport } from "@/lib/ui/workspace/results/view";
import { lastRun } from "@/lib/ui/workspace/run-state";
import { useLocale } from "@/lib/ui/workspace/words";
import styles from "./help.module.css";
import { StudentThread } from "./student-thread.client";
import { useOwnFiles } from "./use-own-files.client";

/** A failure, and the run that it comes from. */
export interface AskedFailure {
  readonly result: TestReport;
  readonly files: SourceFiles;
  readonly seed: number;
  /** The last full run at the time. A later one replaces this failure. */
  readonly lastRun?: FinishedRun | undefined;
}

export interface HelpPanelProps {
  readonly help: LabHelp;
  /** The failure beside which the student has pressed Ask. */
  readonly failure: AskedFailure | undefined;
  readonly setFailure: (failure: AskedFailure | undefined) => void;
  readonly refresh: () => void;
  readonly isShown: boolean;
}

/** A student's threads about this lab, and the form for a new question. */
export function HelpPanel(props: HelpPanelProps): ReactNode {
  const { help, isShown, refresh, failure } = props;
  const newIds = useReading(props);
  useEffect(() => {
    if (isShown) refresh();
  }, [isShown, refresh]);

  const threads = help.threads.map((thread) => (
    <StudentThread key={thread.messages[0]!.id} thread={thread} newIds={newIds} refresh={refresh} />
  ));
  // A student who comes for a reply finds it at the top.
  const isReplyFirst = newIds.size > 0 && !failure;
  const form = <AskForm key="form" {...props} />;
  return (
    <div className={styles.panel}>{isReplyFirst ? [...threads, form] : [form, ...threads]}</div>
  );
}

/** Marks the replies as read while the panel is shown. Returns the ids of those that were new. */
function useReading({ help, isShown, refresh }: HelpPanelProps): ReadonlySet<string> {
  const locale = useLocale();
  const unread = help.threads.flatMap(({ classId, messages }) =>
    messages.flatMap(({ id, isUnread }) => (isUnread ? { id, classId } : [])),
  );
  const [newIds, setNewIds] = useState<ReadonlySet<string>>(new Set());
  if (unread.some(({ id }) => !newIds.has(id)))
    setNewIds(new Set([...newIds, ...unread.map(({ id }) => id)]));

  const markRead = useEffectEvent(async () => {
    const commentIds = unread.map(({ id }) => id);
    for (const classId of new Set(unread.map((each) => each.classId)))
      await send(locale, `/api/classes/${classId}/read-comments`, { commentIds });
    refresh();
  });
  const key = unread.map(({ id }) => id).join();
  useEffect(() => {
    if (isShown && key) void markRead().then(refreshUnread);
  }, [isShown, key]);
  return newIds;
}

/** The first failure of the last run in this browser, or else of the server's. */
function useCurrentFailure(): AskedFailure | undefined {
  const { lab, run, stages } = useWorkspace();
  const last = lastRun(run.state);
  const result = last && viewReport(lab, last).firstFailure?.result;
  if (result) return { result, files: last.files, seed: last.report.seed };

  const { grade, rejected } = stages;
  const report = grade?.submission.report;
  const failed = report?.tests.find(({ group, failure }) => failure && rejected.includes(group));
  return failed && { result: failed, files: grade!.files, seed: report!.seed };
}

function AskForm({ help, failure, setFailure, refresh }: HelpPanelProps): ReactNode {
  const locale = useLocale();
  const words = messages[locale].ask;
  const { lab, files, say, run } = useWorkspace();
  const current = useCurrentFailure();
  const about = failure && failure.lastRun === lastRun(run.state) ? failure : current;
  const isCurrent = useHasText(files, about?.files ?? {});
  const ownFiles = useOwnFiles();
  const test = lab.tests.find(({ id }) => id === about?.result.id);

  function finish(): void {
    setFailure(undefined);
    refresh();
  }

  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (failure) section.current?.querySelector("textarea")?.focus();
  }, [failure]);

  return (
    <section ref={section} aria-labelledby="ask-title">
      <h2 id="ask-title">{words.title}</h2>
      {test && <p className={styles.about}>{words.about(say(test.title))}</p>}
      <MessageForm
        locale={locale}
        url={`/api/classes/${help.classId}/ask`}
        values={{
          lab: lab.id,
          files: ownFiles,
          test: test?.id,
          seed: about?.seed,
          fingerprint: about && isCurrent ? identifyFailure(about.result) : "",
        }}
        keepsPage
        submit={words.send}
        doneText={words.sentFromLab}
        onDone={finish}
        textKey={lab.id}
        label={words.label}
        hint={`${words.sends.lab(help.className)} ${attempts[locale].attempt.form.codeHint}`}
      />
    </section>
  );
}
