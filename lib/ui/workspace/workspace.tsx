"use client";
import type { ReactNode } from "react";
import { useAnnouncer } from "./announcer";
import { AssignmentBar } from "./assignment-bar";
import { BackupReminder } from "./backup-reminder";
import { type GuideTab, WorkspaceContext } from "./context";
import { ConflictDialog } from "./dialogs/conflict-dialog";
import { GuestDialog } from "./dialogs/guest-dialog";
import { HistoryDialog } from "./dialogs/history-dialog";
import { PassedDialog } from "./dialogs/passed-dialog";
import { ResetDialog } from "./dialogs/reset-dialog";
import { SettingsDialog } from "./dialogs/settings-dialog";
import { ShortcutsDialog } from "./dialogs/shortcuts-dialog";
import { SolutionDialog } from "./dialogs/solution-dialog";
import { DockPane } from "./dock/dock-pane";
import { EarlyScope } from "./early-scope";
import { EditorPane } from "./editor-pane";
import { ExperimentDialog } from "./experiment/invitation";
import { Guide, type GuideContents } from "./guide";
import { Header } from "./header";
import { Panes } from "./panes";
import { ResultsPane } from "./results/results-pane";
import { SubmitReminder } from "./submit-reminder";
import { useCommands } from "./use-commands";
import { useCopyRun } from "./use-copy-run";
import { presentPanes } from "./use-panes";
import { useSubmitRequest } from "./use-submit-request";
import { useWorkspaceValue, type WorkspaceInput } from "./use-workspace-value";
import { useWords } from "./words";
import styles from "./workspace.module.css";

/**
 * A lab's workspace: instructions, code and results. It runs, stores and submits through
 * `services`.
 */
export function Workspace({
  guide,
  ...input
}: WorkspaceInput & { readonly guide: GuideContents }): ReactNode {
  const t = useWords().pane;
  const { announce, region } = useAnnouncer();
  const value = useWorkspaceValue(input, announce);
  useCommands(value);
  useSubmitRequest(value);
  useCopyRun(value);
  const hasHints = guide.hints.length > 0;
  const guideTabs: GuideTab[] = ["task"];
  if (hasHints) guideTabs.push("hints");
  if (guide.lesson) guideTabs.push("lesson");
  if (input.help?.tab) guideTabs.push("help");
  return (
    <WorkspaceContext value={value}>
      <div className={styles.workspace}>
        <nav className={styles.skip} aria-label={t.skipTo}>
          {presentPanes(value).map((pane) => (
            <a key={pane} href={`#workspace-${pane}`} onClick={() => value.showPane(pane)}>
              {t[pane]}
            </a>
          ))}
        </nav>
        <Header reports={guide.reports} />
        <AssignmentBar />
        {input.help?.banner}
        <SubmitReminder />
        <BackupReminder />
        <Panes
          guideTabs={guideTabs}
          contents={{
            instructions: <Guide {...guide} />,
            editor: <EditorPane />,
            results: (
              <EarlyScope>
                <ResultsPane />
              </EarlyScope>
            ),
            dock: <DockPane />,
          }}
        />
        {region}
      </div>
      <SolutionDialog hasHints={hasHints} />
      <PassedDialog />
      <SettingsDialog />
      <ShortcutsDialog />
      <ConflictDialog />
      <HistoryDialog />
      <ResetDialog />
      <ExperimentDialog />
      <GuestDialog />
    </WorkspaceContext>
  );
}
