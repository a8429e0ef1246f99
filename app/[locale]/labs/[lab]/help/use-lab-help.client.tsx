"use client";
import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import { StaffNotes } from "@/app/[locale]/classes/_parts/staff-note";
import { type LabHelp, listAssignmentNotes, listNotesOn } from "@/lib/contract/class-help";
import type { TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as labels from "@/lib/i18n/messages/class-help-labels";
import { Boundary } from "@/lib/ui/loading/boundary";
import { Button } from "@/lib/ui/primitives/button";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "@/lib/ui/workspace/context";
import { useDebugTools } from "@/lib/ui/workspace/debug/context";
import type { WorkspaceHelp } from "@/lib/ui/workspace/types";
import { useLocale } from "@/lib/ui/workspace/words";
import type { AskedFailure, HelpPanelProps } from "./help-panel.client";
import styles from "./help.module.css";

const HelpPanel = lazy(() => import("./help-panel.client"));

/** How often a page asks for replies while one of the student's questions waits, in ms. */
const pollMs = 20_000;

/** A class's help in a student's lab. @param refresh loads `help` again */
export function useLabHelp(
  help: LabHelp | undefined,
  locale: Locale,
  refresh: () => void,
): WorkspaceHelp | undefined {
  const [failure, setFailure] = useState<AskedFailure>();
  // A change of the layout mounts the panel again, and must not lose the text.
  const unsent = useRef("");
  const isWaiting = help?.threads.some(({ state }) => state === "waiting") ?? false;
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setInterval(() => document.hidden || refresh(), pollMs);
    return () => clearInterval(timer);
  }, [isWaiting, refresh]);
  if (!help) return undefined;

  const words = labels[locale];
  const notes = listAssignmentNotes(help.notes);
  const hasUnread = help.threads.some(({ messages }) => messages.some((each) => each.isUnread));
  return {
    tab: {
      label: (
        <>
          {words.ask}
          {hasUnread && (
            <span className={styles.dot}>
              <VisuallyHidden> ({words.unread})</VisuallyHidden>
            </span>
          )}
        </>
      ),
      panel: <LazyPanel {...{ help, failure, setFailure, unsent, refresh }} />,
    },
    banner: notes.length > 0 && (
      <div className={styles.notes} tabIndex={0} role="group" aria-label={words.note}>
        <StaffNotes locale={locale} notes={notes} />
      </div>
    ),
    renderNotes: (result) => <StaffNotes locale={locale} notes={listNotesOn(help.notes, result)} />,
    renderTool: (result) => <AskButton result={result} onAsk={setFailure} />,
  };
}

/** The panel's script loads when its tab is first opened. A URL that ends with `#ask` opens it. */
function LazyPanel(props: Omit<HelpPanelProps, "isShown">): ReactNode {
  const { guideTab, frontOf, showGuide, showPane } = useWorkspace();
  const isShown = guideTab === "help" && frontOf("instructions") === "instructions";
  const [wasShown, setWasShown] = useState(false);
  if (isShown && !wasShown) setWasShown(true);

  useEffect(() => {
    if (location.hash !== "#ask") return;
    showGuide("help");
    showPane("instructions");
  }, [showGuide, showPane]);

  return (
    wasShown && (
      <Boundary>
        <Suspense>
          <HelpPanel {...props} isShown={isShown} />
        </Suspense>
      </Boundary>
    )
  );
}

interface AskButtonProps {
  readonly result: TestReport;
  readonly onAsk: (failure: AskedFailure) => void;
}

function AskButton({ result, onAsk }: AskButtonProps): ReactNode {
  const words = labels[useLocale()];
  const { showGuide, showPane } = useWorkspace();
  const { shown, partial } = useDebugTools();
  // The staff would run the lab's own test with the student's own files.
  if (!shown || partial?.kind === "scratch" || partial?.kind === "mixed") return null;

  function ask(): void {
    onAsk({ result, files: shown!.files, seed: shown!.seed });
    showGuide("help");
    showPane("instructions");
  }
  return (
    <Button size="small" onClick={ask}>
      {words.ask}
    </Button>
  );
}
