/**
 * Divides a file into its functions, classes and their members. It goes by tokens and brackets,
 * because the web process must not run a parser on students' code, which may not parse anyway.
 */
import type { Token } from "./tokens";

export interface Declaration {
  /** Such as `add`. It is empty for a statement without a name. */
  readonly name: string;
  /** For a member: the name of its class. */
  readonly parent: string | undefined;
  /** A class has only the tokens of its heading. The comments above a declaration come first. */
  readonly tokens: readonly Token[];
}

const opening = new Set(["{", "(", "["]);
const closing = new Set(["}", ")", "]"]);

export function listDeclarations(tokens: readonly Token[]): Declaration[] {
  const declarations: Declaration[] = [];
  let current: Token[] = [];
  let comments: Token[] = [];
  let parent: string | undefined;
  let depth = 0;

  function finish(): void {
    if (current.length > 0) declarations.push({ name: findName(current), parent, tokens: current });
    current = [];
  }

  for (const token of tokens) {
    if (token.kind === "comment") {
      comments.push(token);
      continue;
    }

    if (depth === 0 && startsDeclaration(token, current.at(-1))) finish();
    for (const each of comments) current.push(each);
    if (comments.length > 0) comments = [];
    current.push(token);

    if (depth === 0 && token.text === "{" && parent === undefined && isClass(current)) {
      finish();
      parent = declarations.at(-1)!.name;
    } else if (depth === 0 && token.text === "}") {
      finish();
      parent = undefined;
    } else if (opening.has(token.text)) {
      depth++;
    } else if (closing.has(token.text)) {
      depth = Math.max(0, depth - 1);
    }
  }

  finish();
  return declarations;
}

function startsDeclaration(token: Token, previous: Token | undefined): boolean {
  if (!previous || token.kind !== "word") return false;
  if (previous.text === ";" || previous.text === "}") return true;

  // Code without semicolons ends a statement with its line, but a class's heading can continue.
  const canEnd = previous.kind !== "sign" || closing.has(previous.text);
  const isHeritage = token.text === "extends" || token.text === "implements";
  return canEnd && !isHeritage && token.line > previous.line;
}

/** The words with which a declaration begins, such as `export async function sync`. */
function listLeadingWords(tokens: readonly Token[]): string[] {
  const words: string[] = [];
  for (const { kind, text } of tokens.slice(0, 1000)) {
    if (kind === "word") words.push(text);
    else if (kind !== "comment" && text !== "*") break;
  }
  return words;
}

const isClass = (tokens: readonly Token[]): boolean => listLeadingWords(tokens).includes("class");

function findName(tokens: readonly Token[]): string {
  const words = listLeadingWords(tokens);
  const end = words.findIndex((word) => word === "extends" || word === "implements");
  return words.at(end < 0 ? -1 : end - 1) ?? "";
}
