"use client";
import { useLayoutEffect, useState } from "react";
import { exerciseFile } from "@/lib/contract/exercise";
import { itemPrefix, type WorkItems } from "@/lib/contract/work-items";
import { createFileStore, type FileStore } from "../workspace/file-store";
import { useItems } from "../workspace/use-items";

export interface SavedExercise {
  readonly files: FileStore;
  /** Nothing may be typed before the stored code is in the editor. */
  readonly isLoaded: boolean;
  readonly isSolved: boolean;
  /** The key of the item that holds the code. */
  readonly itemKey: string;
  markSolved(): void;
}

/**
 * The reader's code, and whether it has ever passed.
 * @param name unique among the course's exercises; without it, the browser keeps nothing
 */
export function useSavedExercise(
  items: WorkItems,
  name: string | undefined,
  starter: string,
): SavedExercise {
  const [files] = useState(() => createFileStore({ [exerciseFile]: starter }, new Set()));
  const [hasPassed, setPassed] = useState(false);
  const { isLoaded, texts } = useItems(items);
  const key = itemPrefix.exercise + (name ?? "");
  const solvedKey = itemPrefix.solved + (name ?? "");

  useLayoutEffect(() => {
    if (!name) return;
    const show = (): void => files.edit(exerciseFile, items.state().texts[key] ?? starter);
    show();
    const stops = [
      items.subscribe(show),
      files.subscribe(() => {
        const edited = files.get()[exerciseFile] ?? "";
        // An unedited starter is not kept, so that the reader gets a later version of it.
        items.set({ [key]: edited === starter ? null : edited });
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [items, files, name, key, starter]);

  return {
    files,
    isLoaded,
    isSolved: hasPassed || solvedKey in texts,
    itemKey: key,
    markSolved: () => (name ? items.set({ [solvedKey]: "true" }) : setPassed(true)),
  };
}
