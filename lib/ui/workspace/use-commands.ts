"use client";
import { useEffect } from "react";
import { flushSync } from "react-dom";
import { type PaneName, paneNames, type WorkspaceValue } from "./context";
import type { Direction } from "./editor/types";
import { type Command, commandOf, isTypingTarget, useIsMac } from "./use-keyboard";
import { presentPanes } from "./use-panes";

/**
 * Carries out the workspace's key presses, before the editor sees them (Ctrl+Enter would add a line there). It listens
 * on the page as a whole, so that they work wherever the focus is; an open dialog keeps its keys to itself.
 */
export function useCommands(workspace: WorkspaceValue): void {
  const mac = useIsMac();
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const command = commandOf(event, isTypingTarget(event.target), mac);
      if (!command || !applies(command, workspace)) return;
      event.stopPropagation();
      // The browser gets this key. On Linux, the editor would take it to format the code.
      if (command === "developer-tools") return;
      event.preventDefault();
      if (command === "save" && workspace.copy) return;
      if (command === "save") workspace.save();
      else if (command === "run") workspace.run.start();
      else if (command === "stop") workspace.run.stop();
      else if (command === "values") workspace.values.showAtCursor();
      else if (command === "format") workspace.format();
      else if (command === "undo" || command === "redo") undoOrRedo(command, workspace);
      else if (command === "toggle-tab") workspace.toggleTab();
      else if (command === "open-file") openFileList(workspace);
      else if (command === "back") workspace.back?.();
      else if (command === "forward") workspace.forward?.();
      else if (command === "help") workspace.showDialog("shortcuts");
      else if (command === "maximize-pane") workspace.toggleMaximized(focusedPane() ?? "editor");
      else if (command === "collapse-pane") collapseFocusedPane(workspace);
      else focusPane(nextPane(command === "next-pane" ? 1 : -1, workspace), workspace);
    }
    window.addEventListener("keydown", onKeyDown, { capture: true });
    return () => window.removeEventListener("keydown", onKeyDown, { capture: true });
  }, [workspace, mac]);
}

function applies(command: Command, { dialog }: WorkspaceValue): boolean {
  // These two apply in a dialog too. Otherwise the browser would offer to save or print the page.
  if (dialog) return command === "save" || (command === "open-file" && dialog === "files");
  // Outside the editor, these keys move through the browser's history.
  if (command === "back" || command === "forward")
    return Boolean(document.activeElement?.closest("#workspace-editor"));
  // The editor cannot be collapsed, and on a Mac these keys type a letter there, such as Ç.
  if (command === "collapse-pane") return focusedPane() !== "editor";
  return true;
}

function undoOrRedo(direction: Direction, { showPane, editorRef }: WorkspaceValue): void {
  // On a narrow screen, the editor must be in front before it can take the focus.
  flushSync(() => showPane("editor"));
  editorRef.current?.undoOrRedo(direction);
}

function openFileList({ showPane, showDialog }: WorkspaceValue): void {
  showPane("editor");
  showDialog("files");
}

function focusedPane(): PaneName | undefined {
  return paneNames.find((pane) =>
    document.activeElement?.closest(`#workspace-${pane}, [data-front="${pane}"]`),
  );
}

function nextPane(step: 1 | -1, workspace: WorkspaceValue): PaneName {
  const panes = presentPanes(workspace);
  const focused = focusedPane();
  const focusedIndex = focused ? panes.indexOf(focused) : -1;
  const next =
    focusedIndex < 0
      ? step > 0
        ? 0
        : panes.length - 1
      : (focusedIndex + step + panes.length) % panes.length;
  return panes[next] ?? "instructions";
}

function collapseFocusedPane({ dock, collapse }: WorkspaceValue): void {
  const pane = focusedPane();
  if (pane === "dock") dock.close();
  else if (pane && pane !== "editor") collapse(pane);
}

function focusPane(pane: PaneName, workspace: WorkspaceValue): void {
  workspace.showPane(pane);
  // On a narrow screen, the pane becomes visible only in the next frame.
  requestAnimationFrame(() =>
    pane === "editor" && workspace.editorRef.current
      ? workspace.editorRef.current.focus()
      : document.getElementById(`workspace-${pane}`)?.focus(),
  );
}
