/** The built-in names and the standard libraries of Python and Go. */
import { isCollection, type Sort } from "./bindings";
import { code, commaSeparated, entryOf, type Code, type Finding } from "./finding";
import {
  contains,
  countingHead,
  percentPlaces,
  sizeOf,
  templateFor,
  typeFor,
  zeroOf,
} from "./forms";
import { pythonErrors } from "./statements";
import type { LanguageHintId } from "./table";
import type { Range } from "./tokens";
import type { TokenRule, Words } from "./words";

interface Argument {
  readonly code: Code;
  /** The same, in parentheses if a dot could not follow it otherwise. */
  readonly operand: Code;
  readonly text: string;
  readonly sort?: Sort | undefined;
  /** The sort of a list's items. */
  readonly items?: Sort | undefined;
}

interface Call {
  /** The first two arguments. One that is missing is shown as an ellipsis. */
  readonly a: Argument;
  readonly b: Argument;
  /** The arguments without a name. */
  readonly given: readonly Argument[];
  readonly all: Code;
  /** The values of Python's keyword arguments. */
  readonly named: ReadonlyMap<string, string>;
}

/**
 * Translates a call. It returns the hint's id, the TypeScript to write, and whether that is only a
 * pattern.
 */
type Form = (call: Call) => readonly [id: LanguageHintId, write: Code, isSketch?: boolean];

const missing: Argument = { code: "…", operand: "…", text: "" };
const codeOf = (given: readonly Argument[]): Code => commaSeparated(given.map((one) => one.code));

const callRenamed =
  (id: LanguageHintId, name: string): Form =>
  ({ all }) => [id, code`${name}(${all})`];

/** A function that is a method of its first argument in TypeScript. */
const callMethod =
  (id: LanguageHintId, name: string): Form =>
  ({ a, given }) => [id, code`${a.operand}.${name}(${codeOf(given.slice(1))})`];

/** The items that Python would iterate over, as a list. Those of a dictionary are its keys. */
function listOf({ sort, code: value, operand }: Argument): Code {
  if (sort === "record") return code`Object.keys(${value})`;
  if (sort === "map") return code`[...${operand}.keys()]`;
  return sort === "set" ? code`[...${value}]` : operand;
}

/** The argument of `sort` for ascending order. Without one, numbers are sorted as strings. */
function writeComparator({ sort, items }: Argument): string {
  if (items === "string" || sort === "record") return "";
  return items === "number" ? "(a, b) => a - b" : "(a, b) => (a < b ? -1 : a > b ? 1 : 0)";
}

const createMinMaxForm =
  (name: string, comparison: string): Form =>
  ({ a, given, named }) => {
    const key = named.get("key");
    if (!key && a.items === "string")
      return ["listFunction", code`${a.operand}.reduce((a, b) => (b ${comparison} a ? b : a))`];
    if (!key)
      return ["math", code`Math.${name}(${given.length === 1 ? "..." : ""}${codeOf(given)})`];
    const better = `key(b) ${comparison} key(a) ? b : a`;
    return ["listFunction", code`${a.operand}.reduce((a, b) => (${better}))`, true];
  };

const writeFormatString = ({ a, given }: Call): Code =>
  /^["']/.test(a.text) && given.length > 1
    ? templateFor(
        a.text,
        percentPlaces,
        given.slice(1).map((one) => one.code),
      )
    : a.code;

const sorted: Form = ({ a, named }) => {
  const order = named.has("reverse") ? "key(b) - key(a)" : "key(a) - key(b)";
  if (named.has("key")) return ["sort", code`${a.operand}.toSorted((a, b) => ${order})`, true];
  const reverse = named.get("reverse") ?? "False";
  const reversed = /^false$/i.test(reverse) ? "" : ".reverse()";
  const write = code`${listOf(a)}.toSorted(${writeComparator(a)})${reversed}`;
  return ["sort", write, !/^(true|false)$/i.test(reverse)];
};

const range: Form = ({ a, b, given }) =>
  given.length < 2
    ? ["numbers", code`Array.from({ length: ${a.code} }, (_, i) => i)`]
    : [
        "numbers",
        code`Array.from({ length: ${b.code} - ${a.operand} }, (_, i) => ${a.code} + i)`,
        given.length > 2,
      ];

const make: Form = ({ a, b }) => {
  if (a.text.startsWith("map")) return ["collection", `new ${typeFor(a.text)}()`];
  const isEmpty = b === missing || b.text === "0";
  const zero = zeroOf(typeFor(a.text.slice(2))) ?? "…";
  const write = isEmpty ? "[]" : code`Array.from({ length: ${b.code} }, () => ${zero})`;
  return ["listLiteral", write, !a.text.startsWith("[")];
};

const isinstance: Form = ({ a, b }) => {
  const type = typeFor(b.text);
  if (b.text === "list") return ["instance", code`Array.isArray(${a.code})`];
  return /^(number|string|boolean)$/.test(type)
    ? ["instance", code`typeof ${a.operand} === "${type}"`]
    : ["instance", code`${a.operand} instanceof ${b.code}`, b.text.startsWith("(")];
};

const integer: Form = ({ a, b }) => {
  if (b !== missing) return ["conversion", code`parseInt(${a.code}, ${b.code})`];
  return [
    "conversion",
    a.sort === "string" ? code`Number(${a.code})` : code`Math.trunc(${a.code})`,
  ];
};

const float: Form = ({ a, all }) => {
  const [, sign] = /^["'](-?)inf["']$/.exec(a.text) ?? [];
  return ["conversion", sign === undefined ? code`Number(${all})` : `${sign}Infinity`];
};

/** `bool(x)` and `not(x)`. A collection is tested by its size. */
const truth =
  (plain: Form, comparison: string): Form =>
  (call) =>
    isCollection(call.a.sort)
      ? ["emptiness", code`(${sizeOf(call.a.sort, call.a.operand)} ${comparison} 0)`]
      : plain(call);

const sleep: Form = () => ["sleep", "await clock.sleep(…)", true];
const print = callRenamed("print", "console.log");

const functions: Readonly<Record<string, Form>> = {
  len: ({ a }) => ["length", sizeOf(a.sort, a.operand)],
  range,
  max: createMinMaxForm("max", ">"),
  min: createMinMaxForm("min", "<"),
  abs: callRenamed("math", "Math.abs"),
  round: ({ a, given }) => ["math", code`Math.round(${a.code})`, given.length > 1],
  sum: ({ a, given }) => [
    "listFunction",
    code`${listOf(a)}.reduce((sum, n) => sum + n, ${given[1]?.code ?? "0"})`,
  ],
  sorted,
  reversed: callMethod("listFunction", "toReversed"),
  enumerate: ({ a, given }) => ["listFunction", code`${listOf(a)}.entries()`, given.length > 1],
  zip: ({ a, b, given }) => [
    "listFunction",
    code`${a.operand}.slice(0, ${b.operand}.length).map((item, i) => [item, ${b.operand}[i]])`,
    given.length > 2,
  ],
  any: ({ a }) => ["listFunction", code`${a.operand}.some(Boolean)`],
  all: ({ a }) => ["listFunction", code`${a.operand}.every(Boolean)`],
  map: ({ a, b }) => ["listFunction", code`${b.operand}.map(${a.code})`],
  filter: ({ a, b }) => ["listFunction", code`${b.operand}.filter(${a.code})`],
  list: ({ a }) => {
    const isDictionary = a.sort === "map" || a.sort === "record";
    return ["listLiteral", a === missing ? "[]" : isDictionary ? listOf(a) : code`[...${a.code}]`];
  },
  set: callRenamed("collection", "new Set"),
  dict: ({ a }) => {
    if (a.sort === "map") return ["collection", code`new Map(${a.code})`];
    const hasPairs = a.sort === "list" || a.text.startsWith("zip(");
    const copy = hasPairs ? code`Object.fromEntries(${a.code})` : code`{ ...${a.code} }`;
    return ["collection", a === missing ? "{}" : copy];
  },
  str: callRenamed("conversion", "String"),
  int: integer,
  int64: integer,
  float,
  float64: callRenamed("conversion", "Number"),
  bool: truth(callRenamed("conversion", "Boolean"), ">"),
  isinstance,
  not: truth(({ all }) => ["logic", code`!(${all})`], "==="),
  print,
  println: print,
  make,
  append: ({ a, given }) => ["append", code`[...${a.code}, ${codeOf(given.slice(1))}]`],
  panic: ({ all }) => ["throw", code`throw new Error(${all})`],
  "fmt.Print": print,
  "fmt.Println": print,
  "fmt.Printf": (call) => ["print", code`console.log(${writeFormatString(call)})`],
  "fmt.Sprint": callRenamed("conversion", "String"),
  "fmt.Sprintf": (call) => ["template", writeFormatString(call)],
  "fmt.Errorf": (call) => ["errorValue", code`new Error(${writeFormatString(call)})`],
  "errors.New": callRenamed("errorValue", "new Error"),
  "strconv.Itoa": callRenamed("conversion", "String"),
  "strconv.Atoi": callRenamed("conversion", "Number"),
  "strings.HasPrefix": callMethod("stringMethod", "startsWith"),
  "strings.HasSuffix": callMethod("stringMethod", "endsWith"),
  "strings.Contains": callMethod("stringMethod", "includes"),
  "strings.Split": callMethod("stringMethod", "split"),
  "strings.Join": callMethod("stringMethod", "join"),
  "strings.ToLower": callMethod("stringMethod", "toLowerCase"),
  "strings.ToUpper": callMethod("stringMethod", "toUpperCase"),
  "strings.TrimSpace": callMethod("stringMethod", "trim"),
  "slices.Contains": ({ a, b }) => ["listFunction", contains("list", a.operand, b.code)],
  "slices.Index": callMethod("listFunction", "indexOf"),
  "slices.Sort": ({ a }) => ["sort", code`${a.operand}.sort(${writeComparator(a)})`],
  "sort.Strings": callMethod("sort", "sort"),
  "sort.Ints": ({ a }) => ["sort", code`${a.operand}.sort((a, b) => a - b)`],
  "sort.Slice": ({ a }) => ["sort", code`${a.operand}.sort((a, b) => …)`, true],
  "math.log": ({ a, b }) => [
    "math",
    b === missing ? code`Math.log(${a.code})` : code`(Math.log(${a.code}) / Math.log(${b.code}))`,
  ],
  "json.dumps": callRenamed("json", "JSON.stringify"),
  "json.Marshal": callRenamed("json", "JSON.stringify"),
  "json.loads": callRenamed("json", "JSON.parse"),
  "time.sleep": sleep,
  "time.Sleep": sleep,
  "asyncio.sleep": sleep,
  "asyncio.gather": ({ all }) => ["gather", code`Promise.all([${all}])`],
};

function findForm(name: string): Form | undefined {
  if (pythonErrors.test(name)) return callRenamed("throw", "new Error");
  const [, mathematical] = /^math\.(max|min|abs|floor|ceil|sqrt|pow|round|log)$/i.exec(name) ?? [];
  return mathematical && name.startsWith("m")
    ? (entryOf(functions, name) ?? callRenamed("math", `Math.${mathematical.toLowerCase()}`))
    : entryOf(functions, name);
}

function readCall(file: Words, inner: Range): Call {
  const { tokens } = file;
  const named = new Map<string, string>();
  // The commas of a generator expression separate its variables.
  const parts = tokens.find(inner, "for") < 0 ? tokens.split(inner) : [inner];
  const given = parts.flatMap((part): Argument[] => {
    const [from, to] = part;
    if (tokens.is(from + 1, "=")) {
      named.set(tokens.at(from).text, tokens.textOf([from + 2, to]));
      return [];
    }
    // Go spreads a list with dots after it.
    const argumentCode = tokens.is(to - 1, "...")
      ? code`...${tokens.span([from, to - 1])}`
      : tokens.span(part);
    const text = to === from + 1 ? tokens.at(from).text : tokens.textOf(part);
    const sort = file.sortOf(part);
    const items = file.itemsOf(part);
    return [{ code: argumentCode, operand: tokens.operand(part), text, sort, items }];
  });
  const [a = missing, b = missing] = given;
  return { a, b, given, named, all: tokens.span(inner) };
}

const call: TokenRule = (file, i) => {
  const { tokens } = file;
  const open = tokens.is(i + 1, ".") ? i + 3 : i + 1;
  const inner = tokens.is(open, "(") && file.isUnknown(i) && tokens.within(open);
  const form = inner && findForm(tokens.textOf([i, open]));
  if (!inner || !form) return undefined;
  const end = inner[1] + 1;
  // After a missing brace, the parser takes a method's declaration for a call.
  if (tokens.is(end, "{", ":") && (tokens.startsStatement(i) || tokens.is(i - 1, "async")))
    return undefined;
  const parsedCall = readCall(file, inner);
  const enclosingFinding = rewriteEnclosingCode(file, [i, end], parsedCall);
  if (enclosingFinding) return enclosingFinding;
  const [id, write, isSketch] = form(parsedCall);
  // Go returns an error where TypeScript throws it.
  const results = tokens.startOf(i, (before) => tokens.is(before, "return", ";"));
  if (id === "errorValue" && tokens.is(results - 1, "return") && tokens.is(i - 1, "return", ","))
    return { id, ...tokens.span([results - 1, end]), write: code`throw ${write}` };
  const from = tokens.is(i - 1, "new") ? i - 1 : i;
  // Only the form of `sorted` carries a keyword argument over.
  const losesArgument = parsedCall.named.size > 0 && !tokens.is(i, "sorted");
  return { id, ...tokens.span([from, end]), write, isSketch: isSketch || losesArgument };
};

/** `for (i in range(n))` and `list = append(list, item)`, where more than the call changes. */
function rewriteEnclosingCode(
  file: Words,
  [from, to]: Range,
  { a, given }: Call,
): Finding | undefined {
  const { tokens } = file;
  const { inside } = tokens.at(from);
  if (tokens.is(from - 1, "in", "of") && tokens.is(inside - 1, "for") && tokens.is(to, ")")) {
    const write = countingHead(file, tokens.at(from - 2).text, [from, to]);
    return write === undefined
      ? undefined
      : { id: "range", ...tokens.span([inside - 1, to + 1]), write };
  }
  if (!tokens.is(from, "append") || !tokens.is(from - 1, "=")) return undefined;
  const target = tokens.startOf(from - 1, (i) => !tokens.endsOperand(i) && !tokens.is(i, "."));
  return tokens.textOf([target, from - 1]) === a.text
    ? {
        id: "append",
        ...tokens.span([target, to]),
        write: code`${a.code}.push(${codeOf(given.slice(1))})`,
      }
    : undefined;
}

const constants: Readonly<Record<string, readonly [LanguageHintId, string]>> = {
  None: ["none", "undefined"],
  nil: ["none", "undefined"],
  True: ["boolean", "true"],
  False: ["boolean", "false"],
};

const word: TokenRule = (file, i) => {
  const { tokens } = file;
  const constant = entryOf(constants, tokens.at(i).text);
  const isSelf = tokens.is(i, "self") && tokens.is(i + 1, ".");
  const isPass =
    tokens.is(i, "pass") && (tokens.at(i + 1).startsLine || tokens.is(i + 1, ";", "}"));
  if (!(constant || isSelf || isPass) || !file.isUnknown(i)) return undefined;
  const span = tokens.span([i, i + 1]);
  if (isSelf)
    return { id: "self", ...tokens.span([i, i + 3]), write: `this.${tokens.at(i + 2).text}` };
  if (!constant) {
    return {
      id: "pass",
      ...span,
      write: "// nothing to do",
      isSketch: !tokens.at(i + 1).startsLine,
    };
  }
  const results = tokens.is(i, "nil") && tokens.is(i - 1, ",") && tokens.endOf(i, ";") === i + 1;
  const first = results ? tokens.startOf(i - 1, (before) => tokens.is(before, "return", ";")) : 0;
  if (!tokens.is(first - 1, "return")) return { id: constant[0], ...span, write: constant[1] };
  const write = code`return ${tokens.span([first, i - 1])}`;
  return { id: "errorValue", ...tokens.span([first - 1, i + 1]), write };
};

export const nameRules: readonly TokenRule[] = [call, word];
