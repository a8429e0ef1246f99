"use client";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { StaffNotes } from "@/app/[locale]/classes/_parts/staff-note";
import { type LabHelp, listAssignmentNotes, listNotesOn } from "@/lib/contract/class-help";
import type { TestReport } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as labels from "@/lib/i18n/messages/class-help-labels";
import { lazyPart } from "@/lib/ui/loading/lazy-part";
import { Button } from "@/lib/ui/primitives/button";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "@/lib/ui/workspace/context";
import { useDebugTools } from "@/lib/ui/workspace/debug/context";
import { lastRun } from "@/lib/ui/workspace/run-state";
import type { WorkspaceHelp } from "@/lib/ui/workspace/types";
import { useLocale } from "@/lib/ui/workspace/words";
import type { AskedFailure, HelpPanelProps } from "./help-panel.client";
import styles from "./help.module.css";

const HelpPanel = lazyPart(async () => (await import("./help-panel.client")).HelpPanel);

/** How often a page asks for replies while one of the student's questions waits, in ms. */
const pollMs = 20_000;

/** A class's help in a student's lab. @param refresh loads `help` again */
export function useLabHelp(
  help: LabHelp | undefined,
  locale: Locale,
  refresh: () => void,
): WorkspaceHelp | undefined {
  const [failure, setFailure] = useState<AskedFailure>();
  const isWaiting = help?.threads.some(({ state }) => state === "waiting") ?? false;
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setInterval(() => document.hidden || refresh(), pollMs);
    return () => clearInterval(timer);
  }, [isWaiting, refresh]);
  if (!help) return undefined;

  const words = labels[locale];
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
      panel: <LazyPanel help={help} failure={failure} setFailure={setFailure} refresh={refresh} />,
    },
    aboveTask: <StaffNotes locale={locale} notes={listAssignmentNotes(help.notes)} />,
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
      <Suspense>
        <HelpPanel {...props} isShown={isShown} />
      </Suspense>
    )
  );
}

interface AskButtonProps {
  readonly result: TestReport;
  readonly onAsk: (failure: AskedFailure) => void;
}

function AskButton({ result, onAsk }: AskButtonProps): ReactNode {
  const words = labels[useLocale()];
  const { showGuide, showPane, run } = useWorkspace();
  const { shown, partial } = useDebugTools();
  // The staff would run the lab's own test with the student's own files.
  if (!shown || partial?.kind === "scratch" || partial?.kind === "mixed") return null;

  function ask(): void {
    onAsk({ result, files: shown!.files, seed: shown!.seed, lastRun: lastRun(run.state) });
    showGuide("help");
    showPane("instructions");
  }
  return (
    <Button size="small" onClick={ask}>
      {words.ask}
    </Button>
  );
}
