import ts from "typescript";
import { entryOf } from "./finding";

/** A value's known type. A `record` is a plain object that is used as a dictionary. */
export type Sort = "list" | "string" | "number" | "map" | "set" | "record" | "object";

export function isCollection(sort: Sort | undefined): boolean {
  return sort === "list" || sort === "map" || sort === "set";
}

/** A node and its surroundings. The parser sets no parents. */
export interface Visit<N extends ts.Node = ts.Node> {
  readonly node: N;
  readonly parent: Visit | undefined;
  readonly depth: number;
  readonly scope: Scope;
}

interface Scope {
  readonly outer: Scope | undefined;
  readonly names: Map<string, Visit>;
}

/** Code that is nested deeper is not looked at, so that no lookup takes long. */
const maxDepth = 100;
/** A sort is followed through this many variables and calls. */
const maxChainLength = 6;

const sortsOfTypes: Readonly<Record<string, Sort>> = {
  Array: "list",
  ReadonlyArray: "list",
  Map: "map",
  ReadonlyMap: "map",
  Set: "set",
  ReadonlySet: "set",
  Record: "record",
};
const kubernetesObjects = /^(Pod|Node|ReplicaSet|Deployment|Service|PodSpec|ObjectMeta)$/;
const listMakers = /^(Object\.(keys|values|entries)|Array\.from)$/;

/**
 * The names that a file declares, and the sorts that its own text gives away. TypeScript's checker
 * would know more, but hostile types can keep it busy for as long as they like.
 */
export class Bindings {
  /** All nodes, in the order of the text. */
  readonly visits: Visit[] = [];
  /** Whether all of the file was looked at. If not, any name may be declared. */
  isWhole = true;
  /** The declarations of variables, functions, imports and types, by name, in any scope. */
  readonly #declared = new Map<string, Visit[]>();
  /** The declarations of properties and methods, by name. */
  readonly #members = new Map<string, Visit[]>();
  readonly #nameOffsets = new Set<number>();

  constructor(source: ts.SourceFile) {
    const scope: Scope = { outer: undefined, names: new Map() };
    const stack: Visit[] = [{ node: source, parent: undefined, depth: 0, scope }];
    for (let visit = stack.pop(); visit; visit = stack.pop()) {
      const parent = visit;
      const { node, depth } = visit;
      if (depth > maxDepth) {
        this.isWhole = false;
        continue;
      }
      this.visits.push(visit);
      if (!isMisread(visit, source.text)) this.#declare(visit);
      const inner = opensScope(node) ? { outer: visit.scope, names: new Map() } : visit.scope;
      const children: Visit[] = [];
      ts.forEachChild(node, (child) => {
        children.push({ node: child, parent, depth: depth + 1, scope: inner });
      });
      for (const child of children.reverse()) stack.push(child);
    }
  }

  declares(name: string): boolean {
    return this.#declared.has(name);
  }

  hasMember(name: string): boolean {
    return this.#members.has(name);
  }

  /** Whether the name that ends at this offset is being declared there, and not used. */
  isDeclaredAt(end: number): boolean {
    return this.#nameOffsets.has(end);
  }

  /** The declaration that a name refers to at a node. */
  resolve(name: string, { scope }: Visit): Visit | undefined {
    for (let each: Scope | undefined = scope; each; each = each.outer) {
      const found = each.names.get(name);
      if (found) return found;
    }
    return undefined;
  }

  /** The sort of a variable or a field, if its declarations agree. For files whose tree is unreliable. */
  sortOfName(name: string, isField: boolean): Sort | undefined {
    const all = (isField ? this.#members : this.#declared).get(name) ?? [];
    const sorts = new Set(all.slice(0, 20).map((one) => this.#sortOfDeclared(one, maxChainLength)));
    return sorts.size === 1 ? [...sorts][0] : undefined;
  }

  /** The sort of a list's items, if the variable's declarations agree on it. */
  itemsOfName(name: string): Sort | undefined {
    const all = (this.#declared.get(name) ?? []).slice(0, 20).map(({ node }) => {
      const { type } = node as { type?: ts.TypeNode };
      return type && ts.isArrayTypeNode(type) ? this.#sortOfType(type.elementType) : undefined;
    });
    return new Set(all).size === 1 ? all[0] : undefined;
  }

  /** The sort of an expression at a node. Undefined if it is unknown, or if the value may be missing. */
  sortOf(node: ts.Node, at: Visit, steps = maxChainLength): Sort | undefined {
    if (steps === 0) return undefined;
    if (ts.isParenthesizedExpression(node)) return this.sortOf(node.expression, at, steps - 1);
    if (ts.isArrayLiteralExpression(node) || fallsBackToList(node)) return "list";
    if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) return "string";
    if (ts.isNumericLiteral(node)) return "number";
    if (ts.isObjectLiteralExpression(node))
      return node.properties.slice(0, 20).some(ts.isSpreadAssignment) ? "object" : "record";
    if (ts.isNewExpression(node)) return this.#sortOfBuiltIn(node.expression);
    if (ts.isOptionalChain(node)) return undefined;
    if (ts.isCallExpression(node)) return this.#sortOfCall(node, at, steps - 1);
    const declared = this.declarationOf(node, at);
    return declared && this.#sortOfDeclared(declared, steps - 1);
  }

  /** The declaration of a variable, or of a field of `this`. */
  declarationOf(node: ts.Node, at: Visit): Visit | undefined {
    if (ts.isIdentifier(node)) return this.resolve(node.text, at);
    if (!ts.isPropertyAccessExpression(node) || node.expression.kind !== ts.SyntaxKind.ThisKeyword)
      return undefined;
    let owner: Visit | undefined = at;
    while (owner && !ts.isClassLike(owner.node)) owner = owner.parent;
    const named = this.#members.get(node.name.text) ?? [];
    return named.slice(0, 20).find(({ parent }) => parent === owner);
  }

  #sortOfDeclared(visit: Visit, steps: number): Sort | undefined {
    const { node } = visit;
    if (!ts.isVariableDeclaration(node) && !ts.isParameter(node) && !ts.isPropertyDeclaration(node))
      return undefined;
    if ("questionToken" in node && node.questionToken) return undefined;
    if ("exclamationToken" in node && node.exclamationToken) return undefined;
    // A lookup may find nothing, whatever the annotation says.
    if (node.initializer && isLookup(node.initializer)) return undefined;
    if (node.type) return this.#sortOfType(node.type);
    return node.initializer && this.sortOf(node.initializer, visit, steps);
  }

  #sortOfType(type: ts.TypeNode): Sort | undefined {
    if (ts.isArrayTypeNode(type) || ts.isTupleTypeNode(type)) return "list";
    if (ts.isTypeOperatorNode(type))
      return type.operator === ts.SyntaxKind.ReadonlyKeyword ? "list" : undefined;
    if (type.kind === ts.SyntaxKind.StringKeyword) return "string";
    if (type.kind === ts.SyntaxKind.NumberKeyword) return "number";
    if (!ts.isTypeReferenceNode(type) || !ts.isIdentifier(type.typeName)) return undefined;
    const { text } = type.typeName;
    const [argument] = type.typeArguments ?? [];
    if (text === "Readonly" && argument && this.isWhole) return this.#sortOfType(argument);
    const [declaration] = this.#declared.get(text) ?? [];
    if (declaration && ts.isInterfaceDeclaration(declaration.node)) return "object";
    if (declaration && ts.isImportSpecifier(declaration.node) && kubernetesObjects.test(text))
      return "object";
    return this.#sortOfBuiltIn(type.typeName);
  }

  #sortOfBuiltIn(name: ts.Node): Sort | undefined {
    return ts.isIdentifier(name) && !this.declares(name.text)
      ? entryOf(sortsOfTypes, name.text)
      : undefined;
  }

  #sortOfCall(call: ts.CallExpression, at: Visit, steps: number): Sort | undefined {
    const { expression: callee, arguments: given } = call;
    if (ts.isIdentifier(callee)) {
      const declared = this.resolve(callee.text, at)?.node;
      return declared && ts.isFunctionDeclaration(declared) && declared.type
        ? this.#sortOfType(declared.type)
        : undefined;
    }
    if (!ts.isPropertyAccessExpression(callee)) return undefined;
    const { expression: receiver, name } = callee;
    if (ts.isIdentifier(receiver) && listMakers.test(`${receiver.text}.${name.text}`))
      return "list";
    const [first] = given;
    // Plugins have a `filter` too, but theirs takes no function.
    if (name.text === "filter") return first && ts.isArrowFunction(first) ? "list" : undefined;
    if (/^(map|flatMap|split)$/.test(name.text))
      return given.length === 1 && !this.hasMember(name.text) ? "list" : undefined;
    return /^(slice|concat|sort|toSorted|reverse|toReversed)$/.test(name.text)
      ? this.sortOf(receiver, at, steps)
      : undefined;
  }

  #declare(visit: Visit): void {
    const { node } = visit;
    if (ts.isPropertyAccessExpression(node) || ts.isShorthandPropertyAssignment(node)) return;
    const { name, propertyName } = node as { name?: ts.Node; propertyName?: ts.Node };
    if (propertyName) this.#nameOffsets.add(propertyName.end);
    if (!name || !ts.isMemberName(name)) return;
    this.#nameOffsets.add(name.end);
    const isMember =
      ts.isClassElement(node) || ts.isTypeElement(node) || ts.isObjectLiteralElement(node);
    const table = isMember ? this.#members : this.#declared;
    const namesakes = table.get(name.text) ?? [];
    namesakes.push(visit);
    table.set(name.text, namesakes);
    if (isMember) return;
    visit.scope.names.set(name.text, visit);
    // A `var` is visible outside its block, so it counts as declared in every scope around it.
    for (let scope = isVar(visit) && visit.scope.outer; scope; scope = scope.outer)
      if (!scope.names.has(name.text)) scope.names.set(name.text, visit);
  }
}

/** Whether the node is `value ?? []` or `value || []`. */
function fallsBackToList(node: ts.Node): boolean {
  if (!ts.isBinaryExpression(node) || !ts.isArrayLiteralExpression(node.right)) return false;
  const { kind } = node.operatorToken;
  return kind === ts.SyntaxKind.QuestionQuestionToken || kind === ts.SyntaxKind.BarBarToken;
}

function isLookup(node: ts.Node): boolean {
  if (ts.isElementAccessExpression(node) || ts.isOptionalChain(node)) return true;
  const callee = ts.isCallExpression(node) ? node.expression : undefined;
  return (
    !!callee &&
    ts.isPropertyAccessExpression(callee) &&
    /^(get|find|at|pop|shift)$/.test(callee.name.text)
  );
}

function isVar(visit: Visit): boolean {
  let { parent } = visit;
  while (
    parent &&
    (ts.isBindingName(parent.node) ||
      ts.isBindingElement(parent.node) ||
      ts.isVariableDeclaration(parent.node))
  )
    ({ parent } = parent);
  const list = parent?.node;
  return !!list && ts.isVariableDeclarationList(list) && !(list.flags & ts.NodeFlags.BlockScoped);
}

/** After an error in `const a = …`, the parser takes the following names for more variables. */
function isMisread({ node, parent }: Visit, text: string): boolean {
  const list = parent?.node;
  if (!list || !ts.isVariableDeclarationList(list)) return false;
  return node !== list.declarations[0] && text[node.pos - 1] !== ",";
}

function opensScope(node: ts.Node): boolean {
  return (
    ts.isFunctionLike(node) ||
    ts.isBlock(node) ||
    ts.isModuleBlock(node) ||
    ts.isCaseBlock(node) ||
    ts.isCatchClause(node) ||
    ts.isEnumDeclaration(node) ||
    ts.isIterationStatement(node, false)
  );
}
