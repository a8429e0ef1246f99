import type * as monaco from "monaco-editor";
import type { CodeFixAction, FileTextChanges } from "typescript";
import type { MonacoApi } from "./themes";

const formatOptions = {
  convertTabsToSpaces: true,
  tabSize: 2,
  indentSize: 2,
  newLineCharacter: "\n",
  insertSpaceAfterCommaDelimiter: true,
  insertSpaceAfterKeywordsInControlFlowStatements: true,
  insertSpaceAfterOpeningAndBeforeClosingNonemptyBraces: true,
  insertSpaceBeforeAndAfterBinaryOperators: true,
};

/**
 * Offers those of TypeScript's quick fixes that change only the open file. Monaco's own provider
 * also offers a fix for another file, such as a missing method or export, and writes it into the
 * open one. Returns a function that ends the offer.
 */
export function offerQuickFixes(api: MonacoApi): () => void {
  const provider = api.languages.registerCodeActionProvider("typescript", {
    async provideCodeActions(model, range, { markers }) {
      const start = model.getOffsetAt(range.getStartPosition());
      const end = model.getOffsetAt(range.getEndPosition());
      const codes = markers.map(({ code }) => Number(code)).filter(Number.isInteger);
      if (codes.length === 0) return undefined;
      const getWorker = await api.typescript.getTypeScriptWorker();
      const worker = await getWorker(model.uri);
      const fixes: readonly CodeFixAction[] = await worker.getCodeFixesAtPosition(
        model.uri.toString(),
        start,
        end,
        codes,
        formatOptions,
      );
      // A request can outlast its file.
      if (model.isDisposed()) return undefined;
      const isHere = ({ fileName }: FileTextChanges): boolean => fileName === model.uri.toString();
      const actions = fixes
        .filter(({ changes }) => changes.length > 0 && changes.every(isHere))
        .map(({ description, changes }) => ({
          title: description,
          kind: "quickfix",
          diagnostics: markers,
          edit: { edits: changes.flatMap((change) => listEdits(api, model, change)) },
        }));
      return { actions, dispose: () => {} };
    },
  });
  return () => provider.dispose();
}

function listEdits(
  api: MonacoApi,
  model: monaco.editor.ITextModel,
  { textChanges }: FileTextChanges,
): monaco.languages.IWorkspaceTextEdit[] {
  return textChanges.map(({ span, newText }) => {
    const start = model.getPositionAt(span.start);
    const end = model.getPositionAt(span.start + span.length);
    return {
      resource: model.uri,
      versionId: model.getVersionId(),
      textEdit: { range: api.Range.fromPositions(start, end), text: newText },
    };
  });
}
