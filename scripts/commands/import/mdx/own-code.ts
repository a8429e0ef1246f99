/** Tells an author's code from the JavaScript that only states a value or includes a text. */
import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import { defaultDialect, dialects } from "@/lib/content/schema/dialects";
import { siteModules } from "@/lib/content/markdown/site-components";
import { isExpression, isJsx, type JsxElement } from "@/lib/content/mdx/elements";
import { expressionOf, type Expression } from "@/lib/content/mdx/literals";
import { parseTree } from "@/lib/content/markdown/parse-tree";

export const isTextImport = (name: string): boolean => /^(?:\.\.?|@)\/.*\.mdx?$/.test(name);

/** Whether an expression has only literals, an included text's props and the front matter. */
function isValue(node: { readonly type: string } | null | undefined): boolean {
  const expression = node as Expression | undefined;
  switch (expression?.type) {
    case "Literal":
      return true;
    case "Identifier":
      return /^(?:props|frontmatter|undefined)$/.test(expression.name);
    case "MemberExpression":
      return !expression.computed && isValue(expression.object);
    case "UnaryExpression":
      return expression.operator === "-" && isValue(expression.argument);
    case "TemplateLiteral":
      return expression.expressions.every(isValue);
    case "ArrayExpression":
      return expression.elements.every(isValue);
    case "ObjectExpression":
      return expression.properties.every(
        (each) => each.type === "Property" && !each.computed && isValue(each.value),
      );
    default:
      return false;
  }
}

export function isCodeAttribute(attribute: JsxElement["attributes"][number]): boolean {
  if (attribute.type !== "mdxJsxAttribute") return true;
  // A browser runs the scripts in this HTML.
  if (/^(?:dangerouslySetInnerHTML|srcDoc)$/i.test(attribute.name)) return true;
  return isExpression(attribute) && !isValue(expressionOf(attribute));
}

/** These elements can change the whole page, and a `.md` file cannot have them either. */
export const isActiveElement = ({ name }: JsxElement): boolean =>
  /^(?:base|meta|form|style)$/.test(name ?? "");

/** Whether the node itself has code. Its children don't count. */
export function isCode(node: Nodes): boolean {
  if (isJsx(node)) return isActiveElement(node) || node.attributes.some(isCodeAttribute);
  if (node.type === "mdxjsEsm") {
    return (node.data?.estree?.body ?? []).some((statement) => {
      const name = statement.type === "ImportDeclaration" ? String(statement.source.value) : "";
      return !isTextImport(name) && !siteModules.has(name);
    });
  }
  if (node.type !== "mdxFlowExpression" && node.type !== "mdxTextExpression") return false;
  const [statement] = node.data?.estree?.body ?? [];
  return (
    statement !== undefined &&
    !("expression" in statement && isValue(statement.expression as Expression))
  );
}

/** The nodes with code that the lesson's reader would find in a text, in any dialect. */
export function findOwnCode(source: string): Nodes[] {
  const { body } = splitFrontMatter(source);
  const dependsOnDialect = /%%|(?:```|~~~) *(?:\{|ad-|spoiler|comment)/i.test(body);
  const found: Nodes[] = [];
  for (const dialect of dependsOnDialect ? dialects : [defaultDialect]) {
    const tree = parseTree("text.mdx", body, dialect).document?.tree;
    if (tree) visit(tree, (node) => void (isCode(node) && found.push(node)));
  }
  return found;
}
