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

const kinds = new Map<string, Token["kind"]>([
  ["IdentifierName", "word"],
  ["PrivateIdentifier", "word"],
  ["Punctuator", "sign"],
  ["HashbangComment", "comment"],
  ["MultiLineComment", "comment"],
  ["SingleLineComment", "comment"],
]);

/** Reads any text, also one that does not parse. White space is left out. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const { type, value } of jsTokens(source)) {
    if (type === "WhiteSpace") continue;
    if (type !== "LineTerminatorSequence")
      tokens.push({ kind: kinds.get(type) ?? "literal", type, text: value, line });
    for (let at = value.indexOf("\n"); at >= 0; at = value.indexOf("\n", at + 1)) line++;
  }
  return tokens;
}
