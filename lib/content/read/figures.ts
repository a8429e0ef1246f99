import type { ContentFiles } from "../files/files";

export const figuresFile = "labs/views.ts";
export const figureHeightsFile = "labs/figure-room.json";

/** Reads the figures' names from the source text of their list, because lib/content may not import labs. */
export async function readFigureNames(files: ContentFiles): Promise<ReadonlySet<string>> {
  const source = (await files.read(figuresFile)) ?? "";
  // An entry looks like `name: { figure: … }`.
  const entries = source.matchAll(/^\s*"?([a-z][a-z0-9-]*)"?:\s*\{[^{}]*\bfigure:/gm);
  return new Set([...entries].map(([, name = ""]) => name));
}
