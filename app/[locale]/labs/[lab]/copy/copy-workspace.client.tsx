"use client";
import { type ReactNode, useEffect, useState } from "react";
import { CommentText } from "@/app/[locale]/classes/_parts/comment-text";
import { NoteDialog } from "@/app/[locale]/classes/_parts/note-dialog.client";
import { StaffNotes } from "@/app/[locale]/classes/_parts/staff-note";
import { identifyFailure, listNotesOn, type ShownNote } from "@/lib/contract/class-help";
import type { SourceFiles, TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-help";
import { Button } from "@/lib/ui/primitives/button";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "@/lib/ui/workspace/context";
import { useDebugTools } from "@/lib/ui/workspace/debug/context";
import type { GuideContents } from "@/lib/ui/workspace/guide";
import type { CodeCopy, EditorSetup } from "@/lib/ui/workspace/types";
import { useLocale } from "@/lib/ui/workspace/words";
import { Workspace } from "@/lib/ui/workspace/workspace";
import { breakItServices } from "../break-it/workspace.client";
import { createServices } from "../services.client";
import { createCopyServices } from "./copy-services.client";
import styles from "./copy.module.css";
import type { LabRunner } from "./hidden-runner";

/** The class's side of a copy. */
export interface CopyHelp {
  /** Says whose code it is. */
  readonly intro: ReactNode;
  readonly question: { readonly text: string; readonly thread: ReactNode } | undefined;
  readonly notes: readonly ShownNote[];
  /** The route that adds a note. An archived class has none. */
  readonly noteUrl: string | undefined;
}

export interface CopyWorkspaceProps extends LabRunner {
  readonly setup: EditorSetup;
  readonly guide: GuideContents;
  readonly urls: { readonly solutionUrl?: string; readonly borrowedUrl?: string | undefined };
  readonly locale: Locale;
  readonly files: SourceFiles;
  readonly copy: CodeCopy;
  readonly help: CopyHelp;
  /** Says why the viewer cannot run the hidden test that the copy is about. */
  readonly refusal: string | undefined;
}

const viewer = { signedIn: true, signInHref: "", signUpHref: "" };
const noEvidence = [] as const;

/** The labs' workspace with a student's code. It runs in the same sandbox as the viewer's own would. */
export function CopyWorkspace(props: CopyWorkspaceProps): ReactNode {
  const { locale, help, guide, refusal } = props;
  // A reply refreshes the page, and new objects would restart the editor.
  const [{ lab, setup, copy, services }] = useState(() => {
    const create = props.lab.isBreakIt ? breakItServices : createServices;
    const own = create({ lab: props.lab, grader: props.grader, locale, ...props.urls });
    return { ...props, services: { ...own, ...createCopyServices(props.files) } };
  });
  useEffect(() => services.start(), [services]);

  const { question, noteUrl } = help;
  const label = messages[locale].copy.tab;
  const panel = (
    <div className={styles.panel}>
      <h2>
        <VisuallyHidden>{label}</VisuallyHidden>
      </h2>
      {question?.thread}
    </div>
  );
  return (
    <Workspace
      lab={lab}
      services={services}
      setup={setup}
      guide={guide}
      copy={copy}
      viewer={viewer}
      progressHref={`/${locale}/progress`}
      evidence={noEvidence}
      assignmentsRequest="answered"
      help={{
        tab: question && { label, panel },
        banner: <Banner {...help} refusal={refusal} />,
        renderNotes: (result) => (
          <StaffNotes locale={locale} notes={listNotesOn(help.notes, result)} />
        ),
        renderTool: (result) => noteUrl && <AddNote url={noteUrl} result={result} />,
      }}
    />
  );
}

function Banner({
  intro,
  question,
  refusal,
}: CopyHelp & Pick<CopyWorkspaceProps, "refusal">): ReactNode {
  const words = messages[useLocale()].copy;
  const { showGuide, showPane } = useWorkspace();
  function showThread(): void {
    showGuide("help");
    showPane("instructions");
    const field = "#workspace-instructions textarea";
    // A hidden field cannot take the focus.
    requestAnimationFrame(() => document.querySelector<HTMLElement>(field)?.focus());
  }
  return (
    <div className={styles.banner}>
      <p>
        {intro}
        {refusal && <strong>{refusal}</strong>}
      </p>
      {question && (
        <p className={styles.question}>
          <q>
            <CommentText text={question.text} />
          </q>
          <Button size="small" onClick={showThread}>
            {words.reply}
          </Button>
        </p>
      )}
    </div>
  );
}

function AddNote({
  url,
  result,
}: {
  readonly url: string;
  readonly result: TestReport;
}): ReactNode {
  const locale = useLocale();
  const { lab } = useWorkspace();
  const { partial } = useDebugTools();
  // Students get neither a scratch test's failure, nor a hidden test's values.
  const isOwn = partial?.kind === undefined;
  return (
    <NoteDialog
      locale={locale}
      url={url}
      values={{ lab: lab.id, test: result.id }}
      fingerprint={isOwn ? identifyFailure(result) : ""}
    />
  );
}
