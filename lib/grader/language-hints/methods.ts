/** The methods of Python's lists, strings, dictionaries and sets, and names that are not in camelCase. */
import ts from "typescript";
import type { Sort, Visit } from "./bindings";
import { code, commaSeparated, entryOf, type Code } from "./finding";
import { contains, sizeOf, templateFor } from "./forms";
import type { LanguageHintId } from "./table";
import { operation, type Tree, type TreeRule } from "./tree";
import { dictionaryFields } from "./words";

interface Call {
  /** The value before the dot. */
  readonly it: Code;
  /** The first two arguments. */
  readonly a: Code;
  readonly b: Code | undefined;
  /** All arguments, separated by commas. */
  readonly all: Code;
  readonly sort: Sort | undefined;
  readonly hasArguments: boolean;
  /** Whether the call is a statement of its own, so that nothing uses its result. */
  readonly isStatement: boolean;
}

/**
 * Translates a call. It returns the hint's id, the TypeScript to write, and whether that is only a
 * pattern.
 */
type Form = (call: Call) => readonly [id: LanguageHintId, write: Code, isSketch?: boolean];
type Forms = Readonly<Record<string, Form>>;

const callRenamed =
  (id: LanguageHintId, name: string): Form =>
  ({ it, all }) => [id, code`${it}.${name}(${all})`];
const size: Form = ({ sort, it }) => ["length", sizeOf(sort, it)];
const has: Form = ({ sort, it, a }) => [
  sort === "list" ? "listMethod" : "mapMethod",
  contains(sort, it, a),
];
const callObjectFunction =
  (name: string): Form =>
  ({ it }) => ["objectMethod", code`Object.${name}(${it})`];
/** `trim` ignores an argument, and removes only white space. */
const callTrim =
  (name: string): Form =>
  ({ it, hasArguments }) => [
    "stringMethod",
    hasArguments ? code`${it}.replace(/…/, "")` : code`${it}.${name}()`,
  ];
const sizeForms: Forms = { length: size, size, len: size };

const listForms: Forms = {
  ...sizeForms,
  append: callRenamed("append", "push"),
  add: callRenamed("append", "push"),
  extend: ({ it, a }) => ["append", code`${it}.push(...${a})`],
  insert: ({ it, a, b = "…" }) => ["listMethod", code`${it}.splice(${a}, 0, ${b})`],
  // Without the test, a missing item would remove the last one.
  remove: ({ it, a }) => [
    "listMethod",
    code`if (${it}.includes(${a})) ${it}.splice(${it}.indexOf(${a}), 1)`,
    true,
  ],
  index: callRenamed("listMethod", "indexOf"),
  count: ({ it, a }) => ["listMethod", code`${it}.filter((item) => item === ${a}).length`],
  copy: ({ it }) => ["listMethod", code`[...${it}]`],
  clear: ({ it }) => ["listMethod", code`${it}.length = 0`],
  popleft: callRenamed("listMethod", "shift"),
  contains: has,
};

const stringForms: Forms = {
  ...sizeForms,
  startswith: callRenamed("stringMethod", "startsWith"),
  endswith: callRenamed("stringMethod", "endsWith"),
  lower: callRenamed("stringMethod", "toLowerCase"),
  upper: callRenamed("stringMethod", "toUpperCase"),
  strip: callTrim("trim"),
  lstrip: callTrim("trimStart"),
  rstrip: callTrim("trimEnd"),
  find: callRenamed("stringMethod", "indexOf"),
  join: ({ it, a }) => ["listMethod", code`${a}.join(${it})`],
};

const recordForms: Forms = {
  get: ({ it, a, b }) => ["objectMethod", b ? code`(${it}[${a}] ?? ${b})` : code`${it}[${a}]`],
  items: callObjectFunction("entries"),
  keys: callObjectFunction("keys"),
  values: callObjectFunction("values"),
  update: ({ it, a }) => ["objectMethod", code`Object.assign(${it}, ${a})`],
  copy: ({ it }) => ["objectMethod", code`{ ...${it} }`],
  setdefault: ({ it, a, b = "undefined" }) => ["objectMethod", code`(${it}[${a}] ??= ${b})`],
};

const mapForms: Forms = {
  ...sizeForms,
  items: callRenamed("mapMethod", "entries"),
  pop: ({ it, a, isStatement }) => [
    "mapMethod",
    isStatement ? code`${it}.delete(${a})` : code`${it}.get(${a}); ${it}.delete(${a})`,
    !isStatement,
  ],
  contains: has,
};

const setForms: Forms = {
  ...sizeForms,
  remove: callRenamed("mapMethod", "delete"),
  discard: callRenamed("mapMethod", "delete"),
  append: callRenamed("mapMethod", "add"),
  contains: has,
};

const formsBySort: Readonly<Partial<Record<Sort, Forms>>> = {
  list: listForms,
  string: stringForms,
  record: recordForms,
  map: mapForms,
  set: setForms,
};

/** The methods that suggest Python even on a value of an unknown type. */
const pythonOnlyMethods =
  /^(append|extend|(starts|ends)with|lower|upper|[lr]?strip|items|setdefault)$/;

function guessForm(
  { expression, name }: ts.PropertyAccessExpression,
  count: number,
): Form | undefined {
  const owner = ts.isPropertyAccessExpression(expression) ? expression.name : expression;
  const isDictionary = ts.isMemberName(owner) && dictionaryFields.test(owner.text);
  if (isDictionary || (name.text === "get" && count === 2 && ts.isIdentifier(expression)))
    return entryOf(recordForms, name.text);
  if (!pythonOnlyMethods.test(name.text)) return undefined;
  return (
    entryOf(listForms, name.text) ??
    entryOf(stringForms, name.text) ??
    entryOf(recordForms, name.text)
  );
}

const methodCall: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression))
    return undefined;
  const { expression: receiver, name, questionDotToken } = node.expression;
  const sort = file.sortOf(receiver, visit);
  // An object may have a method of any name.
  if (sort === "record" && file.bindings.hasMember(name.text)) return undefined;
  const knownForms = sort && formsBySort[sort];
  const form = knownForms
    ? entryOf(knownForms, name.text)
    : guessForm(node.expression, node.arguments.length);
  const isFormat = name.text === "format" && ts.isStringLiteral(receiver);
  if (
    (!form && !isFormat) ||
    (!knownForms && pythonOnlyMethods.test(name.text) && file.hasMethod(name.text))
  )
    return undefined;
  const given = node.arguments.map((one) => file.span(one));
  if (!form) {
    const write = templateFor(receiver.getText(file.source), /\{\}/, given);
    return {
      id: "template",
      kind: "name",
      ...file.span(node),
      write,
      isSketch: !receiver.getText(file.source).includes("{}"),
    };
  }
  const [a = "…", b] = given;
  const [id, write, isPattern] = form({
    it: file.span(receiver),
    a,
    b,
    all: commaSeparated(given),
    sort,
    hasArguments: given.length > 0,
    isStatement: visit.parent !== undefined && ts.isExpressionStatement(visit.parent.node),
  });
  // The forms are written for a value that is there.
  const isSketch = isPattern || questionDotToken !== undefined || ts.isOptionalChain(receiver);
  const doubt = knownForms
    ? { kind: "name" as const }
    : { kind: "suspected" as const, doubted: file.span(name).start };
  return { id, ...file.span(node), write, isSketch, ...doubt };
};

/** Methods that exist, but take other arguments. */
const otherArguments: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression))
    return undefined;
  const { expression: receiver, name } = node.expression;
  if (!/^(get|pop|sort|toSorted)$/.test(name.text)) return undefined;
  const sort = file.sortOf(receiver, visit);
  const [first, second] = node.arguments;
  const it = file.span(receiver);
  const span = file.span(node);
  if (name.text === "get") {
    return sort === "map" && first && second
      ? {
          id: "fallback",
          ...span,
          write: code`(${it}.get(${file.span(first)}) ?? ${file.span(second)})`,
        }
      : undefined;
  }
  if (sort !== "list") return undefined;
  if (name.text === "pop") {
    if (!first) return undefined;
    const isFront = ts.isNumericLiteral(first) && first.text === "0";
    const write = isFront ? code`${it}.shift()` : code`${it}.splice(${file.span(first)}, 1)[0]`;
    return { id: "pop", ...span, write };
  }
  if (!first && !holdsNumbers(file, receiver, visit)) return undefined;
  const takesKey =
    first &&
    ts.isArrowFunction(first) &&
    first.parameters.length === 1 &&
    !first.parameters[0]?.dotDotDotToken;
  if (first && !takesKey && !operation(first, ts.SyntaxKind.EqualsToken)) return undefined;
  const write = code`${it}.${name.text}((a, b) => ${first ? "key(a) - key(b)" : "a - b"})`;
  return { id: "sort", ...span, write, isSketch: first !== undefined };
};

function holdsNumbers(file: Tree, list: ts.Node, at: Visit): boolean {
  const declared = file.bindings.declarationOf(list, at)?.node;
  const { type } = (declared ?? {}) as { type?: ts.TypeNode };
  return (
    type !== undefined &&
    ts.isArrayTypeNode(type) &&
    type.elementType.kind === ts.SyntaxKind.NumberKeyword
  );
}

const sizeProperty: TreeRule = (file, visit) => {
  const { node, parent } = visit;
  if (!ts.isPropertyAccessExpression(node) || !/^(length|size)$/.test(node.name.text))
    return undefined;
  if (parent && ts.isCallExpression(parent.node) && parent.node.expression === node)
    return undefined;
  const sort = file.sortOf(node.expression, visit);
  const wrong = node.name.text === "size" ? ["list", "string"] : ["map", "set"];
  return sort && wrong.includes(sort)
    ? { id: "length", ...file.span(node), write: sizeOf(sort, file.span(node.expression)) }
    : undefined;
};

const methodName: TreeRule = (file, { node }) => {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression))
    return undefined;
  const { expression: receiver, name } = node.expression;
  if (!/^([A-Z][a-z]|[a-z]+_[a-z])/.test(name.text) || file.hasMethod(name.text)) return undefined;
  if (file.lab.classes.includes(name.text)) return undefined;
  const camelCase = name.text
    .replace(/^[A-Z]/, (first) => first.toLowerCase())
    .replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
  const write = code`${file.span(receiver)}.${camelCase}`;
  const isSketch = ts.isOptionalChain(node);
  return {
    id: "methodCase",
    kind: "suspected",
    ...file.span(node.expression),
    write,
    isSketch,
    doubted: file.span(name).start,
  };
};

export const methodRules: readonly TreeRule[] = [
  methodCall,
  otherArguments,
  sizeProperty,
  methodName,
];
