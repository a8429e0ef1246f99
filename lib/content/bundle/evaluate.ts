/** Runs a text's bundle in this process. */
import { runInThisContext } from "node:vm";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import type { Nodes } from "mdast";
import type { ReactElement, ReactNode } from "react";
import { createPlaceholder, type HostModules, type IslandValues } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { isHtmlName, isJsx, propertyOf, readQuotedText, type Place } from "../mdx/elements";
import type { BundleOutput } from "./bundle";

const scriptName = "text-bundle.js";

/** Next's development server would otherwise substitute the React that has no hooks. */
async function importReact() {
  return {
    React: (await import(/* turbopackIgnore: true */ "react")).default,
    ReactDOM: (await import(/* turbopackIgnore: true */ "react-dom")).default,
    _jsx_runtime: (await import(/* turbopackIgnore: true */ "react/jsx-runtime")).default,
    server: (await import(/* turbopackIgnore: true */ "react-dom/server")).default,
  };
}

/**
 * @returns the default export of the bundle's entry point
 * @throws whatever the bundle's modules throw while they load
 */
export async function evaluateBundle<T>({ code }: BundleOutput, locale: Locale): Promise<T> {
  // The source map does not count the line that opens the function.
  const options = { filename: scriptName, lineOffset: -1 };
  const run = runInThisContext(`(${code})`, options) as (host: HostModules) => T;
  return run({
    ...(await importReact()),
    ReactDOMClient: {},
    _lesson: { useLocale: () => locale, siteUrl: (path) => path },
    _createPlaceholder: createPlaceholder,
  });
}

/** The places in the course's files that an error's stack names, the innermost first. */
export function traceError(error: unknown, { sourceMap }: BundleOutput): Place[] {
  const map = new TraceMap(sourceMap);
  const stack = String((error as Error | undefined)?.stack);
  return [...stack.matchAll(/text-bundle\.js:([1-9]\d*):(\d+)/g)].flatMap((frame) => {
    const position = { line: Number(frame[1]), column: Number(frame[2]) - 1 };
    const { source, line } = originalPositionFor(map, position);
    return source && /^(?:content|labs)\//.test(source) ? { file: source, line } : [];
  });
}

const tags: Readonly<Record<string, string>> = {
  paragraph: "p",
  listItem: "li",
  emphasis: "em",
  strong: "strong",
  blockquote: "blockquote",
};

export interface RenderedIsland {
  readonly html: string;
  /** The nodes that the components were given as elements. Each has its index in `data-node`. */
  readonly nodes: readonly Nodes[];
}

/**
 * Renders an island once, as a page's server would. Plain elements stand in for built-in ones.
 * @param deferred the islands inside it that are left to the browser
 * @throws whatever a component throws
 */
export async function renderIsland(
  values: IslandValues,
  island: Nodes,
  deferred: ReadonlySet<Nodes>,
): Promise<RenderedIsland> {
  const { React, server } = await importReact();
  const nodes: Nodes[] = [];
  function createNode(node: Nodes): ReactNode {
    if (node.type === "text") return node.value;
    if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression")
      return readQuotedText(node);
    const children = "children" in node ? node.children.flatMap(createNode) : [];
    if (!isJsx(node) || !node.data?.isIsland) {
      const props = { ...node.data?.props, "data-node": nodes.push(node) - 1 };
      return React.createElement(findTag(node), props, ...children);
    }
    if (deferred.has(node)) return React.createElement("span");
    const value = values[propertyOf(node, "path")!]!() as ReactElement;
    return children.length > 0 ? React.cloneElement(value, {}, ...children) : value;
  }
  return { html: server.renderToString(createNode(island)), nodes };
}

function findTag(node: Nodes): string {
  if (node.type === "list") return node.ordered ? "ol" : "ul";
  if (!isJsx(node)) return tags[node.type] ?? "span";
  return node.name && isHtmlName(node.name) ? node.name : "div";
}
