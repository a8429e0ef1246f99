/** Reads an MDX note as its lesson will be read, without running its code. */
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { findDefinitions } from "@/lib/content/mdx/javascript";
import type { Dialect } from "@/lib/content/schema/dialects";
import { noteReference, type Reference } from "@/lib/content/markdown/references";
import { roleOfTag } from "@/lib/content/markdown/site-components";
import { findRoles } from "@/lib/content/markdown/site-elements";
import { isJsx, isScript, lineOf, propertyOf } from "@/lib/content/mdx/elements";
import { literalOf } from "@/lib/content/mdx/literals";
import { parseTree } from "@/lib/content/markdown/parse-tree";
import { isSettings, type Settings } from "../source/settings";
import { spanOf } from "./edits";
import { parseNote } from "./parse";

export interface Links {
  /** The places in the source that hold the URLs in `shown`, so that the import can rewrite them. */
  readonly references: readonly Reference[];
  /** The URLs of the images and links that readers see. */
  readonly shown: Readonly<Record<"image" | "link", ReadonlySet<string>>>;
}

export interface ReadText extends Links {
  readonly tree: Root;
  /** Whether the text has only imports, exports and expressions that are not scripts. */
  readonly isEmpty: boolean;
}

/** The HTML tags whose URL counts as a link. The URL of `<img>` counts as an image. */
const linkTag = /^(?:a|video|audio|source|iframe|embed|object)$/;
const urlAttributes = ["src", "img", "href", "to", "data"];

/** @param body valid MDX */
export function readMdx(body: string, dialect: Dialect): ReadText {
  const tree = parseTree("text.mdx", body, dialect).document?.tree ?? parseNote(body);
  const shown = { image: new Set<string>(), link: new Set<string>() };
  visit(tree, (node) => {
    if (node.type === "image" || node.type === "link") shown[node.type].add(node.url);
    if (!isJsx(node) || !(node.name === "img" || linkTag.test(node.name ?? ""))) return;
    for (const url of urlAttributes.flatMap((name) => propertyOf(node, name) ?? []))
      shown[node.name === "img" ? "image" : "link"].add(url);
  });
  // `tree` lacks private text, and its offsets differ from those of `body`. So the references are
  // found in a second parse, and only those whose URL is shown are kept.
  const isShown = ({ target }: Reference) => shown.image.has(target) || shown.link.has(target);
  const isEmpty = tree.children.every(
    (node) => node.type === "mdxjsEsm" || (node.type === "mdxFlowExpression" && !isScript(node)),
  );
  return { tree, isEmpty, shown, references: findReferences(body).filter(isShown) };
}

/** Finds every link and image in Markdown syntax or in a JSX attribute, in source order. */
function findReferences(source: string): Reference[] {
  const tree = parseNote(source);
  const roles = findRoles(tree);
  const references: Reference[] = [];
  visit(tree, (node: Nodes) => {
    if (node.type === "link" || node.type === "image" || node.type === "definition")
      noteReference(node, { source, references });
    if (!isJsx(node)) return;
    const role = roleOfTag(node.name ?? "", roles);
    const isImage = node.name === "img" || role === "Image";
    if (!isImage && !linkTag.test(node.name ?? "") && role !== "Link" && role !== "Card") return;
    for (const attribute of node.attributes) {
      const { value: target } = attribute;
      if (!("name" in attribute) || !urlAttributes.includes(attribute.name)) continue;
      if (typeof target !== "string" || target === "") continue;
      const { start, end } = spanOf(attribute);
      const inQuotes = { start: start + source.slice(start, end).search(/["']/) + 1, end: end - 1 };
      references.push({
        kind: isImage ? "image" : "link",
        target,
        ...inQuotes,
        line: lineOf(node),
      });
    }
  });
  return references.sort((a, b) => a.start - b.start);
}

/** Reads `export const metadata` (or `meta`), which a Next.js page has in place of front matter. */
export function readMetadata(tree: Root): Settings {
  const statements = findDefinitions(tree).flatMap(({ data }) => data?.estree?.body ?? []);
  const variables = statements.flatMap((statement) =>
    statement.type === "ExportNamedDeclaration" &&
    statement.declaration?.type === "VariableDeclaration"
      ? statement.declaration.declarations
      : [],
  );
  const metadataVariable = variables.find(
    ({ id }) => "name" in id && /^meta(?:data)?$/.test(id.name),
  );
  const metadata = literalOf(metadataVariable?.init);
  return isSettings(metadata) ? metadata : {};
}
