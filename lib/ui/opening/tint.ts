export interface Piece {
  readonly text: string;
  readonly kind?: "comment" | "string" | "keyword" | "constant";
}

const kinds = ["comment", "string", "keyword", "constant"] as const;
const token =
  /(\/\/.*|\/\*[^]*?(?:\*\/|$))|("[^"\n]*"|'[^'\n]*')|\b(export|function|const|let|return|if|else|for|of|while)\b|\b(\d+)\b/g;

/** Cuts a few lines of TypeScript into pieces to colour. The lessons' highlighter runs at build time, and is too large for a page. */
export function tint(code: string): Piece[] {
  const pieces: Piece[] = [];
  let at = 0;
  for (const match of code.matchAll(token)) {
    const kind = kinds.find((_, group) => match[group + 1] !== undefined);
    pieces.push({ text: code.slice(at, match.index) }, { text: match[0], ...(kind && { kind }) });
    at = match.index + match[0].length;
  }
  return [...pieces, { text: code.slice(at) }];
}
