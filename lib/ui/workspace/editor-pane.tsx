"use client";
import { Tabs } from "@base-ui/react/tabs";
import { Undo2, X } from "lucide";
import { useSyncExternalStore } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { classNames } from "@/lib/ui/primitives/class-names";
import { useWorkspace } from "./context";
import { CodeEditor } from "./editor/code-editor";
import { useWords } from "./words";
import styles from "./editor-pane.module.css";
import { EditorStatus } from "./editor-status";
import { ExperimentBar } from "./experiment/under-way";
import { FileBar } from "./files/file-bar";
import { ProblemsPanel } from "./problems-panel";
import { SaveNotice } from "./save-notice";
import { ScratchBar } from "./scratch/scratch-bar";
import { StarterNotice } from "./starter-notice";
import { SubmittedCode } from "./submitted-code";
import { Icon } from "../primitives/icon";

/** The pane with the file tabs, the editor and the list of problems. */
export function EditorPane() {
  const t = useWords();
  const { activePath, openFile } = useWorkspace();
  return (
    <section
      aria-label={t.pane.editor}
      id="workspace-editor"
      tabIndex={-1}
      translate="no"
      className={classNames("notranslate", styles.pane)}
    >
      <Tabs.Root
        value={activePath}
        onValueChange={(path) => openFile(String(path))}
        className={styles.tabs}
      >
        <FileBar />
        <ScratchBar />
        <ExperimentBar />
        <SubmittedCode />
        <ResetBar />
        <SaveNotice />
        <StarterNotice />
        <Tabs.Panel value={activePath} className={styles.panel} tabIndex={-1}>
          <CodeEditor />
        </Tabs.Panel>
      </Tabs.Root>
      <div className={styles.foot}>
        <ProblemsPanel />
        <EditorStatus />
      </div>
    </section>
  );
}

/** Offers to undo a reset, or the restoring of an earlier version. */
function ResetBar() {
  const t = useWords().reset;
  const { files, announce } = useWorkspace();
  const replaced = useSyncExternalStore(files.subscribe, files.replaced, () => undefined);
  if (replaced?.why !== "reset" && replaced?.why !== "restore") return null;
  return (
    <div className={styles.reset}>
      <span>{replaced.why === "reset" ? t.done : t.restored}</span>
      <Button
        size="small"
        onClick={() => {
          files.undo();
          announce(t.undone);
        }}
      >
        <Icon of={Undo2} /> {t.undo}
      </Button>
      <Button size="small" kind="quiet" iconOnly aria-label={t.dismiss} onClick={files.settle}>
        <Icon of={X} />
      </Button>
    </div>
  );
}
