/** Code that is valid in TypeScript, but means something else than in Python or Go. */
import ts from "typescript";
import { isCollection, type Visit } from "./bindings";
import { code, commaSeparated, type Code } from "./finding";
import { contains, percentPlaces, sizeOf, templateFor } from "./forms";
import {
  commaOperands,
  functionAround,
  isChanged,
  operation,
  type Tree,
  type TreeRule,
} from "./tree";

const Kind = ts.SyntaxKind;

/** The items of `(a, b)`, if the expression is such a tuple. */
function tupleItems(file: Tree, node: ts.Expression): Code[] | undefined {
  const items = ts.isParenthesizedExpression(node) ? commaOperands(node.expression) : [];
  return items.length > 1 ? items.map((item) => file.span(item)) : undefined;
}

const membership: TreeRule = (file, visit) => {
  const test = operation(visit.node, Kind.InKeyword);
  if (!test || ts.isPrivateIdentifier(test.left)) return undefined;
  const tuple = tupleItems(file, test.right);
  const sort = file.sortOf(test.right, visit);
  if (!tuple && !isCollection(sort) && sort !== "string") return undefined;
  const isIndex =
    file.sortOf(test.left, visit) === "number" && !ts.isArrayLiteralExpression(test.right);
  if (sort === "list" && isIndex) return undefined;
  const collection = tuple ? code`[${commaSeparated(tuple)}]` : file.operand(test.right);
  const write = contains(sort, collection, file.span(test.left));
  return { id: "membership", ...file.span(test), write };
};

const loop: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isForInStatement(node) && !ts.isForOfStatement(node)) return undefined;
  const { initializer, expression } = node;
  const isDeclared = ts.isVariableDeclarationList(initializer);
  const name = isDeclared ? initializer.declarations[0]?.name : initializer;
  if (!name) return undefined;
  const sort = file.sortOf(expression, visit);
  const isNew =
    !isDeclared &&
    ts.isIdentifier(name) &&
    file.bindings.isWhole &&
    !file.bindings.resolve(name.text, visit);
  const isIn = ts.isForInStatement(node);
  const wantsItems =
    isIn && (isCollection(sort) || (isNew && sort !== "record")) && !isIndex(file, name, node);
  const wantsKeys = !isIn && sort === "record" && !file.source.text.includes("Symbol.");
  if (!isNew && !wantsItems && !wantsKeys) return undefined;
  const over = file.span(expression);
  const items = wantsKeys
    ? code`Object.keys(${over})`
    : sort === "map" && isIn
      ? code`${over}.keys()`
      : over;
  return {
    id: wantsItems ? "forIn" : wantsKeys ? "objectMethod" : "declaration",
    kind: isNew || wantsKeys ? "name" : "meaning",
    ...file.span(initializer, expression),
    write: code`const ${file.span(name)} ${isIn && !wantsItems ? "in" : "of"} ${items}`,
  };
};

/** Whether a loop uses its variable as an index, as `for...in` intends. */
function isIndex(file: Tree, name: ts.Node, within: ts.ForInOrOfStatement): boolean {
  if (!ts.isIdentifier(name)) return false;
  const list = within.expression;
  const usesAsIndex = ({ node, parent }: Visit): boolean => {
    const outer = parent?.node;
    if (!outer || !ts.isElementAccessExpression(outer) || outer.argumentExpression !== node)
      return false;
    return (
      !ts.isIdentifier(list) ||
      (ts.isIdentifier(outer.expression) && outer.expression.text === list.text)
    );
  };
  return /^(i|j|idx|index)$/.test(name.text) || file.usesOf(name.text, within).some(usesAsIndex);
}

/** The fields of Kubernetes' objects whose values are objects. */
const objectFields = /^(labels|annotations|matchLabels|metadata|spec|template)$/;
const looseOperators = [Kind.EqualsEqualsToken, Kind.ExclamationEqualsToken];
const negatedOperators = [Kind.ExclamationEqualsToken, Kind.ExclamationEqualsEqualsToken];

const equality: TreeRule = (file, visit) => {
  const test = operation(
    visit.node,
    ...looseOperators,
    ...negatedOperators,
    Kind.EqualsEqualsEqualsToken,
  );
  if (!test) return undefined;
  const { left, right, operatorToken } = test;
  const isNegated = negatedOperators.includes(operatorToken.kind);
  const operator = isNegated ? "!==" : "===";
  const span = file.span(test);
  const isEmptyList = ts.isArrayLiteralExpression(right) && right.elements.length === 0;
  if (isEmptyList || (ts.isObjectLiteralExpression(right) && right.properties.length === 0)) {
    const sort = file.sortOf(left, visit) ?? (isEmptyList ? "list" : "record");
    return {
      id: "equality",
      ...span,
      write: code`${sizeOf(sort, file.operand(left))} ${operator} 0`,
    };
  }
  const sides = [left, right];
  const isLiteral = sides.some(
    (side) => ts.isArrayLiteralExpression(side) || ts.isObjectLiteralExpression(side),
  );
  const isObject = (side: ts.Expression): boolean =>
    /^(list|record|object)$/.test(file.sortOf(side, visit) ?? "") ||
    (ts.isPropertyAccessExpression(side) && objectFields.test(side.name.text));
  // A student who writes `===` between two variables may well mean their identity.
  if (!isLiteral && !(looseOperators.includes(operatorToken.kind) && sides.every(isObject)))
    return undefined;
  const a = file.span(left);
  const b = file.span(right);
  const write = code`${isNegated ? "!" : ""}deepEqual(${a}, ${b})`;
  return { id: "deepEquality", ...span, write, isSketch: !file.bindings.declares("deepEqual") };
};

const emptiness: TreeRule = (file, visit) => {
  const { node, parent } = visit;
  const isValue =
    ts.isIdentifier(node) || ts.isPropertyAccessExpression(node) || ts.isCallExpression(node);
  if (!isValue || !parent || !isCondition(visit)) return undefined;
  const sort = file.sortOf(node, visit);
  if (!isCollection(sort)) return undefined;
  const size = sizeOf(sort, file.span(node));
  const outerNegation = isNegation(parent.node) && parent.parent?.node;
  if (outerNegation && isNegation(outerNegation))
    return { id: "emptiness", ...file.span(outerNegation), write: code`${size} > 0` };
  return isNegation(parent.node)
    ? { id: "emptiness", ...file.span(parent.node), write: code`${size} === 0` }
    : { id: "emptiness", ...file.span(node), write: code`${size} > 0` };
};

function isNegation(node: ts.Node): boolean {
  return ts.isPrefixUnaryExpression(node) && node.operator === Kind.ExclamationToken;
}

function isCondition({ node, parent }: Visit): boolean {
  if (!parent) return false;
  const outer = parent.node;
  if (ts.isIfStatement(outer) || ts.isWhileStatement(outer)) return outer.expression === node;
  if (ts.isConditionalExpression(outer)) return outer.condition === node;
  const isOperand = operation(outer, Kind.AmpersandAmpersandToken, Kind.BarBarToken);
  return isNegation(outer) || (isOperand !== undefined && isCondition(parent));
}

const index: TreeRule = (file, visit) => {
  const { node, parent } = visit;
  if (!ts.isElementAccessExpression(node) || !parent) return undefined;

  const { expression, argumentExpression: key } = node;
  const sort = file.sortOf(expression, visit);
  const receiver = file.span(expression);
  const span = file.span(node);
  if (ts.isPropertyAccessExpression(key) && /^(iterator|toStringTag)$/.test(key.name.text))
    return undefined;

  // Go uses a map as a set.
  if (sort === "set") {
    const item = file.span(key);
    const value = isChanged(visit) && operation(parent.node, Kind.EqualsToken)?.right;
    const isRemoved =
      ts.isDeleteExpression(parent.node) || (value && value.kind === Kind.FalseKeyword);
    return value || isRemoved
      ? {
          id: "mapMethod",
          ...file.span(parent.node),
          write: code`${receiver}.${isRemoved ? "delete" : "add"}(${item})`,
          isSketch: !isRemoved && value && value.kind !== Kind.TrueKeyword,
        }
      : {
          id: "mapMethod",
          ...span,
          write: code`${receiver}.has(${item})`,
          isSketch: isChanged(visit),
        };
  }

  if (sort === "map") {
    const assignment = isChanged(visit) && operation(parent.node, Kind.EqualsToken);
    const entry = file.span(key);
    if (ts.isDeleteExpression(parent.node)) {
      return {
        id: "mapIndex",
        ...file.span(parent.node),
        write: code`${receiver}.delete(${entry})`,
      };
    }
    if (!isChanged(visit))
      return { id: "mapIndex", ...span, write: code`${receiver}.get(${entry})` };
    const write = code`${receiver}.set(${entry}, ${assignment ? file.span(assignment.right) : code`${receiver}.get(${entry}) …`})`;
    return { id: "mapIndex", ...file.span(parent.node), write, isSketch: !assignment };
  }

  const isNegative =
    ts.isPrefixUnaryExpression(key) &&
    key.operator === Kind.MinusToken &&
    ts.isNumericLiteral(key.operand);
  if (!isNegative || sort === "record" || sort === "object") return undefined;
  const write = isChanged(visit)
    ? code`${receiver}[${receiver}.length - ${file.span(key.operand)}]`
    : code`${receiver}${node.questionDotToken ? "?." : "."}at(${file.span(key)})`;
  return { id: "negativeIndex", ...span, write };
};

const orderingOperators = [
  Kind.LessThanToken,
  Kind.LessThanEqualsToken,
  Kind.GreaterThanToken,
  Kind.GreaterThanEqualsToken,
];

const chain: TreeRule = (file, { node }) => {
  const outer = operation(node, ...orderingOperators);
  const inner = operation(outer?.left, ...orderingOperators);
  if (!outer || !inner) return undefined;
  const write = code`${file.span(inner)} && ${file.span(inner.right, outer)}`;
  return { id: "chain", ...file.span(outer), write };
};

const arithmetic: TreeRule = (file, visit) => {
  const sum = operation(
    visit.node,
    Kind.PlusToken,
    Kind.PlusEqualsToken,
    Kind.AsteriskToken,
    Kind.PercentToken,
  );
  if (!sum) return undefined;
  const {
    left,
    right,
    operatorToken: { kind },
  } = sum;
  const isFormat = kind === Kind.PercentToken && ts.isStringLiteral(left);
  const isRepeated = kind === Kind.AsteriskToken && ts.isArrayLiteralExpression(left);
  const isSum = kind === Kind.PlusToken || kind === Kind.PlusEqualsToken;
  const sorts = isSum ? [left, right].map((side) => file.sortOf(side, visit)) : [];
  // A list may be added to a string to print it.
  const isJoined =
    sorts.every((sort) => sort === "list") ||
    (sorts[0] !== "string" && ts.isArrayLiteralExpression(right));
  if (!isFormat && !isRepeated && !(isSum && isJoined)) return undefined;
  const a = file.span(left);
  const b = file.span(right);
  const span = file.span(sum);
  if (isFormat) {
    const write = templateFor(
      left.getText(file.source),
      percentPlaces,
      tupleItems(file, right) ?? [b],
    );
    return { id: "template", ...span, write };
  }
  const joined = kind === Kind.PlusToken ? code`[...${a}, ...${b}]` : code`${a}.push(...${b})`;
  const write = isRepeated ? code`Array.from({ length: ${b} }, () => ${a}).flat()` : joined;
  return { id: "listArithmetic", ...span, write };
};

/** Python's `|` of dictionaries, and `|`, `&` and `-` of sets. */
const setOperation: TreeRule = (file, visit) => {
  const node = operation(visit.node, Kind.BarToken, Kind.AmpersandToken, Kind.MinusToken);
  if (!node) return undefined;
  const { kind } = node.operatorToken;
  const sorts = [node.left, node.right].map((side) => file.sortOf(side, visit));
  const a = file.span(node.left);
  const b = file.operand(node.right);
  const span = file.span(node);
  if (kind === Kind.BarToken && sorts.includes("record"))
    return { id: "setOperation", ...span, write: code`{ ...${a}, ...${b} }` };
  if (!sorts.includes("set")) return undefined;
  const filtered = code`[...${a}].filter((item) => ${kind === Kind.MinusToken ? "!" : ""}${b}.has(item))`;
  const items = kind === Kind.BarToken ? code`[...${a}, ...${b}]` : filtered;
  return { id: "setOperation", ...span, write: code`new Set(${items})` };
};

const severalCases: TreeRule = (file, { node }) => {
  const values = ts.isCaseClause(node) ? commaOperands(node.expression) : [];
  const [first] = values;
  if (!first || values.length < 2) return undefined;
  const write = values.map((value, i) => [i === 0 ? "" : ": case ", file.span(value)]);
  return { id: "cases", ...file.span(first, values.at(-1)), write };
};

/** Whether the function around a node declares a result that is no list. */
function returnsObject(file: Tree, visit: Visit): boolean {
  const around = functionAround(visit);
  const type = ts.isFunctionLike(around) ? around.type : undefined;
  return type !== undefined && !type.getText(file.source).includes("[");
}

const severalResults: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isReturnStatement(node) || !node.expression) return undefined;
  const { expression } = node;
  const items = commaOperands(
    ts.isParenthesizedExpression(expression) ? expression.expression : expression,
  );
  const [first] = items;
  // A call or an assignment before a comma may be there for its effect.
  const isUnused =
    first &&
    (ts.isIdentifier(first) ||
      ts.isPropertyAccessExpression(first) ||
      ts.isLiteralExpression(first));
  if (items.length < 2 || !isUnused) return undefined;
  const span = file.span(node, expression);
  const last = items.at(-1);
  if (last && ts.isIdentifier(last) && last.text === "err")
    return { id: "errorValue", ...span, write: "throw err", isSketch: true };
  const values = items.map((item) => file.span(item));
  if (!returnsObject(file, visit))
    return { id: "tuple", ...span, write: code`return [${commaSeparated(values)}]` };
  const fields = commaSeparated(values.map((value) => code`…: ${value}`));
  return { id: "results", ...span, write: code`return { ${fields} }`, isSketch: true };
};

/** Go's `delete(m, key)`. */
const goDelete: TreeRule = (file, visit) => {
  const { node } = visit;
  if (!ts.isDeleteExpression(node) || !ts.isParenthesizedExpression(node.expression))
    return undefined;
  const [owner, key] = commaOperands(node.expression.expression);
  if (!owner || !key) return undefined;
  const receiver = file.span(owner);
  const entry = file.span(key);
  return file.sortOf(owner, visit) === "record"
    ? { id: "objectMethod", ...file.span(node), write: code`delete ${receiver}[${entry}]` }
    : { id: "mapMethod", ...file.span(node), write: code`${receiver}.delete(${entry})` };
};

export const meaningRules: readonly TreeRule[] = [
  membership,
  loop,
  equality,
  emptiness,
  index,
  chain,
  arithmetic,
  setOperation,
  severalCases,
  severalResults,
  goDelete,
];
