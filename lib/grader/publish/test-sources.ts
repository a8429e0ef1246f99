import path from "node:path";
import { eachMapping, TraceMap } from "@jridgewell/trace-mapping";
import type { TestFile, TestSources } from "../../contract/test-sources";
import type { LabBundle } from "./bundle-lab";
import { readText } from "../../files";
import { cutsFor } from "./one-language";
import { parseFile } from "./syntax";

/**
 * Collects the lab's own test files from the source map of a bundle.
 * @param folder the lab's folder
 * @param testFiles the files that count as tests even in starter/ or solution/
 * @param emptyFiles the files to list without their text
 */
export function testSources(
  root: string,
  folder: string,
  bundle: LabBundle,
  testFiles: readonly string[] = [],
  emptyFiles: readonly string[] = [],
): TestSources {
  const map = new TraceMap(bundle.map);
  const files: { path: string; text: string }[] = [];
  const fileIndexes = new Map<string | null, number>();
  for (const source of map.sources) {
    // A source map's sources are URLs.
    const file = path.resolve(root, decodeURIComponent(source ?? ""));
    const name = path.relative(folder, file).replaceAll(path.sep, "/");
    const isOutsideTests = path.isAbsolute(name) || /^(?:\.\.|solution|starter)\//.test(name);
    if (isOutsideTests && !testFiles.includes(name)) continue;
    const text = emptyFiles.includes(name) ? "" : (readText(file) ?? "");
    fileIndexes.set(source, files.push({ path: name, text }) - 1);
  }
  // Each range is [line in the bundle, column in the bundle, file index or -1, line in that file].
  const ranges: TestSources["ranges"][number][] = [];
  eachMapping(map, ({ generatedLine, generatedColumn, source, originalLine }) => {
    const file = fileIndexes.get(source) ?? -1;
    const line = file < 0 ? 0 : (originalLine ?? 0);
    const last = ranges.at(-1);
    if (last?.[2] !== file || last[3] !== line)
      ranges.push([generatedLine, generatedColumn + 1, file, line]);
  });
  return { files: files.map((file) => testFile(file.path, file.text)), ranges };
}

/** A file, with the cuts that leave one language of its texts. */
export function testFile(name: string, text: string): TestFile {
  const source = parseFile(name, text);
  return { path: name, text, cuts: { en: cutsFor(source, "en"), zh: cutsFor(source, "zh") } };
}
