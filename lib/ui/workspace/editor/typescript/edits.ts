/** The edits that TypeScript proposes: quick fixes, and the indentation of a selection. */
import type * as monaco from "monaco-editor";
import type { FileTextChanges, FormatCodeSettings, TextChange } from "typescript";
import type { MonacoApi } from "../themes";
import { checkedModels, type TypeChecker } from "./checker";

const formatOptions: FormatCodeSettings = {
  convertTabsToSpaces: true,
  tabSize: 2,
  indentSize: 2,
  indentStyle: 2, // IndentStyle.Smart
  newLineCharacter: "\n",
  insertSpaceAfterCommaDelimiter: true,
  insertSpaceAfterSemicolonInForStatements: true,
  insertSpaceAfterKeywordsInControlFlowStatements: true,
  insertSpaceAfterFunctionKeywordForAnonymousFunctions: true,
  insertSpaceAfterOpeningAndBeforeClosingNonemptyBraces: true,
  insertSpaceBeforeAndAfterBinaryOperators: true,
};

type Model = monaco.editor.ITextModel;

function toOffsets(model: Model, range: monaco.Range): [start: number, end: number] {
  return [model.getOffsetAt(range.getStartPosition()), model.getOffsetAt(range.getEndPosition())];
}

function toEdit(checker: TypeChecker, model: Model, change: TextChange): monaco.languages.TextEdit {
  return { range: checker.rangeOf(model, change.span), text: change.newText };
}

/** Offers only the fixes that change nothing but the open file, where the student can see them. */
export function offerQuickFixes(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerCodeActionProvider(checkedModels, {
    async provideCodeActions(model, range, { markers }) {
      const codes = markers.map(({ code }) => Number(code)).filter(Number.isInteger);
      if (codes.length === 0) return undefined;
      const versionId = model.getVersionId();
      const fixes = await checker.askAbout(
        model,
        "getCodeFixesAtPosition",
        ...toOffsets(model, range),
        codes,
        formatOptions,
        {},
      );

      const isHere = ({ fileName }: FileTextChanges): boolean => fileName === model.uri.path;
      const listEdits = ({ textChanges }: FileTextChanges): monaco.languages.IWorkspaceTextEdit[] =>
        textChanges.map((change) => ({
          resource: model.uri,
          versionId,
          textEdit: toEdit(checker, model, change),
        }));
      const actions = (fixes ?? [])
        .filter(({ changes }) => changes.length > 0 && changes.every(isHere))
        .map(({ description, changes }) => ({
          title: description,
          kind: "quickfix",
          diagnostics: markers,
          edit: { edits: changes.flatMap(listEdits) },
        }));
      return { actions, dispose: () => {} };
    },
  });
}

export function offerFormatting(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerDocumentRangeFormattingEditProvider(checkedModels, {
    async provideDocumentRangeFormattingEdits(model, range) {
      const changes = await checker.askAbout(
        model,
        "getFormattingEditsForRange",
        ...toOffsets(model, range),
        formatOptions,
      );
      return changes?.map((change) => toEdit(checker, model, change));
    },
  });
}
