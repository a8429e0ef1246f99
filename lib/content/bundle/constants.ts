/**
 * Replaces a text's constants and front matter fields with their values. esbuild then removes the
 * code that they switch off, and the fields that no code reads.
 */
import type { RootContent } from "mdast";
import { inlineMembers, isPlainLiteral } from "./literal-members";
import {
  isVariable,
  listDeclarators,
  listLocalVariables,
  listNodes,
  listStatements,
  readKey,
  type Child,
  type Statement,
  type SyntaxNode,
} from "../mdx/javascript";

/**
 * Inlines the values by changing `nodes` in place.
 * @returns the source of the exports that the nodes now refer to
 */
export function inlineConstants(nodes: readonly RootContent[], frontMatter: unknown): string {
  const statements = listStatements(nodes.filter((node) => node.type === "mdxjsEsm"));
  const constants = new Map(statements.flatMap(listLiterals));
  if (isObject(frontMatter)) constants.set("frontmatter", frontMatter);
  const objectNames = new Map<unknown, string>();

  function createNode(value: unknown): SyntaxNode {
    if (value === undefined) return { type: "Identifier", name: "undefined" };
    if (!isObject(value)) return { type: "Literal", value };
    if (!objectNames.has(value)) objectNames.set(value, `_field${objectNames.size}`);
    return { type: "Identifier", name: objectNames.get(value) };
  }

  const prose = nodes.filter(({ type }) => type !== "mdxjsEsm");
  for (const part of [...statements, ...prose]) {
    const locals = listLocalVariables(part);
    const values = new Map<unknown, unknown>();
    // A child comes before its parent, so `a` is known before `a.b`.
    for (const child of listNodes(part).reverse()) {
      const { node } = child;
      const name = isVariable(child) ? String(node.name) : "";
      const object = values.get(node.object);
      const key = readKey(node.property, node.computed);
      if (constants.has(name) && !locals.includes(name) && !child.parent.shorthand)
        values.set(node, constants.get(name));
      // A missing key counts as undefined, but an inherited one, such as `toString`, is left alone.
      else if (isObject(object) && key && (Object.hasOwn(object, key) || !(key in object)))
        values.set(node, object[key]);
    }
    for (const child of listNodes(part)) {
      const { node } = child;
      if (!values.has(node) || values.has(child.parent)) continue;
      const value = pickDestructured(values.get(node), child);
      if (isObject(value) && value === frontMatter) continue;
      for (const field of ["name", "object", "property"]) delete node[field];
      Object.assign(node, createNode(value));
    }
  }
  inlineMembers(statements, prose);
  const objects = [...objectNames];
  return objects
    .map(([value, name]) => `export const ${name} = ${JSON.stringify(value)};`)
    .join("");
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

function listLiterals(statement: Statement): [string, unknown][] {
  return listDeclarators(statement, /const/).flatMap(({ id, init }): [string, unknown][] =>
    isPlainLiteral(init) && id.type === "Identifier" ? [[id.name, init.value]] : [],
  );
}

/** In `const { title } = frontmatter`, only the title is needed. */
function pickDestructured(value: unknown, { parent, field }: Child): unknown {
  const pattern = field === "init" ? (parent.id as { properties?: SyntaxNode[] }) : undefined;
  const keys = pattern?.properties?.map(({ key, computed }) => readKey(key, computed));
  if (!isObject(value) || !keys || keys.includes(undefined)) return value;
  return Object.fromEntries(Object.entries(value).filter(([key]) => keys.includes(key)));
}
