"use client";
import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useElapsed } from "@/lib/ui/primitives/use-elapsed";
import { useWorkspace } from "../context";
import { editorPreferences } from "../preferences";
import { useStored } from "../stored";
import { useWords } from "../words";
import { CodePreview } from "./code-preview";
import styles from "./editor.module.css";
import { MonacoEditor } from "./monaco-editor";
import { PlainEditor } from "./plain-editor";
import { useEditorLabel } from "./use-editor-label";

/**
 * Shows the editor that the reader chose, or the plain one if the full one fails to load.
 *
 * The full editor is Monaco, because CodeMirror has no TypeScript service. Monaco works poorly
 * with many screen readers and phones, so the plain editor has the same commands.
 */
export function CodeEditor() {
  const t = useWords().edit;
  const { monaco, activePath, isReadonly, editorRef, drafts } = useWorkspace();
  const common = { path: activePath, ref: editorRef };
  const [{ tabLeaves }] = useStored(editorPreferences);
  const labelOf = useEditorLabel(tabLeaves.monaco);
  const previewRef = useRef<HTMLDivElement>(null);
  const [isMonacoShown, setMonacoShown] = useState(false);
  const isPlain = drafts.loaded && (monaco.phase === "off" || monaco.phase === "failed");
  const isLoading = !isPlain && !isMonacoShown;

  return (
    <>
      {isPlain && monaco.phase === "failed" && (
        <Notice tone="warn" role="status">
          <p>{t.failed}</p>
          <Button size="small" onClick={monaco.retry}>
            {t.retry}
          </Button>
        </Notice>
      )}
      {/* Once the student is in the plain editor, the full one replaces it only on request. */}
      <div className={styles.frame} onFocus={monaco.phase === "failed" ? monaco.giveUp : undefined}>
        {monaco.phase === "ready" && (
          <MonacoEditor
            api={monaco.api}
            label={labelOf(activePath)}
            readonly={isReadonly(activePath)}
            previewRef={previewRef}
            onShown={setMonacoShown}
            {...common}
          />
        )}
        {isPlain && <PlainEditor {...common} />}
        {/* Until the draft has loaded, the files hold the starter and not the student's code. */}
        {isLoading && drafts.loaded && <CodePreview ref={previewRef} />}
        {isLoading && <Loading />}
      </div>
    </>
  );
}

/** How long the editor may load before the plain one is offered, in ms. */
const offerAfterMs = 4_000;

/** Loading never times out, because a slow connection may still deliver the full editor. */
function Loading() {
  const t = useWords().edit;
  const { monaco, drafts, editorRef } = useWorkspace();
  const slow = useElapsed(offerAfterMs);
  return (
    <div role="status" className={styles.loading}>
      <p>{t.loading}</p>
      {slow && drafts.loaded && monaco.phase === "loading" && (
        <Button
          size="small"
          onClick={() => {
            flushSync(monaco.giveUp);
            editorRef.current?.focus();
          }}
        >
          {t.plainMeanwhile}
        </Button>
      )}
    </div>
  );
}
