"use client";
import { useEffect, useEffectEvent, useRef } from "react";
import { stageStart, unwrittenStages } from "@/lib/contract/stage-code";
import type { FileStore } from "./file-store";
import type { WorkspaceLab } from "./types";
import type { Navigation } from "./use-navigation";

/**
 * Opens the lab at the first unwritten function of the current stage. A student who comes back keeps the file that they had open,
 * unless it belongs to a finished stage and they have not begun the next. Progress from other devices arrives late, so this follows
 * the stage until the student does something.
 *
 * @param stage undefined until the draft and the progress in this browser have loaded
 */
export function useOpeningPlace(
  lab: WorkspaceLab,
  files: FileStore,
  stage: string | undefined,
  { activePath, hasLastFile, openFile }: Navigation,
): void {
  const hasActed = useRef(false);
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ["pointerdown", "keydown", "input"]) {
      addEventListener(type, () => (hasActed.current = true), {
        capture: true,
        signal: listening.signal,
      });
    }
    return () => listening.abort();
  }, []);

  const isFirstVisit = useRef<boolean>(undefined);
  const open = useEffectEvent((id: string) => {
    isFirstVisit.current ??= !hasLastFile;
    const start = stageStart(lab, files.get(), id);
    const indexOfStage = (stageId?: string): number =>
      lab.groups.findIndex((group) => group.id === stageId);
    const openFileStageIndex = indexOfStage(
      lab.files.find(({ path }) => path === activePath)?.stage,
    );
    const isLeftOver =
      openFileStageIndex >= 0 &&
      openFileStageIndex < indexOfStage(id) &&
      unwrittenStages(lab, files.get()).includes(id);
    const mayLeaveFile = isFirstVisit.current || isLeftOver;
    if (start && !hasActed.current && (mayLeaveFile || start.file === activePath))
      openFile(start.file, "line" in start ? start : undefined);
    // The student was quicker. Remember the file that they started in.
    else if (!hasLastFile) openFile(activePath);
  });
  useEffect(() => {
    if (stage) open(stage);
  }, [stage]);
}
