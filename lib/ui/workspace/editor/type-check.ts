import type * as monaco from "monaco-editor";
import { missingFeatures } from "@/lib/contract/language/newer-features";
import type { Locale } from "@/lib/i18n/locales";
import type { EditorFiles } from "../file-store";
import { withImporters } from "./importers";
import { checkLanguage } from "./language-check";
import { uriOf } from "./models";
import type { MonacoApi } from "./themes";
import type { TypeChecker } from "./typescript/checker";
import type { Diagnostic } from "./typescript/service";

/** The pause in typing after which types are checked, in ms. */
const pauseMs = 500;

/**
 * Keeps the type errors of all files up to date, also where the cause is in another file. Returns a
 * function that stops it.
 * @param onChecked is called whenever all files have been checked
 */
export function checkTypes(
  api: MonacoApi,
  checker: TypeChecker,
  files: EditorFiles,
  locale: Locale,
  onChecked: () => void,
  hasTimers = false,
): () => void {
  const missing = missingFeatures(globalThis);
  let text = files.get();
  let pending = new Set(Object.keys(text));
  let timer = setTimeout(start);

  function start(): void {
    // If the worker fails, the files stay pending and are checked after the next edit.
    const paths = pending;
    check(paths).catch((error: unknown) => {
      // A pass that outlives its editor finds its files gone.
      if (paths === pending) console.error("Could not check types:", error);
    });
  }

  /** One file at a time, so that an edit can end the pass by replacing `pending`. */
  async function check(paths: Set<string>): Promise<void> {
    for (const path of paths) {
      const uri = uriOf(api, path);
      const found = await checker.ask("getDiagnostics", uri.path);
      const model = api.editor.getModel(uri);
      if (paths !== pending || !model) return;
      const file = {
        text: model.getValue(),
        definitionsAt: (offset: number) => checker.ask("getDefinitionAtPosition", uri.path, offset),
      };
      const all = await checkLanguage(file, found, missing, locale, hasTimers);
      if (paths !== pending || model.isDisposed()) return;
      api.editor.setModelMarkers(
        model,
        "types",
        all.map((one) => markerOf(api, model, one)),
      );
      paths.delete(path);
    }
    if (paths === pending) onChecked();
  }

  /** The checker's download may have failed while the browser was offline. */
  function restart(): void {
    if (pending.size > 0) start();
  }

  window.addEventListener("online", restart);

  const unsubscribe = files.subscribe(() => {
    const before = text;
    text = files.get();
    const changed = Object.keys(text).filter((path) => text[path] !== before[path]);
    pending = new Set([...withImporters(text, changed), ...pending]);
    clearTimeout(timer);
    timer = setTimeout(start, pauseMs);
  });

  return () => {
    unsubscribe();
    window.removeEventListener("online", restart);
    clearTimeout(timer);
    pending = new Set();
  };
}

function markerOf(
  api: MonacoApi,
  model: monaco.editor.ITextModel,
  {
    start = 0,
    length = 1,
    category,
    code,
    messageText,
    reportsUnnecessary,
    reportsDeprecated,
  }: Diagnostic,
): monaco.editor.IMarkerData {
  const { Warning, Error, Hint, Info } = api.MarkerSeverity;
  const from = model.getPositionAt(start);
  const to = model.getPositionAt(start + length);
  return {
    startLineNumber: from.lineNumber,
    startColumn: from.column,
    endLineNumber: to.lineNumber,
    endColumn: to.column,
    // In the order of TypeScript's DiagnosticCategory.
    severity: [Warning, Error, Hint][category] ?? Info,
    // Quick fixes are looked up by this code.
    ...(code > 0 && { code: String(code) }),
    message: flatten(messageText),
    tags: [
      ...(reportsUnnecessary ? [api.MarkerTag.Unnecessary] : []),
      ...(reportsDeprecated ? [api.MarkerTag.Deprecated] : []),
    ],
  };
}

/** A message followed by its explanations, each indented below what it explains. */
function flatten(message: Diagnostic["messageText"], indent = ""): string {
  if (typeof message === "string") return message;
  const reasons = (message.next ?? []).map((reason) => flatten(reason, `${indent}  `));
  return [indent + message.messageText, ...reasons].join("\n");
}
