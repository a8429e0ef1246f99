/** Reads the JavaScript in an MDX tree. */
import type { Nodes, Root } from "mdast";
import { isHtmlName } from "./elements";

/** A block of imports and exports. */
export type Definitions = Extract<Nodes, { type: "mdxjsEsm" }>;
export type Statement = NonNullable<NonNullable<Definitions["data"]>["estree"]>["body"][number];
type Pattern = Declarator["id"];

/** A node of a Markdown or JavaScript syntax tree. */
export type SyntaxNode = Record<string, unknown>;

export interface Child {
  readonly node: SyntaxNode;
  readonly parent: SyntaxNode;
  /** The parent's field that holds the node. */
  readonly field: string;
}

/** Every node of a tree, parents first. */
export function listNodes(tree: unknown, parent: SyntaxNode = {}, field = ""): Child[] {
  if (typeof tree !== "object" || tree === null || /^(?:loc|position)$/.test(field)) return [];
  if (Array.isArray(tree)) return tree.flatMap((item) => listNodes(item, parent, field));
  const node = tree as SyntaxNode;
  const inner = Object.entries(node).flatMap(([key, value]) => listNodes(value, node, key));
  return [{ node, parent, field }, ...inner];
}

export const listStatements = (definitions: readonly Definitions[]): Statement[] =>
  definitions.flatMap(({ data }) => data?.estree?.body ?? []);

/** Whether a node is the name of a variable, as opposed to that of a property or an export. */
export function isVariable({ node, parent, field }: Child): boolean {
  const isProperty = (field === "key" || field === "property") && !parent.computed;
  return node.type === "Identifier" && !isProperty && !/^(?:imported|exported|label)$/.test(field);
}

/** A property's name, unless it is computed at run time. */
export function readKey(key: unknown, isComputed: unknown): string | undefined {
  const node = key as SyntaxNode | undefined;
  if (node?.type === "Literal") return String(node.value);
  return isComputed || !node ? undefined : String(node.name);
}

export type Declarator = Extract<
  Statement,
  { type: "VariableDeclaration" }
>["declarations"][number];

/** The variables of `export const` and its like. */
export function listDeclarators(statement: Statement, kind = /./): Declarator[] {
  const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
  const isWanted = declaration?.type === "VariableDeclaration" && kind.test(declaration.kind);
  return isWanted ? declaration.declarations : [];
}

/** The variables that a tree declares or uses, in any scope. */
export function listVariables(tree: unknown): string[] {
  const variables = listNodes(tree).filter(isVariable);
  return [...variables.map(({ node }) => String(node.name)), ...listTags(tree).map(variableOfTag)];
}

/** The variables that a tree declares, in any scope. */
export function listLocalVariables(tree: unknown): string[] {
  const patterns = listNodes(tree).filter(({ field }) => /^(?:id|params?|local)$/.test(field));
  return patterns.flatMap(({ node }) => listBoundNames(node as unknown as Pattern));
}

/** The names of the components in a tree's JSX, such as `A` and `A.B`. */
export function listTags(tree: unknown): string[] {
  const elements = listNodes(tree).filter(({ node }) => node.type === "JSXOpeningElement");
  const tags = elements.map(({ node }) => writeTagName(node.name as TagName));
  return tags.filter((tag) => tag && !isHtmlName(tag));
}

export const variableOfTag = (tag: string): string => tag.split(".")[0]!;

interface TagName {
  readonly name?: string;
  readonly object?: TagName;
  readonly property?: TagName;
}

function writeTagName({ name, object, property }: TagName): string {
  if (object) return `${writeTagName(object)}.${property?.name}`;
  return typeof name === "string" ? name : "";
}

/** MDX gives this name to a text's default export. */
export const layoutName = "MDXLayout";

export function listDeclaredNames(statement: Statement): string[] {
  if (statement.type === "ImportDeclaration")
    return statement.specifiers.map(({ local }) => local.name);
  if (statement.type === "ExportDefaultDeclaration") return [layoutName];
  if (statement.type !== "ExportNamedDeclaration") return [];
  const { declaration, specifiers } = statement;
  if (declaration?.type === "VariableDeclaration")
    return declaration.declarations.flatMap(({ id }) => listBoundNames(id));
  if (declaration) return [declaration.id.name];
  const names = specifiers.flatMap(({ exported }) => ("name" in exported ? exported.name : []));
  return names.map((name) => (name === "default" ? layoutName : name));
}

export function listBoundNames(pattern: Pattern | null): string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name];
    case "ObjectPattern":
      return pattern.properties.flatMap((one) => listBoundNames("value" in one ? one.value : one));
    case "ArrayPattern":
      return pattern.elements.flatMap(listBoundNames);
    case "AssignmentPattern":
      return listBoundNames(pattern.left);
    case "RestElement":
      return listBoundNames(pattern.argument);
    default:
      return [];
  }
}

export function findDefinitions(tree: Root): Definitions[] {
  return tree.children.filter((node) => node.type === "mdxjsEsm");
}
