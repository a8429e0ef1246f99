/** Statements of Python and Go that have no block, and comments. */
import { code, commaSeparated, type Finding } from "./finding";
import { typeFor, zeroOf } from "./forms";
import type { Comment, Range, Tokens } from "./tokens";
import type { TokenRule, Words } from "./words";

const shortDeclaration: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, ":=")) return undefined;
  const from = tokens.startOf(i, (before) => !tokens.isName(before) && !tokens.is(before, ","));
  const names = tokens.split([from, i]).map((name) => tokens.textOf(name));
  const isLoop =
    tokens.is(from - 1, "for") || (tokens.is(from - 1, "(") && tokens.is(from - 2, "for"));
  const [first, second] = names;
  if (!first || !(isLoop || tokens.startsStatement(from) || tokens.is(from - 1, "if")))
    return { id: "assignment", ...tokens.span([i, i + 1]), write: "=" };
  const span = tokens.span([from, i + 1]);
  const keyword = isLoop ? "let" : file.keywordFor(first);
  if (first === "err" || (first === "_" && second === "err")) {
    const call: Range = [i + 1, tokens.endOf(i + 1, ";")];
    return { id: "errorValue", ...tokens.span([from, call[1]]), write: tokens.span(call) };
  }
  if (second === "err") return { id: "errorValue", ...span, write: `${keyword} ${first} =` };
  if (second === "ok")
    return { id: "commaOk", ...span, write: `${keyword} ${first} =`, isSketch: true };
  if (!second) return { id: "declaration", ...span, write: `${keyword} ${first} =` };
  const values: Range = [i + 1, tokens.endOf(i + 1, ";")];
  const value = tokens.span(values);
  const list = tokens.find(values, ",") < 0 ? value : code`[${value}]`;
  const write = code`${keyword} [${commaSeparated(names)}] = ${list}`;
  return { id: "declaration", ...tokens.span([from, values[1]]), write };
};

const goVariable: TokenRule = ({ tokens }, i) => {
  if (!tokens.is(i, "var", "const", "let") || !tokens.isName(i + 1)) return undefined;
  const isType = tokens.isName(i + 2) || tokens.is(i + 2, "[", "*");
  if (!isType || tokens.at(i + 2).startsLine || tokens.is(i + 1, "enum")) return undefined;
  // `as const` is no declaration.
  if (!tokens.startsStatement(i) && !tokens.is(i - 1, "export")) return undefined;
  const end = tokens.endOf(i + 2, "=", ";");
  const written = tokens.textOf([i + 2, end]);
  const type = typeFor(written);
  // Two unknown words are more likely a typing error.
  if (type === written && type !== "string" && !tokens.is(i, "var")) return undefined;
  const zero = tokens.is(end, "=") ? undefined : zeroOf(type);
  const keyword = tokens.is(i, "const") ? "const" : "let";
  const write = `${keyword} ${tokens.at(i + 1).text}: ${type}${zero ? ` = ${zero}` : ""}`;
  return { id: "type", ...tokens.span([i, end]), write };
};

/** Python's built-in exceptions that TypeScript lacks. */
export const pythonErrors =
  /^(Exception|(Value|Key|Index|Runtime|NotImplemented|Timeout|Assertion|Lookup)Error)$/;

const keywordStatement: TokenRule = (file, i) => {
  const { tokens } = file;
  const isKeyword = tokens.is(i, "raise", "del", "assert", "defer", "go");
  if (!isKeyword || file.declares(tokens.at(i).text) || tokens.at(i + 1).startsLine)
    return undefined;
  if (tokens.at(i + 1).kind !== "name" || tokens.is(i + 1, "in", "of", "as")) return undefined;
  const end = tokens.endOf(i + 1, ";", ",");
  const span = tokens.span([i, end]);
  const rest = tokens.span([i + 1, end]);
  if (tokens.is(i, "go")) return { id: "goroutine", ...span, write: code`void ${rest}` };
  if (tokens.is(i, "defer"))
    return { id: "defer", ...span, write: code`try { … } finally { ${rest} }`, isSketch: true };
  if (tokens.is(i, "assert")) {
    const write = code`if (!(${rest})) throw new Error("…")`;
    return { id: "throw", ...span, write, isSketch: true };
  }
  if (tokens.is(i, "del")) return { ...span, ...suggestDeletion(file, [i + 1, end]) };
  const { text } = tokens.at(i + 1);
  if (!/^[A-Z]/.test(text)) return { id: "throw", ...span, write: code`throw ${rest}` };
  const errorArguments = end > i + 2 ? tokens.span([i + 2, end]) : "()";
  const type = pythonErrors.test(text) && !file.declares(text) ? "Error" : text;
  return { id: "throw", ...span, write: code`throw new ${type}${errorArguments}` };
};

function suggestDeletion(
  file: Words,
  [from, to]: Range,
): Pick<Finding, "id" | "write" | "isSketch"> {
  const { tokens } = file;
  const open = tokens.is(to - 1, "]") ? (tokens.at(to - 1).partner ?? from) : from;
  const sort = file.sortOf([from, open]);
  const owner = tokens.span([from, open]);
  const key = tokens.span([open + 1, to - 1]);
  if (sort === "map") return { id: "mapIndex", write: code`${owner}.delete(${key})` };
  if (sort === "list") return { id: "listMethod", write: code`${owner}.splice(${key}, 1)` };
  // On a list or a Map, `delete` would do something else without an error.
  const isSketch = sort !== "record";
  return { id: "objectMethod", write: code`delete ${tokens.span([from, to])}`, isSketch };
}

const goStruct: TokenRule = ({ tokens }, i) =>
  tokens.is(i, "type") &&
  tokens.isName(i + 1) &&
  tokens.is(i + 2, "struct") &&
  tokens.is(i + 3, "{")
    ? { id: "struct", ...tokens.span([i, i + 4]), write: `interface ${tokens.at(i + 1).text} {` }
    : undefined;

const pythonImport: TokenRule = ({ tokens }, i) => {
  if (!tokens.is(i, "from", "import") || !tokens.startsStatement(i)) return undefined;
  const line: Range = [i, tokens.endOf(i, ";")];
  const keyword = tokens.find(line, "import");
  const span = tokens.span(line);
  if (keyword > i) {
    const module = tokens.textOf([i + 1, keyword]).replace(/^\./, "");
    const write = code`import { ${tokens.span([keyword + 1, line[1]])} } from "./${module}"`;
    return { id: "import", ...span, write, isSketch: true };
  }
  return /^import (math|json|time|re|copy|random|asyncio|collections)$/.test(tokens.textOf(line))
    ? { id: "import", ...span, write: code`// ${span}` }
    : undefined;
};

export const statementRules: readonly TokenRule[] = [
  shortDeclaration,
  goVariable,
  keywordStatement,
  goStruct,
  pythonImport,
];

/** A comment of Python, or Python's `//` that TypeScript has taken for a comment. */
export function commentHint(file: Words, comment: Comment): Finding | undefined {
  const { opener, start, end } = comment;
  if (opener === "//") return findFloorDivision(file, comment);
  if (opener === "#") return { id: "comment", start, end: start + 1, write: "//" };
  const text = { start: start + 3, end: Math.max(start + 3, end - 3) };
  return { id: "comment", start, end, write: code`/* ${text} */` };
}

function findFloorDivision(file: Words, { start, end, after }: Comment): Finding | undefined {
  const { tokens } = file;
  if (!tokens.endsOperand(after) || tokens.at(after).kind === "string") return undefined;
  const [, spaces = "", divisor, rest = ""] =
    /^( ?)([\w.]+)(.*)$/.exec(tokens.text.slice(start + 2, Math.min(end, start + 80))) ?? [];
  if (!divisor || !/^( ?[-+*] ?\w+)?[)\]]*;?$/.test(rest.trimEnd())) return undefined;
  const isNumber = /^([2-9]|\d{2,})$/.test(divisor);
  if (!isNumber && !file.declares(divisor.split(".")[0] ?? "")) return undefined;
  const from = tokens.startOf(after + 1, (i) => !isFactor(tokens, i));
  // A note such as `const size = 3 // 3` or `check(x) // 2` divides nothing.
  const isComputed = from < after || tokens.isName(from);
  const isCutOff = /[)\];]$/.test(rest.trimEnd());
  const isUsed = tokens.is(from - 1, "=", ":=", "return", "+", "-", "+=", "-=");
  const isLikelyDivisor =
    /^(2|10|60|100|1000|1024)$/.test(divisor) || file.sortOfName(divisor) === "number";
  if (!isCutOff && !(isComputed && isUsed && isLikelyDivisor)) return undefined;
  const dividend = tokens.span([from, after + 1]);
  return {
    id: "division",
    kind: "meaning",
    start: dividend.start,
    end: start + 2 + spaces.length + divisor.length,
    write: code`Math.floor(${dividend} / ${divisor})`,
  };
}

function isFactor(tokens: Tokens, index: number): boolean {
  return tokens.endsOperand(index) || tokens.is(index, ".", "?.", "*", "/", "%");
}
