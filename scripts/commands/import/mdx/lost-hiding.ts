/** Finds the elements that readers would see only because the import removes what hides them. */
import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { hidesContent, meaningOf } from "@/lib/content/markdown/containers";
import { createConcealmentTest } from "@/lib/content/html/concealment";
import { isElement, propertyOf, type JsxElement } from "@/lib/content/mdx/elements";
import { expressionOf, literalOf, type Expression } from "@/lib/content/mdx/literals";
import { spanOf } from "./edits";

type Attribute = JsxElement["attributes"][number];

const isConcealed = createConcealmentTest("");
const hidingProperty = /^(?:display|visibility|opacity|filter|maxHeight)$/;
const listWords = (text: string): string[] => text.match(/[\w-]+/g) ?? [];

/** @param written the attribute's source */
export function mayHide(attribute: Attribute, written: string): boolean {
  if (attribute.type !== "mdxJsxAttribute") return /hidden|display|visibility/.test(written);
  const expression = expressionOf(attribute);
  if (attribute.name === "hidden") return literalOf(expression) !== false;
  if (attribute.name === "style" && typeof attribute.value === "string")
    return isConcealed("", { style: attribute.value });
  if (attribute.name === "style" && expression) return mayStyleHide(expression);
  if (!expression || !/^class(?:Name)?$/.test(attribute.name)) return false;
  const words = listWords(written);
  return words.some((word) => /^(?:hide|invisible)$/.test(word)) || hidesContent(meaningOf(words));
}

function mayStyleHide(style: Expression): boolean {
  if (style.type !== "ObjectExpression") return true;
  return style.properties.some((property) => {
    if (property.type !== "Property" || property.computed) return true;
    const { key } = property;
    const name = key.type === "Identifier" ? key.name : String(literalOf(key));
    const value = literalOf(property.value);
    if (typeof value !== "string" && typeof value !== "number") return hidingProperty.test(name);
    return isConcealed("", { style: `${name}:${value}` });
  });
}

/** Tells whether the `<style>` elements of a text may hide an element, by its class or its id. */
export function createStyleTest(tree: Root, source: string): (node: JsxElement) => boolean {
  const textOf = (node: Parameters<typeof spanOf>[0]): string =>
    source.slice(spanOf(node).start, spanOf(node).end);
  let css = "";
  visit(tree, (node) => {
    if (isElement(node, "style")) css += textOf(node);
  });
  // The test compares only classes, so an id is treated as one.
  const isHidden = createConcealmentTest(css.replace(/#(?=[\w-]+\s*[,{])/g, "."));
  return (node) => {
    const classes = node.attributes.filter(
      (each) => "name" in each && /^class(?:Name)?$/.test(each.name),
    );
    const names = [...classes.map(textOf).flatMap(listWords), propertyOf(node, "id") ?? ""];
    return isHidden("", { class: names.join(" ") });
  };
}
