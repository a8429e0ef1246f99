/**
 * Renders each island once. That finds those that a server cannot render, because one error there
 * would fail the page, and the children that a component does not show.
 */
import { Parser } from "htmlparser2";
import type { Data, Nodes } from "mdast";
import type { IslandValues } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { warningAt, type ContentIssue } from "../issues/issue";
import { createConcealmentTest } from "../html/concealment";
import { isJsx, placeOf, type JsxElement, type Place } from "../mdx/elements";
import type { BundleOutput } from "./bundle";
import { explainRenderError } from "./errors";
import { evaluateBundle, renderIsland, type RenderedIsland } from "./evaluate";
import { markUnshown } from "./unshown";

export interface ServerRenderOptions {
  readonly file: string;
  readonly script: BundleOutput;
  readonly css: string;
  /** The languages that readers may have. It is empty if the script runs only in a browser. */
  readonly locales: readonly Locale[];
  readonly layout: JsxElement | undefined;
}

/** Marks the islands that are left to the browser, and the nodes that search must leave out. */
export async function checkServerRender(
  islands: readonly JsxElement[],
  options: ServerRenderOptions,
): Promise<ContentIssue[]> {
  const texts: IslandValues[] = [];
  for (const locale of options.locales) texts.push(await evaluateBundle(options.script, locale));
  const isConcealed = createConcealmentTest(options.css);
  const issues: ContentIssue[] = [];
  for (const outermost of islands) {
    const failures = await findFailures(texts, outermost);
    for (const { island, error } of failures)
      issues.push(await explainRenderError(error, options.script, placeOf(island, options.file)));
    const deferred = texts.length > 0 ? failures.map(({ island }) => island) : [outermost];
    for (const { attributes } of deferred)
      attributes.push({ type: "mdxJsxAttribute", name: "browserOnly", value: null });
    if (!deferred.includes(outermost)) {
      const rendered = await renderIsland(texts[0]!, outermost, new Set(deferred));
      markUnshown(outermost, rendered, isConcealed);
      outermost.data = { ...outermost.data, markup: readMarkup(rendered) };
      issues.push(...checkEmbeds(rendered, placeOf(outermost, options.file)));
      continue;
    }
    // A component that was not tried may hide its children. A layout is expected to show its text.
    for (const island of outermost === options.layout ? findIslands(outermost) : [outermost])
      markUnshown(island, { html: "", nodes: [] }, isConcealed);
  }
  return issues;
}

function readMarkup({ html }: RenderedIsland): NonNullable<Data["markup"]> {
  const classes = new Set<string>();
  const urls = new Set<string>();
  new Parser({
    onopentag(_tag, attributes) {
      // The text's own elements are checked as a part of its tree.
      if ("data-node" in attributes) return;
      for (const name of attributes.class?.split(/\s+/) ?? []) classes.add(name);
      const url = attributes.href ?? attributes.src;
      if (url) urls.add(url);
    },
  }).end(html);
  return { classes: [...classes], urls: [...urls] };
}

const embeddingTag = /^(?:iframe|embed|object|video|audio|source|img)$/;

/** Warns about the frames and media that the page's security policy will block. */
function checkEmbeds({ html }: RenderedIsland, { file, line }: Place): ContentIssue[] {
  const issues: ContentIssue[] = [];

  new Parser({
    onopentag(tag, attributes) {
      const url = attributes.src ?? attributes.data ?? "";
      const isRemote = /^(?:https?:)?\/\//i.test(url);
      if (!isRemote || !embeddingTag.test(tag) || "data-node" in attributes) return;

      const message = `pages load nothing from other servers, so this component's <${tag}> with ${url} stays empty. Show a link in its place, or import the file`;
      issues.push(warningAt("markup-unsupported", file, line, message));
    },
  }).end(html);

  return issues;
}

interface Failure {
  readonly island: JsxElement;
  readonly error: unknown;
}

/** The islands below a node that are in no other island below it. */
export function findIslands(node: Nodes): JsxElement[] {
  const children: readonly Nodes[] = "children" in node ? node.children : [];
  return children.flatMap((child) =>
    isJsx(child) && child.data?.isIsland ? [child] : findIslands(child),
  );
}

/**
 * Blames the innermost islands that it can, so that the text around them stays in the HTML.
 * @param texts the script in each language that readers may have
 */
async function findFailures(
  texts: readonly IslandValues[],
  outermost: JsxElement,
): Promise<Failure[]> {
  async function tryWithout(
    deferred: readonly JsxElement[],
  ): Promise<{ error: unknown } | undefined> {
    try {
      for (const text of texts) await renderIsland(text, outermost, new Set(deferred));
      return undefined;
    } catch (error) {
      return { error };
    }
  }
  async function blame(island: JsxElement, others: readonly JsxElement[]): Promise<Failure[]> {
    const failure = await tryWithout(others);
    if (!failure) return [];
    const inner = findIslands(island);
    if (await tryWithout([...others, ...inner])) return [{ island, ...failure }];
    const failures: Failure[] = [];
    for (const one of inner) {
      const siblings = inner.filter((other) => other !== one);
      failures.push(...(await blame(one, [...others, ...siblings])));
    }
    const remains = await tryWithout([...others, ...failures.map((one) => one.island)]);
    return remains ? [{ island, ...remains }] : failures;
  }
  return blame(outermost, []);
}
