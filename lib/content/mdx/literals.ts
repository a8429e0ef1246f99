/** Reads the values that are written out in a text's JavaScript, without running it. */
import type { Nodes } from "mdast";
import type { JsxElement } from "./elements";

type Program = NonNullable<NonNullable<Extract<Nodes, { type: "mdxjsEsm" }>["data"]>["estree"]>;
export type Expression = Extract<Program["body"][number], { expression: object }>["expression"];

/** The expression between the braces of a property, if it has braces. */
export function expressionOf({ value }: JsxElement["attributes"][number]): Expression | undefined {
  const [statement] = (typeof value === "object" && value?.data?.estree?.body) || [];
  return statement?.type === "ExpressionStatement" ? statement.expression : undefined;
}

/** A property's value. Each part of it that is not a literal is undefined. */
export function literalProperty({ attributes }: JsxElement, name: string): unknown {
  const found = attributes.find((each) => each.type === "mdxJsxAttribute" && each.name === name);
  if (!found) return undefined;
  return typeof found.value === "string" ? found.value : literalOf(expressionOf(found));
}

export function literalOf(node: { readonly type: string } | null | undefined): unknown {
  const expression = node as Expression | undefined;
  switch (expression?.type) {
    case "Literal":
      return expression.value;
    case "TemplateLiteral":
      return expression.expressions.length === 0 ? expression.quasis[0]?.value.cooked : undefined;
    case "ArrayExpression":
      return expression.elements.map(literalOf);
    case "ObjectExpression":
      return Object.fromEntries(
        expression.properties.flatMap((each) => {
          if (each.type !== "Property" || each.computed) return [];
          const key = each.key.type === "Identifier" ? each.key.name : literalOf(each.key);
          return [[key, literalOf(each.value)]];
        }),
      );
    default:
      return undefined;
  }
}
