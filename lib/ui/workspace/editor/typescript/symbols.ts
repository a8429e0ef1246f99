/** The editor's features that follow a name through the files. */
import type * as monaco from "monaco-editor";
import type { NavigationTree } from "typescript";
import type { MonacoApi } from "../themes";
import { checkedModels, type TypeChecker } from "./checker";

/** Monaco's icon for each of TypeScript's kinds. Any other kind is shown as a variable. */
const symbolKinds: Record<string, keyof typeof monaco.languages.SymbolKind> = {
  module: "Module",
  class: "Class",
  enum: "Enum",
  interface: "Interface",
  constructor: "Constructor" as const,
  method: "Method",
  property: "Property",
  getter: "Property",
  setter: "Property",
  function: "Function",
  "local function": "Function",
};

export function offerDefinitions(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerDefinitionProvider(checkedModels, {
    async provideDefinition(model, position) {
      const offset = model.getOffsetAt(position);
      const found = await checker.askAbout(model, "getDefinitionAtPosition", offset);
      return found?.flatMap(({ fileName, textSpan }) => checker.locate(fileName, textSpan));
    },
  });
}

export function offerReferences(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerReferenceProvider(checkedModels, {
    async provideReferences(model, position) {
      const offset = model.getOffsetAt(position);
      const found = await checker.askAbout(model, "getReferencesAtPosition", offset);
      return found?.flatMap(({ fileName, textSpan }) => checker.locate(fileName, textSpan));
    },
  });
}

export function offerHighlights(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  const { Write, Text } = api.languages.DocumentHighlightKind;
  return api.languages.registerDocumentHighlightProvider(checkedModels, {
    async provideDocumentHighlights(model, position) {
      const offset = model.getOffsetAt(position);
      const files = await checker.askAbout(model, "getDocumentHighlights", offset, [
        model.uri.path,
      ]);
      return files?.[0]?.highlightSpans.map(({ textSpan, kind }) => ({
        range: checker.rangeOf(model, textSpan),
        kind: `${kind}` === "writtenReference" ? Write : Text,
      }));
    },
  });
}

export function offerRenaming(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerRenameProvider(checkedModels, {
    async provideRenameEdits(model, position, newName) {
      const offset = model.getOffsetAt(position);
      const [name, places = []] = await Promise.all([
        checker.askAbout(model, "getRenameInfo", offset, { allowRenameOfImportPath: false }),
        checker.askAbout(model, "findRenameLocations", offset, false, false, false),
      ]);
      if (!name?.canRename) return name && { edits: [], rejectReason: name.localizedErrorMessage };

      const edits = places
        .flatMap(({ fileName, textSpan }) => checker.locate(fileName, textSpan))
        .map(({ uri, range }) => ({
          resource: uri,
          versionId: undefined,
          textEdit: { range, text: newName },
        }));
      return { edits };
    },
  });
}

export function offerOutline(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  const listChildren = (
    model: monaco.editor.ITextModel,
    { childItems = [] }: NavigationTree,
  ): monaco.languages.DocumentSymbol[] =>
    childItems.map((item) => {
      const range = checker.rangeOf(model, item.spans[0]!);
      return {
        name: item.text,
        detail: "",
        kind: api.languages.SymbolKind[symbolKinds[item.kind] ?? "Variable"],
        tags: [],
        range,
        selectionRange: range,
        children: listChildren(model, item),
      };
    });

  return api.languages.registerDocumentSymbolProvider(checkedModels, {
    async provideDocumentSymbols(model) {
      const tree = await checker.askAbout(model, "getNavigationTree");
      return tree && listChildren(model, tree);
    },
  });
}
