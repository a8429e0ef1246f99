import type * as monaco from "monaco-editor";
import { languageHintsOwner } from "./language-hint-markers";
import { uriOf } from "./models";
import type { MonacoApi } from "./themes";
import type { Mark, Problem } from "./types";

/** The owner of the markers from the graders' compiler. It tells them from TypeScript's. */
const compilerOwner = "compiler";

/** Underlines each problem from the graders' compiler, to the end of the word or sign there. */
export function showProblems(
  api: MonacoApi,
  paths: readonly string[],
  problems: readonly Problem[],
): void {
  for (const path of paths) {
    const model = api.editor.getModel(uriOf(api, path));
    if (!model) continue;
    api.editor.setModelMarkers(
      model,
      compilerOwner,
      problems
        .filter(({ file }) => file === path)
        .map(({ line, column, message }) => {
          // The text may have become shorter since it was checked.
          const { lineNumber, column: start } = model.validatePosition({
            lineNumber: line,
            column,
          });
          const end =
            model.getWordAtPosition({ lineNumber, column: start })?.endColumn ?? start + 1;
          return {
            startLineNumber: lineNumber,
            startColumn: start,
            endLineNumber: lineNumber,
            endColumn: end,
            severity: api.MarkerSeverity.Error,
            message,
          };
        }),
    );
  }
}

/**
 * Drops the other markers on a line that has one from the graders' compiler. That one names the
 * cause, and TypeScript's "Invalid character" adds nothing.
 */
export function withoutEchoes<M extends Pick<monaco.editor.IMarker, "owner" | "startLineNumber">>(
  markers: readonly M[],
): readonly M[] {
  const explained = new Set(
    markers
      .filter(({ owner }) => owner === compilerOwner)
      .map(({ startLineNumber }) => startLineNumber),
  );
  return markers.filter(
    ({ owner, startLineNumber }) => owner === compilerOwner || !explained.has(startLineNumber),
  );
}

/**
 * Reports the problems in these files, now and after each change. Returns a function that stops it.
 */
export function watchProblems(
  api: MonacoApi,
  paths: readonly string[],
  report: (problems: readonly Problem[]) => void,
): () => void {
  const collect = () =>
    report(
      paths.flatMap((path) =>
        withoutEchoes(api.editor.getModelMarkers({ resource: uriOf(api, path) })).flatMap(
          (marker) => (marker.owner === languageHintsOwner ? [] : toProblems(api, path, marker)),
        ),
      ),
    );
  const subscription = api.editor.onDidChangeMarkers(collect);
  collect();
  return () => subscription.dispose();
}

function toProblems(api: MonacoApi, path: string, marker: monaco.editor.IMarker): Problem[] {
  const severity = {
    [api.MarkerSeverity.Error]: "error",
    [api.MarkerSeverity.Warning]: "warning",
  } as const;
  const level = severity[marker.severity as keyof typeof severity];
  // Suggestions ("declared but never read") are shown faded in the text; a list of them would hide what matters.
  return level
    ? [
        {
          file: path,
          line: marker.startLineNumber,
          column: marker.startColumn,
          severity: level,
          message: marker.message,
        },
      ]
    : [];
}

/**
 * Marks the lines that failures point at, in the text and in the margin. Returns a function that
 * removes the marks.
 */
export function showMarks(
  api: MonacoApi,
  marks: readonly Mark[],
  classes: { line: string; glyph: string },
): () => void {
  const cleanups = [...new Set(marks.map((mark) => mark.file))].map((path) => {
    const model = api.editor.getModel(uriOf(api, path));
    if (!model) return () => {};
    const ids = model.deltaDecorations(
      [],
      marks
        .filter((mark) => mark.file === path)
        .map((mark) => ({
          range: new api.Range(mark.line, 1, mark.line, 1),
          options: {
            isWholeLine: true,
            className: classes.line,
            glyphMarginClassName: classes.glyph,
            glyphMarginHoverMessage: { value: mark.label },
            stickiness: api.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges,
          },
        })),
    );
    return () => {
      if (!model.isDisposed()) model.deltaDecorations(ids, []);
    };
  });
  return () => cleanups.forEach((cleanup) => cleanup());
}
