/** Runs a text's bundle in this process. */
import { runInThisContext } from "node:vm";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import type { Nodes } from "mdast";
import type { ReactElement, ReactNode } from "react";
import { findValue, type BundledText, type HostModules } from "@/lib/contract/text-bundle";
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

/** @throws whatever the bundle's modules throw while they load */
export async function evaluateBundle({ code }: BundleOutput, locale: Locale): Promise<BundledText> {
  // The source map does not count the line that opens the function.
  const options = { filename: scriptName, lineOffset: -1 };
  const run = runInThisContext(`(${code})`, options) as (host: HostModules) => {
    text: BundledText;
  };
  const _lesson = { useLocale: () => locale, siteUrl: (path: string) => path };
  return run({ ...(await importReact()), ReactDOMClient: {}, _lesson }).text;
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

/**
 * Renders an island once, as a page's server would. Plain elements stand in for built-in ones.
 * @param deferred the islands inside it that are left to the browser
 * @throws whatever a component throws
 */
export async function renderIsland(
  text: BundledText,
  island: Nodes,
  deferred: ReadonlySet<Nodes>,
): Promise<void> {
  const { React, server } = await importReact();
  function createNode(node: Nodes): ReactNode {
    if (node.type === "text") return node.value;
    if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression")
      return readQuotedText(node);
    const children = "children" in node ? node.children.flatMap(createNode) : [];
    if (node.type === "list")
      return React.createElement(node.ordered ? "ol" : "ul", {}, ...children);
    if (!isJsx(node)) return React.createElement(tags[node.type] ?? "span", {}, ...children);
    if (!node.data?.isIsland) {
      const tag = node.name && isHtmlName(node.name) ? node.name : "div";
      return React.createElement(tag, node.data?.props, ...children);
    }
    if (deferred.has(node)) return React.createElement("span");
    const value = findValue(text, propertyOf(node, "path")!) as ReactElement;
    return children.length > 0 ? React.cloneElement(value, {}, ...children) : value;
  }
  server.renderToString(createNode(island));
}
