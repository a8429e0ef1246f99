/** The help that the editor gives while a student types: suggestions, parameters and hovers. */
import type * as monaco from "monaco-editor";
import type * as ts from "typescript";
import type { MonacoApi } from "../themes";
import { checkedModels, type TypeChecker } from "./checker";

interface Suggestion extends monaco.languages.CompletionItem {
  readonly loadDetails: () => Promise<ts.CompletionEntryDetails | undefined>;
}

/** Monaco's icon for each of TypeScript's kinds. Any other kind is shown as a property. */
const suggestionKinds: Record<string, keyof typeof monaco.languages.CompletionItemKind> = {
  keyword: "Keyword",
  "primitive type": "Keyword",
  const: "Variable",
  let: "Variable",
  var: "Variable",
  "local var": "Variable",
  parameter: "Variable",
  property: "Field",
  getter: "Field",
  setter: "Field",
  function: "Function",
  "local function": "Function",
  method: "Function",
  enum: "Enum",
  module: "Module",
  class: "Class",
  interface: "Interface",
  warning: "Text",
};

const toText = (parts: readonly ts.SymbolDisplayPart[] = []): string =>
  parts.map(({ text }) => text).join("");

/** A doc comment and its tags, as Markdown. */
function describe({
  documentation,
  tags = [],
}: Pick<ts.QuickInfo, "documentation" | "tags">): monaco.IMarkdownString {
  const tagLines = tags.map(({ name, text = [] }) => {
    const [first, ...rest] = text;
    const isNamed = first?.kind === "parameterName";
    const label = isNamed ? `*@${name}* \`${first.text}\`` : `*@${name}*`;
    const body = toText(isNamed ? rest : text).trim();
    return body ? `${label} — ${body}` : label;
  });
  return { value: [toText(documentation), ...tagLines].join("\n\n") };
}

export function offerSuggestions(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  const { CompletionItemKind, CompletionItemTag } = api.languages;
  return api.languages.registerCompletionItemProvider(checkedModels, {
    triggerCharacters: ["."],
    async provideCompletionItems(model, position) {
      const offset = model.getOffsetAt(position);
      const { startColumn } = model.getWordUntilPosition(position);
      const word = api.Range.fromPositions(position.with(undefined, startColumn), position);
      const found = await checker.askAbout(model, "getCompletionsAtPosition", offset, undefined);

      const suggestions = found?.entries.map(
        ({ name, kind, kindModifiers, sortText, replacementSpan }): Suggestion => ({
          label: name,
          insertText: name,
          sortText,
          range: replacementSpan ? checker.rangeOf(model, replacementSpan) : word,
          kind: CompletionItemKind[suggestionKinds[kind] ?? "Property"],
          tags: kindModifiers?.includes("deprecated") ? [CompletionItemTag.Deprecated] : [],
          loadDetails: () =>
            checker.askAbout(
              model,
              "getCompletionEntryDetails",
              offset,
              name,
              undefined,
              undefined,
              undefined,
              undefined,
            ),
        }),
      );
      return suggestions && { suggestions };
    },
    async resolveCompletionItem(item) {
      const details = await (item as Suggestion).loadDetails();
      if (!details) return item;
      return { ...item, detail: toText(details.displayParts), documentation: describe(details) };
    },
  });
}

export function offerParameters(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerSignatureHelpProvider(checkedModels, {
    signatureHelpTriggerCharacters: ["(", ","],
    async provideSignatureHelp(model, position, _token, { isRetrigger, triggerCharacter }) {
      const character = triggerCharacter as ts.SignatureHelpTriggerCharacter | undefined;
      let triggerReason: ts.SignatureHelpTriggerReason = { kind: "invoked" };
      if (isRetrigger) triggerReason = { kind: "retrigger" };
      else if (character) triggerReason = { kind: "characterTyped", triggerCharacter: character };

      const offset = model.getOffsetAt(position);
      const found = await checker.askAbout(model, "getSignatureHelpItems", offset, {
        triggerReason,
      });
      if (!found) return undefined;
      const value = {
        activeSignature: found.selectedItemIndex,
        activeParameter: found.argumentIndex,
        signatures: found.items.map(toSignature),
      };
      return { value, dispose: () => {} };
    },
  });
}

function toSignature(item: ts.SignatureHelpItem): monaco.languages.SignatureInformation {
  const parameters = item.parameters.map(({ displayParts, documentation }) => ({
    label: toText(displayParts),
    documentation: describe({ documentation }),
  }));
  const list = parameters.map(({ label }) => label).join(toText(item.separatorDisplayParts));
  return {
    label: toText(item.prefixDisplayParts) + list + toText(item.suffixDisplayParts),
    documentation: describe({ documentation: item.documentation }),
    parameters,
  };
}

export function offerHovers(api: MonacoApi, checker: TypeChecker): monaco.IDisposable {
  return api.languages.registerHoverProvider(checkedModels, {
    async provideHover(model, position) {
      const offset = model.getOffsetAt(position);
      const found = await checker.askAbout(model, "getQuickInfoAtPosition", offset);
      if (!found) return undefined;
      const signature = ["```typescript", toText(found.displayParts), "```"].join("\n");
      return {
        range: checker.rangeOf(model, found.textSpan),
        contents: [{ value: signature }, describe(found)],
      };
    },
  });
}
