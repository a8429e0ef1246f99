import { richComponents, type RichText } from "@/lib/contract/rich-text";
import type { CompiledMdx } from "../model/types";

const fragment = "";

interface Props extends Record<string, unknown> {
  readonly children?: string | readonly (string | RichText)[];
}

function createNodes(tag: string, { children = [], ...props }: Props): RichText {
  const nodes = typeof children === "string" ? [children] : children.flat();
  if (tag === fragment) return nodes;
  return [{ tag, props, children: nodes }];
}

/** Runs a compiled text with a JSX runtime that builds plain data in place of React's elements. */
export function toRichText({ code }: CompiledMdx): RichText {
  const runtime = { jsx: createNodes, jsxs: createNodes, Fragment: fragment };
  const text = new Function("_jsx_runtime", code)(runtime) as { default(props: object): RichText };
  const components = Object.fromEntries(richComponents.map((name) => [name, name]));
  const blocks = text.default({ components });
  // The first paragraph continues the line of its label, such as "Right".
  const [first, ...rest] = blocks;
  return typeof first === "object" && first.tag === "p" ? [...first.children, ...rest] : blocks;
}
