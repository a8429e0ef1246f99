import jsTokens, { type Token } from "js-tokens";

export interface HighlightedToken {
  readonly text: string;
  /** Undefined for text in the ordinary color. */
  readonly kind: "keyword" | "type" | "string" | "constant" | "comment" | undefined;
}

const keywords = new Set(
  `abstract as async await break case catch class const continue default delete do else enum export extends finally for
  from function if implements import in instanceof interface keyof let new of override private protected public readonly
  return satisfies static super switch this throw try type typeof void while yield`.split(/\s+/),
);
const constants = new Set(["true", "false", "null", "undefined"]);

/** Splits TypeScript into tokens to color. The lessons' highlighter runs at build time, and is too large for a page. */
export function highlightTypeScript(code: string): HighlightedToken[] {
  const highlighted: HighlightedToken[] = [];
  const tokens = [...jsTokens(code)];
  for (const [index, token] of tokens.entries()) {
    const isProperty =
      /^\??\.$/.test(tokens[index - 1]?.value ?? "") || tokens[index + 1]?.value === ":";
    const kind = kindOf(token, isProperty);
    const last = highlighted.at(-1);
    if (last && last.kind === kind)
      highlighted[highlighted.length - 1] = { text: last.text + token.value, kind };
    else highlighted.push({ text: token.value, kind });
  }
  return highlighted;
}

/** The tokens of each line of a file. A comment may span lines, so the text is colored before it is split. */
export function highlightLines(code: string): HighlightedToken[][] {
  const lines: HighlightedToken[][] = [[]];
  for (const token of highlightTypeScript(code.trimEnd())) {
    for (const [i, part] of token.text.split("\n").entries()) {
      if (i > 0) lines.push([]);
      if (part) lines.at(-1)!.push({ ...token, text: part });
    }
  }
  return lines;
}

function kindOf({ type, value }: Token, isProperty: boolean): HighlightedToken["kind"] {
  if (type.endsWith("Comment")) return "comment";
  if (type === "NumericLiteral") return "constant";
  if (type.endsWith("Literal") || type.includes("Template")) return "string";
  if (type !== "IdentifierName" || isProperty) return undefined;
  if (constants.has(value)) return "constant";
  if (keywords.has(value)) return "keyword";
  return /^[A-Z]/.test(value) ? "type" : undefined;
}
