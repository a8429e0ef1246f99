"use client";
import { Tabs } from "@base-ui/react/tabs";
import { ArrowLeft, ArrowRight } from "lucide";
import { openProblemFiles } from "@/lib/contract/open-problem";
import { type ReactNode, useEffect, useRef } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { PaneButtons } from "../pane-buttons";
import { useHistoryKeys } from "../use-keyboard";
import { useWords } from "../words";
import styles from "./file-bar.module.css";
import { FileLabel } from "./file-label";
import { tabPaths } from "./file-list";
import { FilePicker } from "./file-picker";

/** The row above the editor: the list of all files, tabs for the open ones, and Back and Forward once there is a history. */
export function FileBar(): ReactNode {
  const t = useWords().files;
  const { lab, activePath, recentPaths, back, forward } = useWorkspace();
  const keys = useHistoryKeys();
  const list = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const row = list.current;
    if (!row) return;
    // It reports at once, and again when a hidden pane is shown.
    const sizes = new ResizeObserver(() =>
      row
        .querySelector("[aria-selected=true]")
        ?.scrollIntoView({ block: "nearest", inline: "nearest" }),
    );
    sizes.observe(row);
    return () => sizes.disconnect();
  }, [activePath]);

  // The open problem's files get a tab when they are opened, so that they take none from the stages.
  const optional = openProblemFiles(lab);
  const gradedFiles = lab.files.filter(({ path }) => !optional.includes(path));

  return (
    <div className={styles.bar}>
      <FilePicker />
      <Tabs.List ref={list} aria-label={t.open} className={styles.files}>
        {tabPaths(gradedFiles, recentPaths).map((path) => (
          <Tabs.Tab key={path} value={path} className={styles.file}>
            <FileLabel path={path} />
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {(back ?? forward) && (
        <>
          <Button
            size="small"
            kind="quiet"
            iconOnly
            aria-label={t.back}
            title={`${t.back} (${keys.back})`}
            disabled={!back}
            onClick={back}
          >
            <Icon of={ArrowLeft} />
          </Button>
          <Button
            size="small"
            kind="quiet"
            iconOnly
            aria-label={t.forward}
            title={`${t.forward} (${keys.forward})`}
            disabled={!forward}
            onClick={forward}
          >
            <Icon of={ArrowRight} />
          </Button>
        </>
      )}
      <PaneButtons pane="editor" />
    </div>
  );
}
