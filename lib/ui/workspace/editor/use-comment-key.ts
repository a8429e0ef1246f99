import type * as monaco from "monaco-editor";
import { useEffect } from "react";
import { isCommentKey, useIsMac } from "../use-keyboard";

/** Toggles comments on any keyboard layout. Monaco knows the key only where a US keyboard has it. */
export function useCommentKey(editor: monaco.editor.IStandaloneCodeEditor | null): void {
  const mac = useIsMac();
  useEffect(() => {
    const listener = editor?.onKeyDown((event) => {
      if (!isCommentKey(event.browserEvent, mac)) return;
      event.preventDefault();
      event.stopPropagation();
      editor.trigger("keyboard", "editor.action.commentLine", {});
    });
    return () => listener?.dispose();
  }, [editor, mac]);
}
