import type * as monaco from "monaco-editor";
import { formatLanguageHint, type FoundLanguageHint } from "@/lib/contract/language-hint";
import type { SourceFiles } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/language-hints";
import { primerLink } from "../../language-hints/primer-link";
import { severityOf } from "./language-hint-problems";
import { pathOf, uriOf } from "./models";
import { positionOf } from "./plain-text";
import type { MonacoApi } from "./themes";

/** The owner of these markers. The problem list gets its language hints directly, and skips them. */
export const languageHintsOwner = "habits";

export interface ShownLanguageHints {
  readonly habits: readonly FoundLanguageHint[];
  /** The texts in which they were found. */
  readonly files: SourceFiles;
  readonly locale: Locale;
  readonly primer: string | undefined;
}

/** Underlines the language hints and offers their fixes. Returns a function that removes both. */
export function showLanguageHints(api: MonacoApi, shown: ShownLanguageHints): () => void {
  const { habits, files, locale } = shown;
  const rangeOf = (path: string, { start, end }: { start: number; end: number }): monaco.Range => {
    const from = positionOf(files[path] ?? "", start);
    const to = positionOf(files[path] ?? "", end);
    return new api.Range(from.line, from.column, to.line, to.column);
  };
  const inFile = (path: string) => habits.filter(({ habit }) => habit.at.file === path);

  for (const path of Object.keys(files)) {
    const model = api.editor.getModel(uriOf(api, path));
    const markers = inFile(path).map((found) => markerOf(api, found, rangeOf(path, found), shown));
    if (model && markers.length > 0) api.editor.setModelMarkers(model, languageHintsOwner, markers);
  }
  const provider = api.languages.registerCodeActionProvider("typescript", {
    provideCodeActions(model, range) {
      const path = pathOf(model.uri) ?? "";
      // The offsets are of no use once the student has typed on.
      const isCurrent = model.getValue(api.editor.EndOfLinePreference.LF) === files[path];
      const actions = (isCurrent ? inFile(path) : [])
        .filter((found) => found.fix.length > 0)
        .filter((found) => api.Range.areIntersectingOrTouching(rangeOf(path, found), range))
        .map(({ habit, fix }) => ({
          title: fill(messages[locale].fix, { write: habit.write }),
          kind: "quickfix",
          isPreferred: true,
          edit: {
            edits: fix.map((edit) => ({
              resource: model.uri,
              versionId: model.getVersionId(),
              textEdit: { range: rangeOf(path, edit), text: edit.text },
            })),
          },
        }));
      return { actions, dispose: () => {} };
    },
  });
  return () => {
    provider.dispose();
    api.editor.removeAllMarkers(languageHintsOwner);
  };
}

function markerOf(
  api: MonacoApi,
  { habit }: FoundLanguageHint,
  { startLineNumber, startColumn, endLineNumber, endColumn }: monaco.Range,
  { locale, primer }: ShownLanguageHints,
): monaco.editor.IMarkerData {
  const link = primer && primerLink({ primer, section: habit.section, locale });
  return {
    startLineNumber,
    startColumn,
    endLineNumber,
    endColumn,
    severity: api.MarkerSeverity[severityOf(habit) === "error" ? "Error" : "Warning"],
    message: formatLanguageHint(habit)[locale],
    ...(link && {
      code: { value: link.label, target: api.Uri.parse(new URL(link.href, location.href).href) },
    }),
  };
}
