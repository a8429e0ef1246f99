/** Separates a text's JavaScript from its prose. Only the JavaScript is bundled. */
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { isExpression, isHtmlName, isJsx, isScript, type JsxElement } from "../mdx/elements";
import { componentDocs } from "../schema/components";
import { isMarkdownFile } from "../files/text-file";
import { createSharedDefinitions, sharedName } from "./shared-components";
import {
  layoutName,
  listDeclaredNames,
  listStatements,
  listTags,
  variableOfTag,
  type Definitions,
  findDefinitions,
} from "../mdx/javascript";

export interface TextCode {
  readonly file: string;
  readonly tree: Root;
  readonly definitions: readonly Definitions[];
  /** The names that the definitions declare. */
  readonly declared: ReadonlySet<string>;
  /** The expressions and elements that must be evaluated. The layout has the index after them. */
  readonly pieces: readonly Nodes[];
  readonly hasLayout: boolean;
}

/** @param sharedFile the course's `mdx-components.tsx`. A text that needs it gets an import */
export function findCode(file: string, tree: Root, sharedFile?: string): TextCode {
  const definitions = findDefinitions(tree);
  const declared = new Set(listStatements(definitions).flatMap(listDeclaredNames));
  const pieces: Nodes[] = [];
  // Markdown never runs code, and imported notes rely on that.
  if (!isMarkdownFile(file)) {
    visit(tree, (node) => {
      if (isScript(node) || (isJsx(node) && needsEvaluation(node, declared))) pieces.push(node);
    });
  }
  if (sharedFile && listComponents(pieces).some((tag) => mayBeShared(tag, declared))) {
    const children = [...tree.children, ...createSharedDefinitions(sharedFile)];
    return findCode(file, { ...tree, children });
  }
  return { file, tree, definitions, declared, pieces, hasLayout: declared.has(layoutName) };
}

function mayBeShared(tag: string, declared: ReadonlySet<string>): boolean {
  const name = variableOfTag(tag);
  return name !== "props" && !declared.has(name) && !Object.hasOwn(componentDocs, name);
}

function needsEvaluation({ name, attributes, data }: JsxElement, declared: Set<string>): boolean {
  if (attributes.some(isExpression)) return true;
  if (name === null || isHtmlName(name) || data?.isConverted) return false;
  return declared.has(name) || !Object.hasOwn(componentDocs, name);
}

/** The names of the components in some pieces, such as `A` and `A.B`. */
export function listComponents(pieces: readonly Nodes[]): string[] {
  const own = pieces.flatMap((piece) => (isJsx(piece) ? (piece.name ?? []) : []));
  const inner = listTags(pieces.map((piece) => (isJsx(piece) ? piece.attributes : piece)));
  return [...new Set([...own.filter((name) => !isHtmlName(name)), ...inner])];
}

/** Writes the export `_code`, which has the fields of a `BundledText`. */
export function writeCodeExport(text: TextCode): string {
  const components = listComponents(text.pieces);
  const pieces = listPieceSources(text).map((source) => `(_children) => (${source}\n)`);
  const own = components.filter((tag) => text.declared.has(variableOfTag(tag)));
  const shared = components.flatMap((tag) => writeShared(tag, text.declared) ?? []);
  const names = [...text.declared, ...own, ...shared].map((name) => `["${name}", () => ${name}]`);
  return [
    "export const _code = {",
    `getPieces: ${writeFunction(text, `[${pieces.join()}]`, components)},`,
    `names: [${names.join()}],`,
    "};",
  ].join("\n");
}

/**
 * Writes a function that evaluates an expression as the text would, for the text's `props`.
 * @param components the components that the expression may use
 */
export function writeFunction(
  { declared }: TextCode,
  expression: string,
  components: readonly string[],
): string {
  const variables = [...new Set(components.map(variableOfTag))];
  const provided = variables.filter((name) => name !== "props" && !declared.has(name));
  const lookups = provided.map((name) => {
    const given = [`props.components?.${name}`, writeShared(name, declared)].filter(Boolean);
    return `const ${name} = ${given.join(" ?? ")} ?? _createPlaceholder("${name}");`;
  });
  return `(props, _children = []) => {${lookups.join("")}\nreturn (${expression}\n)}`;
}

function writeShared(tag: string, declared: ReadonlySet<string>): string | undefined {
  return declared.has(sharedName) && mayBeShared(tag, declared)
    ? `${sharedName}.${tag}`
    : undefined;
}

export function listPieceSources({ pieces, hasLayout }: TextCode): string[] {
  return [...pieces.map(writePiece), ...(hasLayout ? [`<${layoutName} {...props} />`] : [])];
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
