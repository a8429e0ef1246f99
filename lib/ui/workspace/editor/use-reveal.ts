"use client";
import { useEffect } from "react";
import { useWorkspace } from "../context";
import { useLayout } from "../use-layout";

/** Shows the navigation's target in the editor, once that is ready and visible. A hidden editor can neither scroll nor take the focus. */
export function useReveal(isReady: boolean): void {
  const { target, reachTarget, editorRef, pane } = useWorkspace();
  const layout = useLayout();
  const isVisible = layout === "tabs" ? pane === "editor" : layout !== undefined;
  useEffect(() => {
    if (!target || !isReady || !isVisible) return;
    editorRef.current?.reveal(target.line, target.column, target.focus);
    reachTarget();
  }, [target, reachTarget, editorRef, isReady, isVisible]);
}
