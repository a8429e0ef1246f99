import type { ContentFiles } from "../files/files";

export const figuresFile = "labs/views.ts";

/** Names that the figures' registry lists; read as text, because pages may import content and not the other way round. */
export async function figureNames(files: ContentFiles): Promise<ReadonlySet<string>> {
  const source = (await files.read(figuresFile)) ?? "";
  return new Set(
    [...source.matchAll(/^\s*"?([a-z][a-z0-9-]*)"?:\s*\{[^{}]*\bfigure:/gm)].map(
      (match) => match[1] ?? "",
    ),
  );
}
