/** Finds the islands that a server cannot render, because one error there would fail the page. */
import type { Nodes } from "mdast";
import type { BundledText } from "@/lib/contract/text-bundle";
import { isJsx, type JsxElement } from "../mdx/elements";
import { renderIsland } from "./evaluate";

export interface Failure {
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
 * @param texts the bundle in each language that readers may have
 */
export async function findFailures(
  texts: readonly BundledText[],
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
    return failures.length > 0 ? failures : [{ island, ...failure }];
  }
  return blame(outermost, []);
}
