"use client";
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from "react";
import type { Drafts, DraftStatus } from "@/lib/contract/work";
import { bindDrafts } from "./bind-drafts";
import type { FileStore } from "./file-store";

const initialStatus: DraftStatus = { state: "device" };

export interface DraftControl {
  /** False until the stored draft is in the editor: before that nothing may be typed, or it would be lost. */
  readonly loaded: boolean;
  /** The student had no draft of this lab, and their account has confirmed that. */
  readonly isNew: boolean;
}

/** The drafts of the lab that is open, bound to its files. */
export function useDrafts(drafts: Drafts, files: FileStore): DraftControl {
  const [found, setFound] = useState<boolean>();
  useEffect(() => bindDrafts(drafts, files, setFound), [drafts, files]);

  const [isNew, setNew] = useState(false);
  useEffect(() => {
    function check(): void {
      const { isEmpty, state } = drafts.status();
      if (isEmpty && state === "server") setNew(true);
    }

    check();
    return drafts.subscribe(check);
  }, [drafts]);

  return { loaded: found !== undefined, isNew: found === false && isNew };
}

/**
 * The draft's save status. It changes twice with every edit, so only the components that show it
 * should use this hook.
 */
export function useDraftStatus(drafts: Drafts): DraftStatus {
  const subscribe = useCallback(
    (listener: () => void) => drafts.subscribe(() => listener()),
    [drafts],
  );
  // The store may make a new object at each call; React wants the same one while nothing has changed.
  const lastStatus = useRef(initialStatus);
  const read = useCallback(() => {
    const latest = drafts.status();
    if (!sameStatus(lastStatus.current, latest)) lastStatus.current = latest;
    return lastStatus.current;
  }, [drafts]);
  return useSyncExternalStore(subscribe, read, () => initialStatus);
}

function sameStatus(a: DraftStatus, b: DraftStatus): boolean {
  const haveSameFields = <T extends object>(
    one: T | undefined,
    other: T | undefined,
    keys: readonly (keyof T)[],
  ) => one === other || (!!one && !!other && keys.every((key) => one[key] === other[key]));
  return (
    haveSameFields(a, b, ["state", "isEmpty", "problem", "link", "reason"]) &&
    haveSameFields(a.conflict, b.conflict, [
      "here",
      "hereSavedAt",
      "there",
      "thereSavedAt",
      "thereBrowser",
    ])
  );
}
