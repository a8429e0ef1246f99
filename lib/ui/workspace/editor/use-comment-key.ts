import type * as monaco from "monaco-editor";
import { useEffect } from "react";
import { isCommentKey, slashKeyCode, useIsMac } from "../use-keyboard";

/** Toggles comments on any keyboard layout. Monaco knows the key only where a US keyboard has it. */
export function useCommentKey(editor: monaco.editor.IStandaloneCodeEditor | null): void {
  const mac = useIsMac();
  useEffect(() => {
    const listener = editor?.onKeyDown((event) => {
      const isKnown = event.browserEvent.keyCode === slashKeyCode && !event.shiftKey;
      if (isKnown || !isCommentKey(event.browserEvent, mac)) return;
      event.preventDefault();
      event.stopPropagation();
      editor.trigger("keyboard", "editor.action.commentLine", {});
    });
    return () => listener?.dispose();
  }, [editor, mac]);
}
