/** Replaces `meta.show` with its value, if `meta` is a literal object and no code can change that member. */
import type { RootContent } from "mdast";
import {
  isVariable,
  listDeclarators,
  listDeclaredNames,
  listLocalVariables,
  listNodes,
  readKey,
  variableOfTag,
  type Child,
  type Declarator,
  type Statement,
  type SyntaxNode,
} from "../mdx/javascript";

/** The values of members, by paths such as `meta.show`. */
type Members = ReadonlyMap<string, unknown>;

interface Use extends Child {
  readonly path: string;
}

export function isPlainLiteral(
  node: { readonly type: string } | null | undefined,
): node is Extract<Declarator["init"], { type: "Literal" }> {
  return node?.type === "Literal" && !("regex" in node) && !("bigint" in node);
}

/** Inlines the members by changing the statements and the prose in place. */
export function inlineMembers(
  statements: readonly Statement[],
  prose: readonly RootContent[],
): void {
  const constants = statements.flatMap((statement) => listDeclarators(statement, /const/));
  const members = new Map(
    constants.flatMap(({ id, init }) =>
      id.type === "Identifier" && init?.type === "ObjectExpression"
        ? listMembers(init, id.name)
        : [],
    ),
  );
  if (members.size === 0) return;

  const reads: Use[] = [];
  const changeable = new Set<string>();
  for (const part of [...statements, ...prose]) {
    const locals = listLocalVariables(part);
    const targets = listTargets(part);
    const isGenerated =
      part.type === "ExportNamedDeclaration" && listDeclaredNames(part)[0] === "_code";
    for (const use of listUses(part, members)) {
      // The build's own list of a text's variables only reads them.
      if (isGenerated && use.field === "body") continue;
      // A method may change its object.
      if (use.field === "callee") changeable.add(use.path.replace(/\.[^.]*$/, ""));
      else if (!members.has(use.path) || targets.has(use.node)) changeable.add(use.path);
      else if (!locals.includes(variableOfTag(use.path))) reads.push(use);
    }
  }
  for (const { node, path } of reads) {
    if ([...changeable].some((other) => `${path}.`.startsWith(`${other}.`))) continue;
    for (const field of ["object", "property"]) delete node[field];
    Object.assign(node, { type: "Literal", value: members.get(path) });
  }
}

function listMembers(tree: { readonly type: string }, path: string): [string, unknown][] {
  if (isPlainLiteral(tree)) return [[path, tree.value]];
  if (tree.type !== "ObjectExpression") return [];
  const { properties } = tree as Extract<Declarator["init"], { type: "ObjectExpression" }>;
  const values = new Map<string, { readonly type: string }>();
  for (const property of properties) {
    const key = property.type === "Property" && readKey(property.key, property.computed);
    // A spread or a computed key may replace any member before it.
    if (key && property.type === "Property") values.set(key, property.value);
    else values.clear();
  }
  return [...values].flatMap(([key, value]) => listMembers(value, extendPath(path, key)));
}

/** A dot inside a key becomes NUL, so that dots in a path only separate keys. */
const extendPath = (path: string, key: string): string => `${path}.${key.replaceAll(".", "\0")}`;

/** Each use of a variable, with as much of its path as is written out. */
function listUses(tree: unknown, members: Members): Use[] {
  const uses = new Map<unknown, Use>();
  // A child comes before its parent, so `a` is known before `a.b`.
  for (const child of listNodes(tree).reverse()) {
    const { node, field } = child;
    const object = uses.get(node.object);
    const key = readKey(node.property, node.computed);
    if (isVariable(child) && field !== "id") uses.set(node, { ...child, path: String(node.name) });
    else if (object && key && !members.has(object.path)) {
      uses.delete(node.object);
      uses.set(node, { ...child, path: extendPath(object.path, key) });
    }
  }
  return [...uses.values()];
}

/** The nodes inside the target of an assignment, an increment or `delete`. */
function listTargets(tree: unknown): Set<SyntaxNode> {
  const targets = listNodes(tree).flatMap(({ node }) => {
    if (/^(?:AssignmentExpression|For(?:In|Of)Statement)$/.test(String(node.type)))
      return [node.left];
    return node.type === "UpdateExpression" || node.operator === "delete" ? [node.argument] : [];
  });
  return new Set(listNodes(targets).map(({ node }) => node));
}
