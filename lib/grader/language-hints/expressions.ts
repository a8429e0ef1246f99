/** Expressions of Python and Go that TypeScript cannot parse. */
import { isCollection } from "./bindings";
import { code, type Code } from "./finding";
import { contains, iterableOf, patternOf, sizeOf, typeFor } from "./forms";
import type { Range, Tokens } from "./tokens";
import type { TokenRule } from "./words";

/** The tokens between which a whole expression stands. */
const separators = ", ; : = := += -= => return if elif else while for".split(" ");
const logical = [...separators, "and", "or", "&&", "||", "?", "{"];

const logic: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "and", "or") || file.declares(tokens.at(i).text)) return undefined;
  // `if (a) and (b):` has no operand before the word, as far as TypeScript can tell.
  const isBetween = tokens.followsOperand(i) || (tokens.is(i - 1, ")") && !tokens.at(i).startsLine);
  if (!isBetween) return undefined;
  const from = tokens.startOf(i, (before) => tokens.is(before, ...logical, "not"));
  // In a condition, the list gets advice of its own once the file compiles.
  const isSketch = isCollection(file.sortOf([from, i])) && tokens.is(from - 1, "=", ":=", "return");
  const write = tokens.is(i, "and") ? "&&" : "||";
  return { id: isSketch ? "truth" : "logic", ...tokens.span([i, i + 1]), write, isSketch };
};

const not: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "not") || file.declares("not") || tokens.is(i - 1, "is")) return undefined;
  if (tokens.is(i + 1, "in")) {
    const from = tokens.startOf(i, (before) => tokens.is(before, ...logical, "not"));
    const collection: Range = [i + 2, tokens.endOf(i + 2, ...logical)];
    const tuple = tokens.is(i + 2, "(") && tokens.within(i + 2);
    const isTuple = tuple && tokens.find(tuple, ",") >= 0;
    const items = isTuple ? code`[${tokens.span(tuple)}]` : tokens.operand(collection);
    const write = code`!${contains(file.sortOf(collection), items, tokens.span([from, i]))}`;
    return { id: "membership", ...tokens.span([from, collection[1]]), write };
  }
  if (tokens.at(i + 1).kind === "sign" || tokens.at(i + 1).startsLine) return undefined;
  const operand: Range = [i + 1, tokens.endOf(i + 1, ...logical)];
  const span = tokens.span([i, operand[1]]);
  const sort = file.sortOf(operand);
  if (isCollection(sort) || sort === "record")
    return { id: "emptiness", ...span, write: code`${sizeOf(sort, tokens.span(operand))} === 0` };
  const isSketch = file.mayBeList(operand);
  const write = code`!${tokens.operand(operand)}`;
  return { id: isSketch ? "truth" : "logic", ...span, write, isSketch };
};

const identity: TokenRule = ({ tokens }, i) => {
  if (!tokens.is(i, "is") || !tokens.followsOperand(i)) return undefined;
  const isNegated = tokens.is(i + 1, "not");
  const value = isNegated ? i + 2 : i + 1;
  const operator = isNegated ? "!==" : "===";
  if (tokens.is(value, "None", "nil"))
    return { id: "none", ...tokens.span([i, value + 1]), write: `${operator} undefined` };
  // TypeScript has `is` in a function's return type.
  return tokens.is(i - 2, ":", "=>", "asserts")
    ? undefined
    : { id: "identity", ...tokens.span([i, value]), write: operator };
};

const conditional: TokenRule = ({ tokens }, i) => {
  if (!tokens.is(i, "if") || !tokens.followsOperand(i)) return undefined;
  const otherwise = tokens.endOf(i + 1, "else", ";", ",");
  if (!tokens.is(otherwise, "else")) return undefined;
  const from = tokens.startOf(i, (before) => tokens.is(before, ...separators));
  const to = tokens.endOf(otherwise + 1, ",", ";", ":", "for");
  const yes = tokens.span([from, i]);
  const test = tokens.span([i + 1, otherwise]);
  const no = tokens.span([otherwise + 1, to]);
  return { id: "conditional", ...tokens.span([from, to]), write: code`${test} ? ${yes} : ${no}` };
};

const comprehension: TokenRule = (file, i) => {
  const { tokens } = file;
  const open = tokens.at(i).inside;
  const inner = tokens.is(i, "for") && tokens.within(open);
  if (!inner || !(tokens.followsOperand(i) || tokens.is(open, "[", "("))) return undefined;
  const keyword = tokens.find([i, inner[1]], "in");
  if (keyword < 0) return undefined;
  const filter = tokens.find([keyword, inner[1]], "if");
  const item = patternOf(tokens, [i + 1, keyword]);
  const over: Range = [keyword + 1, filter < 0 ? inner[1] : filter];
  const colon = tokens.is(open, "{") ? tokens.find([inner[0], i], ":") : -1;
  const result =
    colon < 0
      ? asBody(tokens, [inner[0], i])
      : code`[${tokens.span([inner[0], colon])}, ${tokens.span([colon + 1, i])}]`;
  const isSame = tokens.textOf([inner[0], i]) === tokens.textOf([i + 1, keyword]);
  const sort = file.sortOf(over);
  const isIterator = sort === "map" || sort === "set" || tokens.is(over[0], "enumerate");
  const list = [
    isIterator ? code`[...${iterableOf(file, over)}]` : iterableOf(file, over),
    filter < 0 ? "" : code`.filter((${item}) => ${tokens.span([filter + 1, inner[1]])})`,
    isSame && filter >= 0 ? "" : code`.map((${item}) => ${result})`,
  ];
  const collected = colon < 0 ? code`new Set(${list})` : code`Object.fromEntries(${list})`;
  return {
    id: "comprehension",
    ...tokens.span(tokens.is(open, "(") ? inner : [open, inner[1] + 1]),
    write: tokens.is(open, "{") ? collected : list,
    isSketch: tokens.find([i + 1, inner[1]], "for") >= 0,
  };
};

/** An expression as the body of an arrow function, where a brace would open a block. */
function asBody(tokens: Tokens, range: Range): Code {
  return tokens.is(range[0], "{") ? code`(${tokens.span(range)})` : tokens.span(range);
}

const lambda: TokenRule = (file, i) => {
  const { tokens } = file;
  if (!tokens.is(i, "lambda") || file.declares("lambda")) return undefined;
  const colon = tokens.endOf(i + 1, ":");
  const hasParameters = tokens.isName(i + 1) && !tokens.at(i + 1).startsLine;
  if (!tokens.is(colon, ":") || !(hasParameters || tokens.is(i - 1, "(", "="))) return undefined;
  const write = code`(${tokens.span([i + 1, colon])}) =>`;
  return { id: "arrow", ...tokens.span([i, colon + 1]), write };
};

const slice: TokenRule = ({ tokens }, i) => {
  const inner =
    tokens.is(i, "[") && tokens.touches(i) && tokens.endsOperand(i - 1) && tokens.within(i);
  if (!inner || tokens.find(inner, ":") < 0 || tokens.find(inner, "?") >= 0) return undefined;
  const from = tokens.startOf(i, (at) => !tokens.endsOperand(at) && !tokens.is(at, ".", "?."));
  const list = tokens.span([from, i]);
  const span = tokens.span([from, inner[1] + 1]);
  const [start, end, step] = tokens
    .split(inner, ":")
    .map((part) => (part[0] < part[1] ? tokens.span(part) : undefined));
  if (tokens.textOf(inner) === "::-1")
    return { id: "step", ...span, write: code`${list}.toReversed()` };
  const part = code`${list}.slice(${end ? code`${start ?? "0"}, ${end}` : (start ?? "")})`;
  return step
    ? {
        id: "step",
        ...span,
        write: code`${part}.filter((_, i) => i % ${step} === 0)`,
        isSketch: true,
      }
    : { id: "slice", ...span, write: part };
};

const formatString: TokenRule = ({ tokens }, i) => {
  if (!tokens.is(i, "f") || tokens.at(i + 1).kind !== "string" || !tokens.touches(i + 1))
    return undefined;
  const text = tokens.at(i + 1).text.slice(1, -1);
  return {
    id: "template",
    ...tokens.span([i, i + 2]),
    write: `\`${text.replaceAll("`", "\\`").replaceAll("{", () => "${")}\``,
    // Escaped braces and format specifications have no direct form.
    isSketch: /\{\{|[:!=][^{}]{0,8}\}/.test(text),
  };
};

const spread: TokenRule = ({ tokens }, i) => {
  const { inside } = tokens.at(i);
  const startsItem = inside >= 0 && (i - 1 === inside || tokens.is(i - 1, ","));
  const isStar = tokens.is(i, "**") || (tokens.is(i, "*") && !tokens.is(inside, "{"));
  if (!startsItem || !isStar || !(tokens.isName(i + 1) || tokens.is(i + 1, "[", "{")))
    return undefined;
  const end = tokens.endOf(i + 1, ",");
  return { id: "spread", ...tokens.span([i, end]), write: code`...${tokens.span([i + 1, end])}` };
};

const dottedKey: TokenRule = ({ tokens }, i) => {
  const startsItem = tokens.is(tokens.at(i).inside, "{") && tokens.is(i - 1, "{", ",");
  if (!startsItem || !tokens.isName(i) || !tokens.is(i + 1, ".")) return undefined;
  const colon = tokens.search(
    [i + 1, tokens.list.length],
    (at) => !tokens.is(at, ".") && tokens.at(at).kind !== "member",
  );
  return tokens.is(colon, ":")
    ? {
        id: "computedKey",
        ...tokens.span([i, colon + 1]),
        write: code`[${tokens.span([i, colon])}]:`,
      }
    : undefined;
};

/** `[]string{…}`, `map[string]int{…}` and `Pod{…}`. */
const compositeLiteral: TokenRule = ({ tokens }, i) => {
  const isArgument = tokens.is(i - 1, ",") && tokens.is(tokens.at(i).inside, "(");
  if (!isArgument && !tokens.is(i - 1, "=", ":=", "(", "return", ":")) return undefined;
  const isList = tokens.is(i, "[") && tokens.is(i + 1, "]") && tokens.isName(i + 2);
  const isMap = tokens.is(i, "map") && tokens.is(i + 1, "[");
  const name = tokens.is(i, "&") ? i + 1 : i;
  // After a colon, a name and a brace are a return type and a function's body.
  const isStruct =
    !tokens.is(i - 1, ":") && tokens.isName(name) && /^[A-Z]/.test(tokens.at(name).text);
  if (!isList && !isMap && !isStruct) return undefined;
  const open = isStruct ? name + 1 : tokens.endOf(i, "{", ",", ";");
  const inner = tokens.is(open, "{") && tokens.touches(open) && tokens.within(open);
  if (!inner) return undefined;
  const span = tokens.span([i, inner[1] + 1]);
  if (isStruct) return { id: "struct", ...tokens.span([i, open + 1]), write: "{" };
  if (isList) return { id: "listLiteral", ...span, write: code`[${tokens.span(inner)}]` };
  const empty = `new ${typeFor(tokens.textOf([i, open]))}()`;
  const write = inner[0] === inner[1] ? empty : code`{ ${tokens.span(inner)} }`;
  return { id: "collection", ...span, write };
};

export const expressionRules: readonly TokenRule[] = [
  logic,
  not,
  identity,
  conditional,
  comprehension,
  lambda,
  slice,
  formatString,
  spread,
  dottedKey,
  compositeLiteral,
];
