import type * as monaco from "monaco-editor/editor";

export type MonacoApi = typeof monaco;

/** Name of the theme made of the page's current tokens. */
export const themeName = "reconcile";

/**
 * Returns a function that reads a CSS color variable as six hexadecimal digits, which Monaco needs.
 * A build may shorten a color to "#fff", and a canvas expands it again.
 */
function createTokenReader(): (name: string) => string {
  const style = getComputedStyle(document.documentElement);
  const canvas = document.createElement("canvas").getContext("2d");
  return (name) => {
    const value = style.getPropertyValue(name).trim();
    if (!canvas) return value;
    canvas.fillStyle = value;
    return canvas.fillStyle;
  };
}

/** Defines and sets Monaco's theme from the page's tokens: call it again when the page changes between light and dark. */
function applyTheme(api: MonacoApi): void {
  const token = createTokenReader();
  const dark = document.documentElement.dataset.theme === "dark";
  // Chinese has no italics; a browser would only slant it.
  const isChinese = document.documentElement.lang.startsWith("zh");

  const rule = (name: string, color: string, fontStyle?: string) => ({
    token: name,
    foreground: token(color).slice(1),
    ...(fontStyle && { fontStyle }),
  });
  api.editor.defineTheme(themeName, {
    base: dark ? "vs-dark" : "vs",
    inherit: true,
    rules: [
      rule("", "--ink-1"),
      rule("comment", "--ink-3", isChinese ? undefined : "italic"),
      rule("keyword", "--accent"),
      rule("string", "--ok"),
      rule("regexp", "--fail"),
      rule("number", "--fig-store"),
      rule("type", "--fig-queue"),
      rule("identifier", "--ink-1"),
      // Monaco's tokenizer calls every name outside ASCII invalid. The type checker marks real errors.
      rule("invalid", "--ink-1"),
      rule("delimiter", "--ink-2"),
    ],
    colors: {
      "editor.background": token("--surface-1"),
      "editor.foreground": token("--ink-1"),
      "editorLineNumber.foreground": token("--ink-3"),
      "editorLineNumber.dimmedForeground": token("--ink-3"),
      "editorLineNumber.activeForeground": token("--ink-1"),
      "editor.lineHighlightBackground": token("--surface-2"),
      "editor.lineHighlightBorder": token("--surface-2"),
      "editor.selectionBackground": token("--accent-soft"),
      "editorCursor.foreground": token("--accent"),
      "editorWidget.background": token("--surface-2"),
      "editorWidget.border": token("--line"),
      "editorSuggestWidget.selectedBackground": token("--accent-soft"),
      "editorSuggestWidget.selectedForeground": token("--ink-1"),
      "editorSuggestWidget.highlightForeground": token("--accent"),
      "editorSuggestWidget.focusHighlightForeground": token("--accent"),
      "editorHoverWidget.background": token("--surface-2"),
      "editorHoverWidget.border": token("--line"),
      "editorError.foreground": token("--fail"),
      "editorWarning.foreground": token("--warn"),
      "editorGutter.background": token("--surface-1"),
      "peekView.border": token("--accent"),
      "peekViewTitle.background": token("--surface-2"),
      "peekViewEditor.background": token("--surface-0"),
      "peekViewEditorGutter.background": token("--surface-0"),
      "peekViewEditor.matchHighlightBackground": token("--warn-soft"),
      "peekViewResult.background": token("--surface-2"),
      "peekViewResult.matchHighlightBackground": token("--warn-soft"),
      focusBorder: token("--focus"),
      // Faded code would have too little contrast on the current line. Dashes mark unused names.
      "editorUnnecessaryCode.opacity": "#000000",
      "editorUnnecessaryCode.border": token("--line-strong"),
      ...Object.fromEntries(
        [1, 2, 3, 4, 5, 6].map((level) => [
          `editorBracketHighlight.foreground${level}`,
          token("--ink-2"),
        ]),
      ),
      "scrollbarSlider.background": `${token("--line-strong")}55`,
      "diffEditor.insertedTextBackground": `${token("--ok")}33`,
      "diffEditor.removedTextBackground": `${token("--fail")}33`,
      "diffEditor.insertedLineBackground": `${token("--ok")}1a`,
      "diffEditor.removedLineBackground": `${token("--fail")}1a`,
    },
  });

  api.editor.setTheme(themeName);
}

/** Follows the page's theme. Returns a function that stops following it. */
export function followTheme(api: MonacoApi): () => void {
  applyTheme(api);
  const observer = new MutationObserver(() => applyTheme(api));
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ["data-theme"] });
  return () => observer.disconnect();
}
