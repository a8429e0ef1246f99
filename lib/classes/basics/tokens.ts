import jsTokens from "js-tokens";

export interface Token {
  /** A word is a name or a keyword, and a sign is a bracket or an operator. */
  readonly kind: "word" | "sign" | "literal" | "comment";
  /** The tokenizer's name for it, such as `StringLiteral`. */
  readonly type: string;
  readonly text: string;
  /** The number of the line in which it starts. */
  readonly line: number;
}

function kindOf(type: string): Token["kind"] {
  if (type.includes("Comment")) return "comment";
  if (type.includes("Identifier")) return "word";
  return type === "Punctuator" ? "sign" : "literal";
}

/** Reads any text, also one that does not parse. White space is left out. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const { type, value } of jsTokens(source)) {
    const isSpace = type === "WhiteSpace" || type === "LineTerminatorSequence";
    if (!isSpace) tokens.push({ kind: kindOf(type), type, text: value, line });
    if (value.includes("\n")) line += value.split("\n").length - 1;
  }
  return tokens;
}
