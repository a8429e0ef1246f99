"use client";
import { useCallback } from "react";
import { stageStart } from "@/lib/contract/stage-code";
import { stageName } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import type { WorkspaceValue } from "./context";
import type { FileStore } from "./file-store";
import type { WorkspaceLab } from "./types";

type Ways = Pick<WorkspaceValue, "openFile" | "showPane" | "showGuide">;

/** Goes to a stage: scrolls the task to it, and opens its first unwritten function. */
export function useGoToStage(
  lab: WorkspaceLab,
  files: FileStore,
  say: (text: Text) => string,
  { openFile, showPane, showGuide }: Ways,
): (stage: string) => void {
  return useCallback(
    (stage) => {
      const group = lab.groups.find(({ id }) => id === stage);
      const start = stageStart(lab, files.get(), stage);
      if (start) openFile(start.file, "line" in start ? start : undefined);
      showPane("instructions");
      showGuide("task");
      // After they are in front: what is hidden cannot be scrolled to.
      requestAnimationFrame(() => {
        const heading = group && stageHeading(say(group.title));
        heading?.scrollIntoView({ block: "start" });
        heading?.focus({ preventScroll: true });
      });
    },
    [lab, files, say, openFile, showPane, showGuide],
  );
}

/** The heading of a stage in the instructions or hints, whichever is in front, by the stage's title; it can take the focus, from where a screen reader reads on. */
export function stageHeading(title: string): HTMLElement | undefined {
  const stage = stageName(title);
  const headings = document.querySelectorAll<HTMLElement>("#workspace-instructions h2");
  const heading = [...headings].find((each) => {
    const title = each.textContent.trim();
    const isInFront = each.offsetParent !== null;
    return isInFront && title.startsWith(stage) && !/^\d/.test(title.slice(stage.length));
  });
  if (heading) heading.tabIndex = -1;
  return heading;
}
