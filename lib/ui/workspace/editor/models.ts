import type * as monaco from "monaco-editor";
import type { EditorFiles } from "../file-store";
import { changesBetween } from "./changes";
import { LinkedUndo } from "./linked-undo";
import { positionOf } from "./plain-text";
import type { MonacoApi } from "./themes";

export function uriOf(api: MonacoApi, path: string): monaco.Uri {
  return api.Uri.parse(`file:///${path}`);
}

/** The path of a lab's file or a library's declarations. Undefined for any other model, such as one side of a comparison. */
export function pathOf(uri: monaco.Uri): string | undefined {
  return uri.scheme === "file" ? uri.path.slice(1) : undefined;
}

/** The declarations that have been loaded, by path. */
export const libraries = new Map<string, string>();

/** Creates the model for a library's declarations, if `path` names some and it does not exist yet. */
export function loadLibrary(api: MonacoApi, path: string): void {
  const uri = uriOf(api, path);
  const library = libraries.get(path);
  if (library && !api.editor.getModel(uri)) api.editor.createModel(library, "typescript", uri);
}

/** If a model holds a library's declarations, reverts every change to it. */
function protectLibrary(model: monaco.editor.ITextModel): void {
  const library = libraries.get(pathOf(model.uri) ?? "");
  if (!library) return;
  model.onDidChangeContent(({ isFlush }) => {
    if (!isFlush) queueMicrotask(() => model.setValue(library));
  });
}

/**
 * Creates a Monaco model for every file, so that imports between files resolve, and keeps models
 * and store in sync. A replaced text reaches its model as small edits, which preserves the cursor
 * and the undo history. Returns a function that disposes of the models.
 */
export function bindModels(
  api: MonacoApi,
  files: EditorFiles,
  readonly: ReadonlySet<string>,
): () => void {
  const models = Object.keys(files.get()).map((path) => {
    const model =
      api.editor.getModel(uriOf(api, path)) ??
      api.editor.createModel(files.shown(path), "typescript", uriOf(api, path));
    model.updateOptions({ tabSize: 2, insertSpaces: true });
    return { path, model };
  });

  function syncModels(): void {
    for (const { path, model } of models) {
      const before = model.getValue(api.editor.EndOfLinePreference.LF);
      const changes = changesBetween(before, files.shown(path));
      if (changes.length === 0) continue;
      const toPosition = (offset: number) => {
        const { line, column } = positionOf(before, offset);
        return new api.Position(line, column);
      };
      model.pushStackElement();
      model.pushEditOperations(
        [],
        changes.map(({ from, to, text }) => ({
          range: api.Range.fromPositions(toPosition(from), toPosition(to)),
          text,
        })),
        () => null,
      );
      model.pushStackElement();
    }
  }

  syncModels();
  const unsubscribe = files.subscribe(syncModels);

  const linkedUndo = new LinkedUndo(files, (path, direction) => {
    void api.editor.getModel(uriOf(api, path))?.[direction]();
  });
  const listeners = models.map(({ path, model }) =>
    model.onDidChangeContent(({ isUndoing, isRedoing }) => {
      const text = model.getValue(api.editor.EndOfLinePreference.LF);
      // Renaming a symbol edits every file that uses it. A given file is changed back.
      if (readonly.has(path)) queueMicrotask(syncModels);
      else if (isUndoing) linkedUndo.applyStep(path, text, "undo");
      else if (isRedoing) linkedUndo.applyStep(path, text, "redo");
      else files.edit(path, text);
    }),
  );
  // Renaming also edits a library's declarations, which no undo in the student's files would reach.
  listeners.push(api.editor.onDidCreateModel(protectLibrary));

  // A peek view is an editor of its own, and shows other files than the editor that opened it.
  listeners.push(
    api.editor.onDidCreateEditor((editor) =>
      editor.onDidChangeModel(({ newModelUrl }) => {
        const path = newModelUrl ? pathOf(newModelUrl) : undefined;
        if (path !== undefined)
          editor.updateOptions({ readOnly: readonly.has(path) || !(path in files.get()) });
      }),
    ),
  );

  return () => {
    unsubscribe();
    linkedUndo.dispose();
    for (const listener of listeners) listener.dispose();
    for (const { model } of models) model.dispose();
  };
}
