/** The heads of blocks: conditions, loops, functions and classes. */
import type { TextEdit } from "../../contract/language-hint";
import { code, commaSeparated, type Code, type Finding } from "./finding";
import {
  contains,
  countingHead,
  countingLoop,
  iterableOf,
  patternOf,
  sizeOf,
  typeFor,
} from "./forms";
import type { LanguageHintId } from "./table";
import type { Range, Tokens } from "./tokens";
import type { TokenRule, Words } from "./words";

/** A block's head from its keyword on. */
interface Head {
  readonly keyword: number;
  /** The tokens after the keyword. */
  readonly rest: Range;
  /** The text that follows them. */
  readonly opener: ":" | "{" | undefined;
}

/** After `if (…)`, these show that the parentheses are only a part of the condition. */
const continuations = ": && || == === != !== < > <= >= * % and or not in is".split(" ");
/** A block that has more tokens gets no closing brace from the fix. */
const longestBlock = 500;

function readHead(tokens: Tokens, keyword: number): Head {
  const from = keyword + 1;
  const to = tokens.endOf(from, "return", "throw", "break", "continue");
  let conditionals = 0;
  const end = tokens.search([from, to], (i) => {
    if (tokens.is(i, "?", "lambda")) conditionals++;
    if (tokens.is(i, ":")) return conditionals-- === 0;
    return (
      tokens.is(i, "{") && (i === from || tokens.endsOperand(i - 1) || tokens.is(i - 1, "++", "--"))
    );
  });
  return end < 0
    ? { keyword, rest: [from, to], opener: undefined }
    : { keyword, rest: [from, end], opener: tokens.is(end, ":") ? ":" : "{" };
}

/** Replaces a head. If it ends in a colon, the fix also closes the block. */
function replaceHead(
  tokens: Tokens,
  id: LanguageHintId,
  head: Head,
  write: Code,
  isSketch = false,
): Finding {
  const { keyword, rest, opener } = head;
  const also = opener === ":" ? createClosingBraceEdit(tokens, keyword, rest[1]) : undefined;
  return {
    id,
    ...tokens.span([keyword, rest[1] + (opener ? 1 : 0)]),
    write: opener ? code`${write} {` : write,
    also,
    isSketch: isSketch || (opener === ":" && !also),
  };
}

/** The edit that puts `}` after the lines that are indented below a head. */
function createClosingBraceEdit(
  tokens: Tokens,
  keyword: number,
  colon: number,
): TextEdit | undefined {
  if (!tokens.at(colon + 1).startsLine) {
    const { end } = tokens.at(tokens.endOf(colon + 1) - 1);
    return { start: end, end, text: " }" };
  }
  const indentAt = (index: number): string => {
    const { start } = tokens.at(index);
    const before = tokens.text.slice(Math.max(0, start - 80), start);
    return /^[ \t]*/.exec(before.slice(before.lastIndexOf("\n") + 1))?.[0] ?? "";
  };
  const indent = indentAt(keyword);
  const { length } = tokens.list;
  for (let i = colon + 1; i < colon + longestBlock; i = tokens.next(i)) {
    if (i < length && (!tokens.at(i).startsLine || indentAt(i).length > indent.length)) continue;
    const end = tokens.lineEnd(tokens.at(i - 1).end);
    return { start: end, end, text: `\n${indent}}` };
  }
  return undefined;
}

/** Whether a keyword has no head at all, or one that is meant to be in parentheses as in TypeScript. */
function hasTypeScriptHead(tokens: Tokens, keyword: number): boolean {
  if (tokens.at(keyword + 1).startsLine || tokens.is(keyword + 1, ":", "?", ",", "=")) return true;
  if (!tokens.is(keyword + 1, "(")) return tokens.is(tokens.endOf(keyword + 1, ":", "{"), ")");
  const after = tokens.next(keyword + 1);
  return !tokens.within(keyword + 1) || !tokens.is(after, ...continuations);
}

const condition: TokenRule = (file, i) => {
  const { tokens } = file;
  const isElif = tokens.is(i, "elif") && !file.declares("elif");
  if (!(isElif || tokens.is(i, "if", "while", "switch")) || !tokens.startsStatement(i))
    return undefined;
  if (hasTypeScriptHead(tokens, i))
    return isElif ? { id: "block", ...tokens.span([i, i + 1]), write: "else if" } : undefined;
  const head = readHead(tokens, i);
  const keyword = isElif ? "else if" : tokens.at(i).text;
  const [first, second] = tokens.split(head.rest, ";");
  const test = second ?? first;
  if (!test) {
    return tokens.is(i, "switch")
      ? replaceHead(tokens, "switch", head, "switch (true)", true)
      : undefined;
  }
  if (/^err\w* != nil$/.test(tokens.textOf(test)))
    return replaceHead(tokens, "errorValue", head, "try { … } catch (error)", true);
  const lookup = first && second && commaOk(file, keyword, first, second);
  if (lookup) return replaceHead(tokens, "commaOk", head, ...lookup);
  const isWrapped = tokens.is(test[0], "(") && tokens.next(test[0]) === test[1];
  const newHead = code`${keyword} ${isWrapped ? tokens.span(test) : code`(${tokens.span(test)})`}`;
  const block = file.mayBeList(test) ? "truthBlock" : "block";
  const id = keyword === "switch" ? keyword : head.opener === ":" ? block : "parentheses";
  return second && first
    ? replaceHead(tokens, id, head, code`${tokens.span(first)}; ${newHead}`, true)
    : replaceHead(tokens, id, head, newHead, id === "switch");
};

/** Go's `if value, ok := m[key]; ok`. */
function commaOk(
  file: Words,
  keyword: string,
  [from, to]: Range,
  test: Range,
): [write: Code, isSketch: boolean] | undefined {
  const { tokens } = file;
  const open = tokens.at(to - 1).partner ?? from;
  const isNegated = tokens.is(test[0], "!");
  const isTested = tokens.textOf(test).replace("!", "") === tokens.at(from + 2).text;
  if (!tokens.is(from + 1, ",") || !tokens.is(from + 3, ":=") || !tokens.is(open, "[") || !isTested)
    return undefined;
  const owner = tokens.span([from + 4, open]);
  const key = tokens.span([open + 1, to - 1]);
  const sort = file.sortOf([from + 4, open]);
  const { text: name } = tokens.at(from);
  if (name === "_") {
    const found = contains(sort ?? "map", owner, key);
    return [code`${keyword} (${isNegated ? "!" : ""}${found})`, sort === undefined];
  }
  const value = sort === "record" ? code`${owner}[${key}]` : code`${owner}.get(${key})`;
  const isThere = `${name} ${isNegated ? "===" : "!=="} undefined`;
  return [code`const ${name} = ${value}; ${keyword} (${isThere})`, true];
}

const loop: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "for") || !tokens.startsStatement(i)) return undefined;
  if (tokens.is(i + 1, "await") || hasTypeScriptHead(tokens, i)) return undefined;
  const head = readHead(tokens, i);
  const [from, to] = head.rest;
  if (tokens.is(from, "(") && tokens.next(from) === to)
    return replaceHead(tokens, "braces", head, code`for ${tokens.span(head.rest)}`);
  if (tokens.find(head.rest, ";") >= 0)
    return replaceHead(tokens, "parentheses", head, code`for (${tokens.span(head.rest)})`);
  const keyword = tokens.find(head.rest, "in", "of", "range");
  if (keyword < 0) {
    const test = from === to ? "true" : tokens.span(head.rest);
    return head.opener === "{"
      ? replaceHead(tokens, "parentheses", head, code`while (${test})`)
      : undefined;
  }
  const over: Range = [keyword + 1, to];
  if (tokens.is(keyword, "range")) {
    const [id, write] = goRange(file, tokens.split([from, keyword - 1]), over);
    return replaceHead(tokens, id, head, write);
  }
  const names: Range = [tokens.is(from, "const", "let", "var") ? from + 1 : from, keyword];
  const counting = countingHead(file, tokens.textOf(names), over);
  const each = code`for (const ${patternOf(tokens, names)} of ${iterableOf(file, over)})`;
  return replaceHead(tokens, counting ? "range" : "loop", head, counting ?? each);
};

function goRange(file: Words, names: readonly Range[], over: Range): [LanguageHintId, Code] {
  const { tokens } = file;
  const [key = "_", value] = names.map((name) => tokens.textOf(name));
  const sort = file.sortOf(over);
  const operand = tokens.operand(over);
  const loopOver = (pattern: string, view: string): [LanguageHintId, Code] => {
    const isPlain = view === "values" && sort !== "map";
    const collection = isPlain ? operand : code`${operand}.${view}()`;
    const items = sort === "record" ? code`Object.${view}(${operand})` : collection;
    return ["loop", code`for (const ${pattern} of ${items})`];
  };
  if (value)
    return key === "_" ? loopOver(value, "values") : loopOver(`[${key}, ${value}]`, "entries");
  if (sort === "map" || sort === "record") return loopOver(key, "keys");
  if (sort === "set") return loopOver(key, "values");
  const { end } = tokens.span(over);
  const isIndexed = tokens.text.slice(end, end + 2_000).includes(`${tokens.textOf(over)}[${key}]`);
  // Otherwise only the variable's name tells whether the student wants the index or the item.
  if (!isIndexed && sort !== "number" && !/^([ijkn_]|idx|index)$/.test(key))
    return loopOver(key, "values");
  const isList = isIndexed || sort === "list" || sort === "string";
  const bound = isList ? sizeOf(sort, operand) : undefined;
  return ["range", countingLoop(file, { variable: key, stop: over, bound })];
}

const bareHead: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "else", "try", "finally", "except", "class") || !tokens.startsStatement(i))
    return undefined;
  const head = readHead(tokens, i);
  const [from, to] = head.rest;
  // These words may also be an object's keys, and those are followed by a value.
  const isKey = tokens.is(i - 1, "{", ",") || tokens.is(tokens.endOf(to + 1) - 1, ",", ";");
  if (head.opener !== ":" || (from === to && isKey && !tokens.at(to + 1).startsLine))
    return undefined;
  if (tokens.is(i, "except")) {
    const name = tokens.is(to - 2, "as") ? tokens.at(to - 1).text : "error";
    // A plain `catch` would also swallow the errors that this clause lets through.
    const isSelective = from < to && !tokens.is(from, "Exception", "BaseException");
    return replaceHead(tokens, "catch", head, `catch (${name})`, isSelective);
  }
  if (!tokens.is(i, "class"))
    return from === to ? replaceHead(tokens, "braces", head, tokens.at(i).text) : undefined;
  const base = tokens.is(from + 1, "(") && tokens.within(from + 1);
  if (!tokens.isName(from) || (to > from + 1 && !base)) return undefined;
  const parent = base ? ` extends ${tokens.textOf(base).replace(/^Exception$/, "Error")}` : "";
  return replaceHead(tokens, "braces", head, `class ${tokens.at(from).text}${parent}`);
};

const pythonFunction: TokenRule = ({ tokens }, i) => {
  const inner = tokens.is(i, "def") && tokens.isName(i + 1) && !tokens.at(i + 1).startsLine;
  const list = inner && tokens.is(i + 2, "(") && tokens.within(i + 2);
  if (!list) return undefined;
  const parameters = tokens.split(list).map(([from, to]) => {
    const equals = tokens.find([from, to], "=");
    const end = equals < 0 ? to : equals;
    const type = tokens.is(from + 1, ":") ? `: ${typeFor(tokens.textOf([from + 2, end]))}` : "";
    const name = tokens.is(from, "*") ? `...${tokens.at(from + 1).text}` : tokens.at(from).text;
    return equals < 0 ? name + type : code`${name + type} = ${tokens.span([equals + 1, to])}`;
  });
  const isMethod = parameters[0] === "self";
  const { text } = tokens.at(i + 1);
  const name = isMethod ? text.replace("__init__", "constructor") : `function ${text}`;
  const write = code`${name}(${commaSeparated(parameters.slice(isMethod ? 1 : 0))})`;
  return replaceHead(tokens, isMethod ? "method" : "function", readHead(tokens, i), write);
};

const goFunction: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "func") || file.declares("func")) return undefined;
  const afterFirst = tokens.next(i + 1);
  const isMethod =
    tokens.is(i + 1, "(") && tokens.isName(afterFirst) && tokens.is(afterFirst + 1, "(");
  const name = isMethod ? afterFirst : tokens.isName(i + 1) ? i + 1 : undefined;
  const open = name === undefined ? i + 1 : name + 1;
  const list = tokens.is(open, "(") && tokens.within(open);
  const head = readHead(tokens, i);
  if (!list || head.opener !== "{" || (name === undefined && tokens.startsStatement(i)))
    return undefined;
  // In `a, b int`, both have the type that follows the last.
  let type = "";
  const parameters = tokens
    .split(list)
    .reverse()
    .map(([from, to]) => {
      const typeAt = tokens.is(from + 1, ":") ? from + 2 : from + 1;
      if (typeAt < to) type = `: ${typeFor(tokens.textOf([typeAt, to]))}`;
      return tokens.at(from).text + type;
    });
  const signature = `(${parameters.reverse().join(", ")})`;
  if (name === undefined) return replaceHead(tokens, "arrow", head, `${signature} =>`);
  const named = tokens.at(name).text + signature;
  return isMethod
    ? replaceHead(tokens, "method", head, named, true)
    : replaceHead(tokens, "function", head, `function ${named}`);
};

export const blockRules: readonly TokenRule[] = [
  condition,
  loop,
  bareHead,
  pythonFunction,
  goFunction,
];
