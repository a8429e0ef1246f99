import path from "node:path";
import { eachMapping, TraceMap } from "@jridgewell/trace-mapping";
import ts from "typescript";
import type { TestFile, TestSources } from "../../contract/test-sources";
import type { LabBundle } from "./bundle-lab";
import { readText } from "../../files";
import { cutsFor } from "./one-language";

/**
 * Collects the lab's own test files from the source map of its visible bundle. The result has only
 * code that is in that bundle, so it has no hidden test.
 * @param folder the lab's folder
 * @param testFiles the files that count as tests even in starter/ or solution/
 */
export function testSources(
  root: string,
  folder: string,
  bundle: LabBundle,
  testFiles: readonly string[] = [],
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
    fileIndexes.set(source, files.push({ path: name, text: readText(file) ?? "" }) - 1);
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
  const listBundledLines = (index: number) =>
    ranges.flatMap(([, , file, line]) => (file === index ? [line] : []));
  return {
    files: files.map((file, index) => bundledFile(file.path, file.text, listBundledLines(index))),
    ranges,
  };
}

/** A file, with the cuts that leave one language of its texts. */
export function testFile(name: string, text: string): TestFile {
  return withCuts(name, parse(name, text));
}

/** As {@link testFile}, without the code that the bundler dropped. Most files have none. */
function bundledFile(name: string, text: string, bundled: readonly number[]): TestFile {
  const source = parse(name, text);
  const shown = onlyBundled(source, bundled);
  return shown === text ? withCuts(name, source) : testFile(name, shown);
}

function parse(name: string, text: string): ts.SourceFile {
  return ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
}

function withCuts(name: string, source: ts.SourceFile): TestFile {
  const cuts = { en: cutsFor(source, "en"), zh: cutsFor(source, "zh") };
  return { path: name, text: source.text, cuts };
}

/**
 * Blanks the statements that the bundler dropped. A helper file may also have code that only hidden
 * tests use. Imports, types and line numbers stay.
 * @param bundled the lines that are in the bundle, counted from 1
 */
function onlyBundled(source: ts.SourceFile, bundled: readonly number[]): string {
  const lineAt = (offset: number) => source.getLineAndCharacterOfPosition(offset).line + 1;
  const parts = source.statements.map((node) => {
    const first = lineAt(node.getStart(source));
    const last = lineAt(node.end);
    const isKept =
      ts.isImportDeclaration(node) ||
      ts.isInterfaceDeclaration(node) ||
      ts.isTypeAliasDeclaration(node) ||
      bundled.some((line) => first <= line && line <= last);
    const part = source.text.slice(node.pos, node.end);
    return isKept ? part : part.replace(/[^\n]+/g, "");
  });
  return `${parts.join("")}\n`;
}
