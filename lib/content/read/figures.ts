import type { ContentFiles } from "../files/files";

export const figuresFile = "labs/views.ts";
export const figureHeightsFile = "labs/figure-room.json";
/** The first release's list. */
const legacyFile = "app/figures/index.ts";

/** Reads the figures' names from the source text of their list, because lib/content may not import labs. */
export async function readFigureNames(files: ContentFiles): Promise<ReadonlySet<string>> {
  const namesIn = async (file: string, entry: RegExp) =>
    [...((await files.read(file)) ?? "").matchAll(entry)].map((match) => match[1] ?? "");
  // An entry looks like `name: { figure: … }`, or in the first release like `name: () => …`.
  return new Set([
    ...(await namesIn(figuresFile, /^\s*"?([a-z][a-z0-9-]*)"?:\s*\{[^{}]*\bfigure:/gm)),
    ...(await namesIn(legacyFile, /^\s*"?([a-z][a-z0-9-]*)"?:\s*\(\)\s*=>/gm)),
  ]);
}
