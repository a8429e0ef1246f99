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
        const heading = group && stageHeading(group.title);
        heading?.scrollIntoView({ block: "start" });
        heading?.focus({ preventScroll: true });
      });
    },
    [lab, files, openFile, showPane, showGuide],
  );
}

/**
 * The heading of a stage in the instructions or hints, whichever is in front. It can take the focus,
 * so that a screen reader continues there. Either language matches, because the text may be untranslated.
 */
export function stageHeading({ en, zh }: Text): HTMLElement | undefined {
  const names = [en, zh].map(stageName);
  const headings = document.querySelectorAll<HTMLElement>("#workspace-instructions h2");
  const heading = [...headings].find((each) => {
    const text = each.textContent.trim();
    const isInFront = each.offsetParent !== null;
    return (
      isInFront &&
      names.some((name) => text.startsWith(name) && !/^\d/.test(text.slice(name.length)))
    );
  });
  if (heading) heading.tabIndex = -1;
  return heading;
}
