/**
 * Renders each island once. That finds those that a server cannot render, because one error there
 * would fail the page, and the children that a component does not show.
 */
import type { Nodes } from "mdast";
import type { IslandValues } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { warningAt, type ContentIssue } from "../check/issue";
import { createConcealmentTest } from "../mdx/concealment";
import { isJsx, placeOf, type JsxElement } from "../mdx/elements";
import type { BundleOutput } from "./bundle";
import { evaluateBundle, renderIsland, traceError } from "./evaluate";
import { markUnshown } from "./unshown";

export interface Trial {
  readonly file: string;
  readonly script: BundleOutput;
  readonly css: string;
  /** The languages that readers may have. It is empty if the script runs only in a browser. */
  readonly locales: readonly Locale[];
  readonly layout: JsxElement | undefined;
}

export const missingBrowser =
  /^ReferenceError: (?:window|document|self|navigator|location|\w+Storage|\w*Element) is not/;

/** Marks the islands that are left to the browser, and the nodes that search must leave out. */
export async function tryIslands(
  islands: readonly JsxElement[],
  trial: Trial,
): Promise<ContentIssue[]> {
  const texts: IslandValues[] = [];
  for (const locale of trial.locales) texts.push(await evaluateBundle(trial.script, locale));
  const isConcealed = createConcealmentTest(trial.css);
  const issues: ContentIssue[] = [];
  for (const outermost of islands) {
    const failures = await findFailures(texts, outermost);
    issues.push(...failures.map((failure) => explainFailure(failure, trial)));
    const deferred = texts.length > 0 ? failures.map(({ island }) => island) : [outermost];
    for (const { attributes } of deferred)
      attributes.push({ type: "mdxJsxAttribute", name: "browserOnly", value: null });
    if (!deferred.includes(outermost)) {
      const rendered = await renderIsland(texts[0]!, outermost, new Set(deferred));
      markUnshown(outermost, rendered, isConcealed);
      continue;
    }
    // A component that was not tried may hide its children. A layout is expected to show its text.
    for (const island of outermost === trial.layout ? findIslands(outermost) : [outermost])
      markUnshown(island, { html: "", nodes: [] }, isConcealed);
  }
  return issues;
}

function explainFailure({ island, error }: Failure, trial: Trial): ContentIssue {
  const use = placeOf(island, trial.file);
  const [{ file, line } = use] = traceError(error, trial.script);
  const message = `${String(error)}. The server cannot render the component at ${use.file}:${use.line}, so only the browser tries to`;
  return warningAt("component-failed", file, line, message);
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
