import { SourceMap, type SourceMapping } from "node:module";

/**
 * Finds the source line of each call in a module that esbuild has transformed twice. The step between the two keeps line numbers.
 * Returns pairs of an offset and a line, as `Module.lines` has them.
 *
 * @param erasedMap the source map of the first transformation
 * @param start the offset of the code in the finished module
 */
export function callLines(
  minified: { readonly code: string; readonly map: string },
  erasedMap: string,
  start: number,
): number[] {
  const [minifyMap, eraseMap] = [minified.map, erasedMap].map(
    (map) => new SourceMap(JSON.parse(map)),
  );
  const pairs: number[] = [];
  let lineStart = start;
  for (const [row, text] of minified.code.split("\n").entries()) {
    // The pattern matches the name in `name(`, and in `(0, module.name)(`.
    for (const { index } of text.matchAll(/[\w$#]+(?=\)?\()/g)) {
      const erased = minifyMap!.findEntry(row, index) as Partial<SourceMapping>;
      if (erased.originalLine === undefined) continue;
      const source = eraseMap!.findEntry(erased.originalLine, erased.originalColumn ?? 0);
      const line = ((source as Partial<SourceMapping>).originalLine ?? -1) + 1;
      if (line > 0 && line !== pairs.at(-1)) pairs.push(lineStart + index, line);
    }
    lineStart += text.length + 1;
  }
  return pairs;
}
