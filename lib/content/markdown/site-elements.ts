/** Replaces the tabs, callouts, links and images of other tools in an MDX text with ours. */
import path from "node:path/posix";
import type { Nodes, Root } from "mdast";
import { isAnswerTitle } from "@/lib/contract/answer-title";
import { findDefinitions, listDeclaredNames } from "../mdx/javascript";
import { isJsx, type JsxElement } from "../mdx/elements";
import { literalProperty } from "../mdx/literals";
import { parseMdx } from "../mdx/tree";
import { localeOfText } from "../files/text-file";
import { isCallout, meaningOf } from "./containers";
import { isBlock, layOut } from "./layout";
import { element, text, withChildren, type Item } from "./nodes";
import { globalRoles, roleOfExport, roleOfTag, type Role } from "./site-components";

type Attribute = Extract<JsxElement["attributes"][number], { type: "mdxJsxAttribute" }>;

/** The tabs of one `<Tabs>`, which Docusaurus and Nextra may label on that element. */
interface TabGroup {
  readonly labels: readonly unknown[];
  count: number;
}

/** The roles of the variables that a text imports, and of the global names that it leaves alone. */
export function findRoles(tree: Root): Map<string, Role> {
  const roles = new Map(Object.entries(globalRoles));
  for (const statement of findDefinitions(tree).flatMap(({ data }) => data?.estree?.body ?? [])) {
    for (const name of listDeclaredNames(statement)) roles.delete(name);
    if (statement.type !== "ImportDeclaration") continue;
    for (const specifier of statement.specifiers) {
      const isNamed = specifier.type === "ImportSpecifier" && "name" in specifier.imported;
      const imported = isNamed ? (specifier.imported as { name: string }).name : "default";
      const role = roleOfExport(String(statement.source.value), imported);
      if (role) roles.set(specifier.local.name, role);
    }
  }
  return roles;
}

/** Returns the same tree if it has no such element, and never changes it. */
export function replaceSiteElements(file: string, source: string, tree: Root): Root {
  const roles = findRoles(tree);
  const nextId = createTabIds(file, source);

  function replace(node: Nodes, outer: TabGroup): Nodes[] {
    if (!("children" in node)) return [node];
    const role = isJsx(node) ? roleOfTag(node.name ?? "", roles) : undefined;
    const group = role === "Tabs" ? createGroup(node as JsxElement) : outer;
    const written: readonly Nodes[] = node.children;
    const children = written.flatMap((child) => replace(child, group));
    const isSame =
      children.length === written.length && children.every((child, at) => child === written[at]);
    const copy = isSame ? node : ({ ...node, children } as Nodes);
    if (role) return convert(role, copy as JsxElement, group);
    // A tab or callout on one line is parsed as a part of a paragraph.
    return !isSame && node.type === "paragraph" ? (layOut(copy) as Nodes[]) : [copy];
  }

  function convert(role: Role, node: JsxElement, group: TabGroup): Nodes[] {
    if (role === "Tabs" || role === "Cards") return node.children;
    if (role === "Link") return [toLink(node)];
    if (role === "Image") return [toImage(node)];
    if (role === "Card") return toCard(node);
    if (role === "Callout") return layOut(toCallout(node)) as Nodes[];
    if (role === "Tab") return layOut(toFold(node, nextId(), group)) as Nodes[];
    return [node];
  }

  return replace(tree, { labels: [], count: 0 })[0] as Root;
}

/** The ids of an included text must differ from those of the lesson. */
function createTabIds(file: string, source: string): () => string {
  const words = localeOfText(file)
    ? []
    : path
        .parse(file)
        .name.toLowerCase()
        .match(/[a-z\d]+/g);
  const prefix = ["tab", ...(words ?? [])].join("-");
  let count = 0;
  return () => {
    do count++;
    while (source.includes(`${prefix}-${count}`));
    return `${prefix}-${count}`;
  };
}

function createGroup(node: JsxElement): TabGroup {
  const labels = literalProperty(node, "items") ?? literalProperty(node, "values");
  return { labels: Array.isArray(labels) ? labels : [], count: 0 };
}

/** The first of these properties that is a text or a number. */
function textProperty(node: JsxElement, ...names: readonly string[]): string | undefined {
  return names.map((name) => toLabel(literalProperty(node, name))).find(Boolean);
}

function toLabel(value: unknown): string | undefined {
  return typeof value === "string" || typeof value === "number" ? String(value).trim() : undefined;
}

function findAttributes({ attributes }: JsxElement, ...names: readonly string[]): Attribute[] {
  return attributes.filter(
    (each): each is Attribute => each.type === "mdxJsxAttribute" && names.includes(each.name),
  );
}

/** As in a `.md` file, a tab is an open fold, unless it holds an answer. */
function toFold(node: JsxElement, id: string, group: TabGroup): Item {
  const items = group.labels.map((each) => Object(each) as { label?: unknown; value?: unknown });
  const value = textProperty(node, "value");
  const listed = value ? items.findIndex((each) => toLabel(each.value) === value) : -1;
  const index = listed < 0 ? group.count : listed;
  group.count++;
  const title =
    textProperty(node, "label", "title") ||
    toLabel(items[index]?.label ?? group.labels[index]) ||
    value ||
    String(group.count);
  const isAnswer = isAnswerTitle(title);
  const fold = element("Fold", { id, title }, node.children, node);
  if (!isAnswer) fold.attributes.push({ type: "mdxJsxAttribute", name: "open", value: null });
  return { ...fold, data: { isConverted: true, isAnswer } };
}

function toCallout(node: JsxElement): Item {
  const meaning = meaningOf([textProperty(node, "type") ?? "note"]);
  const kind = isCallout(meaning) ? meaning : "note";
  const title = textProperty(node, "title");
  return {
    ...element("Callout", { kind, title }, node.children, node),
    data: { isConverted: true },
  };
}

function toLink(node: JsxElement): JsxElement {
  const target = findAttributes(node, "href", "to").map((each) => ({ ...each, name: "href" }));
  const others = findAttributes(node, "className", "style", "title");
  return { ...node, name: "a", attributes: [...target.slice(0, 1), ...others] };
}

/** A card is a link with a title, and perhaps a description. */
function toCard(node: JsxElement): Nodes[] {
  const title = textProperty(node, "title", "href");
  const description = textProperty(node, "description");
  const attributes = findAttributes(node, "href");
  const link = { ...node, type: "mdxJsxTextElement", name: "a", attributes };
  const label = [
    withChildren(link, [text(title ?? "", node)]),
    ...(description ? [{ type: "break" } as const, text(description, node)] : []),
  ];
  const paragraph = (items: readonly Item[]) =>
    withChildren({ type: "paragraph", position: node.position }, items) as Nodes;
  const children: readonly Nodes[] = node.children;
  return [paragraph(label), ...(children.every(isBlock) ? children : [paragraph(children)])];
}

function toImage(node: JsxElement): JsxElement {
  const [source] = findAttributes(node, "src", "img", "sources");
  const others = findAttributes(node, "alt", "title", "width", "height", "className", "style");
  const attributes = source ? [toSource(source), ...others] : others;
  return { ...node, name: "img", attributes, children: [] };
}

/** Docusaurus has an image for each theme. The light one serves both. */
function toSource(attribute: Attribute): Attribute {
  if (attribute.name !== "sources" || typeof attribute.value !== "object" || !attribute.value)
    return { ...attribute, name: "src" };
  const [image] = parseMdx(`<img src={(${attribute.value.value}\n).light} />`).children;
  return (image as JsxElement).attributes[0] as Attribute;
}
