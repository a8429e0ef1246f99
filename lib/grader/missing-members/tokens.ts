/**
 * Splits TypeScript into tokens in linear time. Reports are built in the page and in the server's
 * main process, which don't load the compiler and must not parse hostile code with it.
 */

export interface Token {
  readonly text: string;
  readonly line: number;
}

const comment = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const quoted = /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[^]|[^`\\])*`?/;
const regularExpression = /(?<=(?:[(,=:!&|]|return) ?)\/(?:\\.|[^/\\\n])+\//;
const other = /#?[\p{ID_Continue}$]+|=>|\S|\n/u;
const token = new RegExp(
  [comment, quoted, regularExpression, other].map(({ source }) => source).join("|"),
  "gu",
);

/** The result has no comments, and ends after `limit` tokens. */
export function readTokens(source: string, limit = Infinity): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const [text] of source.matchAll(token)) {
    if (tokens.length >= limit) break;
    if (!/^(?:\n|\/[/*])/.test(text)) tokens.push({ text, line });
    if (text.includes("\n")) line += text.split("\n").length - 1;
  }
  return tokens;
}

/** A longer name is not worth quoting in a message. */
export const isName = (text: string): boolean =>
  /^#?[\p{ID_Start}$_][\p{ID_Continue}$]{0,79}$/u.test(text);
