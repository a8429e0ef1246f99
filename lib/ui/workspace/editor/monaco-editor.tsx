"use client";
import { Editor } from "@monaco-editor/react";
import type * as monaco from "monaco-editor";
import {
  type RefObject,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from "react";
import { useWorkspace } from "../context";
import { editorPreferences } from "../preferences";
import { useStored } from "../stored";
import { showMarks } from "./diagnostics";
import styles from "./editor.module.css";
import { loadLibrary, pathOf } from "./models";
import { lineHeightOf, minDigits, verticalPadding, wrapsAfter, wrapsBefore } from "./text-layout";
import { type MonacoApi, themeName } from "./themes";
import type { EditorProps } from "./types";
import { useCommentKey } from "./use-comment-key";
import { useReveal } from "./use-reveal";
import { useValueMarks } from "./use-value-marks";

interface Props extends EditorProps {
  readonly api: MonacoApi;
  /** The element that shows the code until the editor does. */
  readonly previewRef: RefObject<HTMLElement | null>;
  readonly onShown: (isShown: boolean) => void;
}

/** The full editor, over models that `useMonaco` keeps. */
export function MonacoEditor({ api, path, label, readonly, ref, previewRef, onShown }: Props) {
  const { marks, run, goTo } = useWorkspace();
  const [preferences] = useStored(editorPreferences);
  const [editor, setEditor] = useState<monaco.editor.IStandaloneCodeEditor | null>(null);

  useImperativeHandle(
    ref,
    () => ({
      focus: () => editor?.focus(),
      undoOrRedo(direction) {
        editor?.focus();
        editor?.trigger("keyboard", direction, {});
      },
      cursor() {
        const at = editor?.getPosition();
        return at ? { line: at.lineNumber, column: at.column } : undefined;
      },
      reveal(lineNumber, column, focus = true) {
        // Its pane may have been hidden until now.
        editor?.layout();
        editor?.setPosition({ lineNumber, column });
        // A stage's start gets room below it, because the student is about to write there.
        const scroll = focus ? "revealPositionInCenterIfOutsideViewport" : "revealPositionInCenter";
        editor?.[scroll]({ lineNumber, column }, api.editor.ScrollType.Immediate);
        if (focus) editor?.focus();
      },
    }),
    [api, editor],
  );
  useReveal(editor !== null);

  // This runs after `useReveal`, because the student may have scrolled the preview since.
  useEffect(() => {
    if (!editor) return;
    if (previewRef.current) replacePreview(editor, previewRef.current);
    onShown(true);
    return () => onShown(false);
  }, [editor, previewRef, onShown]);

  useValueMarks(api, editor, path);
  // Before <Editor> switches to the path, or it would create an empty model.
  useLayoutEffect(() => loadLibrary(api, path), [api, path]);
  // Monaco asks its host to open a definition or a reference.
  const open = useEffectEvent(goTo);

  useEffect(() => {
    const opener = api.editor.registerEditorOpener({
      openCodeEditor(_source, uri, place = { lineNumber: 1, column: 1 }) {
        const file = pathOf(uri);
        if (file === undefined) return false;
        const at = "column" in place ? place : api.Range.getStartPosition(place);
        open({ file, line: at.lineNumber, column: at.column });
        return true;
      },
    });
    return () => opener.dispose();
  }, [api]);

  useEffect(
    () => showMarks(api, marks, { line: styles.markLine ?? "", glyph: styles.markGlyph ?? "" }),
    [api, marks],
  );

  // Suggestions would cover the results. The end of a long run leaves them alone: the student may be typing again.
  const wasRunning = useRef(false);

  useEffect(() => {
    if (!wasRunning.current) editor?.trigger("run", "hideSuggestWidget", {});
    wasRunning.current = run.state.phase === "running";
  }, [editor, run.state]);

  // All editors of a page share this option, so it is updated here and not passed at creation.
  useEffect(
    () => editor?.updateOptions({ tabFocusMode: preferences.tabLeaves.monaco }),
    [editor, preferences.tabLeaves.monaco],
  );

  useCommentKey(editor);
  // Making options forces the page's styles to be computed, and new ones make Monaco check all of its own.
  const { fontSize, wrap } = preferences;
  const options = useMemo(
    () => editorOptions({ label, readonly, fontSize, wrap }),
    [label, readonly, fontSize, wrap],
  );

  return (
    <Editor
      path={`file:///${path}`}
      theme={themeName}
      // Monaco puts its context menu beside the editor, where only this class gives it the theme's colors.
      className="monaco-component"
      keepCurrentModel
      loading={null}
      onMount={setEditor}
      options={options}
    />
  );
}

/** Takes over the preview's scroll position and focus. */
function replacePreview(editor: monaco.editor.IStandaloneCodeEditor, preview: HTMLElement): void {
  const isHidden = preview.clientHeight === 0;
  if (isHidden) return;
  editor.layout();
  // The editor knows the width of its lines only after it has drawn them.
  editor.render();
  editor.setScrollPosition({ scrollTop: preview.scrollTop, scrollLeft: preview.scrollLeft });
  if (preview === document.activeElement) editor.focus();
}

/** Options that editor and comparison share. */
export function editorOptions(settings: {
  label: string;
  readonly: boolean;
  fontSize: number;
  wrap: boolean;
}): monaco.editor.IStandaloneEditorConstructionOptions {
  const reducesMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  return {
    ariaLabel: settings.label,
    readOnly: settings.readonly,
    domReadOnly: settings.readonly,
    // With an EditContext, the focus is on a div, and extensions such as Vimium take the typed letters.
    editContext: false,
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue("--font-mono"),
    fontSize: settings.fontSize,
    lineHeight: lineHeightOf(settings.fontSize),
    fontLigatures: false,
    wordWrap: settings.wrap ? "on" : "off",
    wordWrapBreakAfterCharacters: wrapsAfter,
    wordWrapBreakBeforeCharacters: wrapsBefore,
    automaticLayout: true,
    fixedOverflowWidgets: true,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    glyphMargin: true,
    lineNumbersMinChars: minDigits,
    padding: { top: verticalPadding, bottom: verticalPadding },
    renderLineHighlight: "line",
    overviewRulerBorder: false,
    smoothScrolling: false,
    cursorBlinking: reducesMotion ? "solid" : "blink",
    // Monaco would otherwise flag Chinese punctuation as look-alike characters.
    unicodeHighlight: { ambiguousCharacters: false },
    quickSuggestionsDelay: 80,
    // Enter starts a new line, unless the suggestion would change the text.
    acceptSuggestionOnEnter: "smart",
    // Where TypeScript suggests nothing, as for a new name, Monaco would offer any word of any file.
    wordBasedSuggestions: "off",
    // With swapped letters allowed, a new field `count` would match `constructor`.
    suggest: { filterGraceful: false },
    // The arrow keys would otherwise circle through a function's overloads, and never leave the line.
    parameterHints: { cycle: false },
    // "Paste as" puts text in a while later: a run that was started at once would miss it, and whoever goes on typing would lose it.
    pasteAs: { enabled: false },
  };
}
