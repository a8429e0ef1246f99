"use client";
import { type RefObject, useRef, useState } from "react";
import type { Position } from "@/lib/contract/report";
import { scratchFile } from "@/lib/contract/scratch-test";
import type { PaneName } from "./context";
import type { EditorHandle } from "./editor/types";
import { createStored, useStored } from "./stored";
import type { WorkspaceLab } from "./types";

/** A place that the editor should show. */
export interface Target extends Position {
  /** Whether the editor takes the focus. */
  readonly focus: boolean;
}

export interface Navigation {
  /** The open file: one of the lab's, or a library's declarations. */
  readonly activePath: string;
  /** The files opened in this visit, the most recent first. */
  readonly recentPaths: readonly string[];
  /** False until a file of this lab has been opened in this browser. */
  readonly hasLastFile: boolean;
  /** Opens a file, and moves its cursor to `at`. The focus and the pane in front do not change. */
  readonly openFile: (path: string, at?: Position) => void;
  /** Removes the tab of a file that is not the lab's. */
  readonly closeFile: (path: string) => void;
  /** Shows a place in the code, and puts the cursor and the focus there. */
  readonly goTo: (at: Position) => void;
  /** Returns to where the cursor was before the last jump. Undefined if there was none. */
  readonly back: (() => void) | undefined;
  readonly forward: (() => void) | undefined;
  /** Set until the editor has shown it and called `reachTarget`. */
  readonly target: Target | undefined;
  readonly reachTarget: () => void;
  readonly editorRef: RefObject<EditorHandle | null>;
}

/**
 * Which file is open, and the history of jumps between places in the code.
 *
 * @param showsLibraries whether the editor can open declarations that are not among the lab's files
 */
export function useNavigation(
  lab: WorkspaceLab,
  showPane: (pane: PaneName) => void,
  showsLibraries: boolean,
): Navigation {
  const [stored] = useState(() => createStored(`reconcile.file.${lab.id}`, "", String));
  const [lastFile, setLastFile] = useStored(stored);
  const [recent, setRecent] = useState<readonly string[]>([]);
  const [history, setHistory] = useState<Record<"back" | "forward", readonly Position[]>>({
    back: [],
    forward: [],
  });
  const [target, setTarget] = useState<Target>();
  const editorRef = useRef<EditorHandle>(null);

  const isLabFile = (path: string) => lab.files.some((file) => file.path === path);
  const canShow = (path: string) => showsLibraries || isLabFile(path) || path === scratchFile;
  const recentPaths = recent.filter(canShow);
  const activePath = recentPaths[0] ?? (isLabFile(lastFile) ? lastFile : lab.files[0]?.path) ?? "";
  const getCursorPosition = (): Position => ({
    file: activePath,
    line: 1,
    column: 1,
    ...editorRef.current?.cursor(),
  });

  function show(path: string, at?: Target): void {
    if (isLabFile(path)) setLastFile(path);
    setRecent([...new Set([path, activePath, ...recent])]);
    setTarget(at);
  }

  function jump(path: string, at?: Target): void {
    // Without an editor, this is the page choosing where to start.
    if (editorRef.current && (path !== activePath || at?.focus))
      setHistory({ back: [...history.back, getCursorPosition()], forward: [] });
    show(path, at);
  }

  function createHistoryMove(
    from: "back" | "forward",
    to: "back" | "forward",
  ): (() => void) | undefined {
    const place = history[from].findLast(({ file }) => canShow(file));
    if (!place) return undefined;
    return () => {
      const rest = history[from].slice(0, history[from].indexOf(place));
      setHistory({ ...history, [from]: rest, [to]: [...history[to], getCursorPosition()] });
      show(place.file, { ...place, focus: true });
    };
  }

  return {
    activePath,
    recentPaths: [...new Set([activePath, ...recentPaths])],
    hasLastFile: lastFile !== "",
    openFile: (path, at) => jump(path, at && { ...at, focus: false }),
    closeFile(path) {
      const without = (places: readonly Position[]) => places.filter(({ file }) => file !== path);
      setRecent(recent.filter((each) => each !== path));
      setHistory({ back: without(history.back), forward: without(history.forward) });
    },
    goTo(at) {
      showPane("editor");
      jump(at.file, { ...at, focus: true });
    },
    back: createHistoryMove("back", "forward"),
    forward: createHistoryMove("forward", "back"),
    target,
    reachTarget: () => setTarget(undefined),
    editorRef,
  };
}
