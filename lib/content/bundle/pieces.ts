/** Separates a text's JavaScript from its prose. Only the JavaScript is bundled. */
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isExpression, isHtmlName, isJsx, isScript, type JsxElement } from "../mdx/elements";
import { componentDocs } from "../schema/components";
import { isMarkdownFile } from "../read/text-file";

/** A block of imports and exports. */
export type Definitions = Extract<Nodes, { type: "mdxjsEsm" }>;
type Statement = NonNullable<NonNullable<Definitions["data"]>["estree"]>["body"][number];
type Pattern = Extract<Statement, { type: "VariableDeclaration" }>["declarations"][number]["id"];

export interface TextCode {
  readonly file: string;
  readonly tree: Root;
  readonly definitions: readonly Definitions[];
  /** The expressions and elements that must be evaluated. The layout has the index after them. */
  readonly pieces: readonly Nodes[];
  readonly hasLayout: boolean;
  /** The source of the export `_getPieces`, which becomes `BundledText.getPieces`. */
  readonly piecesExport: string;
}

export function findDefinitions(tree: Root): Definitions[] {
  return tree.children.filter((node) => node.type === "mdxjsEsm");
}

export function findCode(file: string, tree: Root): TextCode {
  const definitions = findDefinitions(tree);
  const statements = definitions.flatMap(({ data }) => data?.estree?.body ?? []);
  const declared = new Set(statements.flatMap(listDeclaredNames));
  const pieces: Nodes[] = [];
  // Markdown never runs code, and imported notes rely on that.
  if (!isMarkdownFile(file))
    visit(tree, (node) => {
      if (isScript(node) || (isJsx(node) && needsEvaluation(node, declared))) pieces.push(node);
    });
  const hasLayout = declared.has("default");
  const sources = pieces.map(writePiece);
  const used = new Set(pieces.flatMap(listComponentNames));
  const provided = [...used].filter((name) => name !== "props" && !declared.has(name));
  if (hasLayout) sources.push("<MDXLayout {...props} />");
  const piecesExport = [
    "export function _getPieces(props, _find) {",
    ...provided.map((name) => `const ${name} = _find("${name}");`),
    `return [${sources.map((source) => `(_children) => (${source}\n)`).join(",")}];`,
    "}",
  ].join("\n");
  return { file, tree, definitions, pieces, hasLayout, piecesExport };
}

function needsEvaluation({ name, attributes, data }: JsxElement, declared: Set<string>): boolean {
  if (attributes.some(isExpression)) return true;
  if (name === null || isHtmlName(name) || data?.isConverted) return false;
  return declared.has(name) || !Object.hasOwn(componentDocs, name);
}

/** The variables that a piece's tags name: `A` for both `<A />` and `<A.B />`. */
function listComponentNames(piece: Nodes): string[] {
  const tags = isJsx(piece) ? [piece.name ?? "", ...listTags(piece.attributes)] : listTags(piece);
  return tags.filter((tag) => tag && !isHtmlName(tag)).map((tag) => tag.split(".")[0]!);
}

interface TagName {
  readonly name?: string;
  readonly object?: TagName;
  readonly property?: TagName;
}

/** The names of the JSX tags anywhere in a JavaScript syntax tree. */
function listTags(node: unknown): string[] {
  if (typeof node !== "object" || node === null) return [];
  const inner = Object.values(node).flatMap(listTags);
  const { type, name } = node as { type?: string; name: TagName };
  return type === "JSXOpeningElement" ? [writeTagName(name), ...inner] : inner;
}

function writeTagName({ name, object, property }: TagName): string {
  if (object) return `${writeTagName(object)}.${property?.name}`;
  return typeof name === "string" ? name : "";
}

function writePiece(node: Nodes): string {
  if (!isJsx(node)) return "value" in node ? node.value : "";
  const attributes = node.attributes.map((attribute) => {
    if (attribute.type !== "mdxJsxAttribute") return `{${attribute.value}\n}`;
    const { name, value } = attribute;
    if (typeof value === "string") return `${name}={${JSON.stringify(value)}}`;
    return value ? `${name}={${value.value}\n}` : name;
  });
  if (node.children.length > 0) attributes.push("children={_children}");
  return `<${node.name} ${attributes.join(" ")} />`;
}

export function listDeclaredNames(statement: Statement): string[] {
  if (statement.type === "ImportDeclaration")
    return statement.specifiers.map(({ local }) => local.name);
  if (statement.type === "ExportDefaultDeclaration") return ["default"];
  if (statement.type !== "ExportNamedDeclaration") return [];
  const { declaration, specifiers } = statement;
  if (declaration?.type === "VariableDeclaration")
    return declaration.declarations.flatMap(({ id }) => listBoundNames(id));
  if (declaration) return [declaration.id.name];
  return specifiers.flatMap(({ exported }) => ("name" in exported ? exported.name : []));
}

function listBoundNames(pattern: Pattern | null): string[] {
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
