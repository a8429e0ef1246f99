"use client";
import { useEffect } from "react";
import { useWorkspace } from "../context";
import { useHasKeyboard } from "../use-keyboard";
import { useLayout } from "../use-layout";

/** False while the editor's pane is behind another tab. */
export function useIsEditorVisible(): boolean {
  const { pane } = useWorkspace();
  const layout = useLayout();
  return layout === "tabs" ? pane === "editor" : layout !== undefined;
}

/** Shows the navigation's target in the editor, once that is ready and visible. A hidden editor can neither scroll nor take the focus. */
export function useReveal(isReady: boolean): void {
  const { target, reachTarget, editorRef, monaco } = useWorkspace();
  const isVisible = useIsEditorVisible();
  // The plain editor leaves the focus alone, so that a screen reader starts at the top of the page.
  const takesFreeFocus = useHasKeyboard() && monaco.phase === "ready";
  useEffect(() => {
    if (!target || !isReady || !isVisible) return;
    editorRef.current?.reveal(target.line, target.column, target.focus);
    if (takesFreeFocus && document.activeElement?.matches("body, main")) editorRef.current?.focus();
    reachTarget();
  }, [target, reachTarget, editorRef, isReady, isVisible, takesFreeFocus]);
}
