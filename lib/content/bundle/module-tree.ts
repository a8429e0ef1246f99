/** Creates the tree that MDX compiles to a text's module. */
import type { Root, RootContent } from "mdast";
import * as z from "zod";
import { parseTyped } from "@/lib/yaml/document";
import { valueFor } from "@/lib/yaml/values";
import { parseMdx } from "../mdx/tree";
import { inlineConstants } from "./constants";
import { listBoundNames, type Statement } from "../mdx/javascript";

/** Describes how a text's imports and exports are edited before they are bundled. */
export interface ModuleChanges {
  /** The source code of the exports to append. */
  readonly exports: string;
  /** The variables whose definitions are left out. */
  readonly unused: readonly string[];
}

export function createModuleTree(
  nodes: readonly RootContent[],
  frontMatter: string | null,
  { exports, unused }: ModuleChanges,
): Root {
  const children = [...structuredClone(nodes), ...parseMdx(exports).children];
  const values = readFields(frontMatter);
  const fields = inlineConstants(children, values);
  for (const node of children) {
    const program = node.type === "mdxjsEsm" ? node.data?.estree : undefined;
    if (program) program.body = program.body.flatMap((one) => removeVariables(one, unused));
  }
  children.unshift(...parseMdx(fields).children);
  if (frontMatter !== null) {
    // mdx-bundler would read 1.30 as 1.3, so it gets our values, as JSON. It reports invalid YAML.
    children.unshift({ type: "yaml", value: values ? JSON.stringify(values) : frontMatter });
  }
  return { type: "root", children };
}

function readFields(frontMatter: string | null): unknown {
  try {
    const { document, errors } = parseTyped(frontMatter ?? "");
    return errors.length > 0 ? undefined : valueFor(z.unknown(), document);
  } catch {
    // An alias has no anchor.
    return undefined;
  }
}

/** esbuild removes unused functions by itself, but keeps a variable whose value comes from a call. */
function removeVariables(statement: Statement, unused: readonly string[]): Statement[] {
  if (statement.type !== "ExportNamedDeclaration") return [statement];
  const { declaration } = statement;
  if (declaration?.type !== "VariableDeclaration") return [statement];
  const declarations = declaration.declarations.filter(({ id }) =>
    listBoundNames(id).some((name) => !unused.includes(name)),
  );
  if (declarations.length === 0) return [];
  return [{ ...statement, declaration: { ...declaration, declarations } }];
}
