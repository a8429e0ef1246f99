/** Turns an MDX text with JavaScript into a tree without any. docs/build.md explains the design. */
import path from "node:path/posix";
import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import { getBundleId, type BundledText, type TextBundle } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { distinctIssues, errorAt, warningAt, type ContentIssue } from "../check/issue";
import type { ContentFiles } from "../files/files";
import { lineOf, placeOf } from "../mdx/elements";
import { adaptHtml, needsAdapting } from "../mdx/html-elements";
import type { PublicFile } from "../mdx/publish-images";
import { readLanguages } from "../read/languages";
import { isMarkdownFile, localeOfText } from "../read/text-file";
import type { BundleOutput } from "./bundle";
import { evaluateBundle, traceError } from "./evaluate";
import { Expansion } from "./expand";
import { createAddress } from "./imports";
import { createIsland } from "./nodes";
import { findCode, type TextCode } from "./pieces";
import { findFailures, findIslands } from "./server-trial";

declare module "mdast" {
  interface RootData {
    /** Is set if the tree holds results of code, which its source alone does not determine. */
    bundle?: TextBundle | undefined;
  }
}

export interface ImportedFiles {
  /** The files of the course that the text imports. */
  readonly inputs: readonly string[];
  /** Its script, style sheet and assets. */
  readonly published: readonly PublicFile[];
}

export interface CodeResult extends ImportedFiles {
  /** Is absent if the code cannot be bundled or loaded. */
  readonly tree?: Root;
  readonly issues: readonly ContentIssue[];
}

const missingBrowser =
  /^ReferenceError: (?:window|document|self|navigator|location|\w+Storage|\w*Element) is not/;

const hasCode = ({ definitions, pieces }: TextCode): boolean =>
  definitions.length > 0 || pieces.length > 0;

/** Whether {@link runCode} would change a tree. */
export function hasCodeOrHtml(file: string, tree: Root): boolean {
  if (isMarkdownFile(file)) return false;
  let hasHtml = false;
  visit(tree, (node) => {
    hasHtml ||= needsAdapting(node);
  });
  return hasHtml || hasCode(findCode(file, tree));
}

/** @param written is not changed */
export async function runCode(
  files: ContentFiles,
  file: string,
  written: Root,
  { examOnly = false } = {},
): Promise<CodeResult> {
  const unchanged: CodeResult = { tree: written, issues: [], inputs: [], published: [] };
  if (!hasCodeOrHtml(file, written)) return unchanged;
  const text = findCode(file, written);
  const result = hasCode(text)
    ? await bundleAndExpand(files, text, examOnly)
    : { ...unchanged, tree: structuredClone(written) };
  const ofHtml = result.tree ? adaptHtml(result.tree, file) : [];
  return { ...result, issues: distinctIssues([...result.issues, ...ofHtml]) };
}

async function bundleAndExpand(
  files: ContentFiles,
  text: TextCode,
  examOnly: boolean,
): Promise<CodeResult> {
  // Most commands never bundle a text, and the container image has no esbuild.
  const { bundleText } = await import("./bundle");
  const { output, inputs, issues: ofBundler } = await bundleText(files, text, examOnly);
  const issues = [...ofBundler];
  if (!output) return { issues, inputs, published: [] };

  const origin = { file: text.file, line: lineOf(text.definitions[0] ?? text.tree) };
  const evaluated: BundledText[] = [];
  const locales = await listReaderLocales(files, text.file);
  try {
    for (const locale of locales) evaluated.push(await evaluateBundle(output, locale));
  } catch (error) {
    const [{ file, line } = origin] = traceError(error, output);
    if (!missingBrowser.test(String(error))) {
      issues.push(errorAt("mdx-import", file, line, `loading this code failed: ${String(error)}`));
      return { issues, inputs, published: [] };
    }
    const message = `${String(error)}. So the expressions, components and included texts of ${text.file} appear only in a browser, and are not checked. Load such code with import() in useEffect`;
    issues.push(warningAt("component-failed", file, line, message));
  }

  const expansion = new Expansion(text, output);
  const tree = { ...text.tree, children: expansion.expandText(evaluated[0]) } as Root;
  issues.push(...expansion.issues);

  const site = { origin, position: undefined, isInline: false };
  const layout = text.hasLayout
    ? createIsland([text.pieces.length], tree.children, site)
    : undefined;
  const islands = layout ? [layout] : findIslands(tree);
  const deferred = evaluated.length > 0 ? [] : [...islands];
  for (const outermost of islands)
    for (const { island, error } of await findFailures(evaluated, outermost)) {
      const use = placeOf(island, text.file);
      const [{ file, line } = use] = traceError(error, output);
      const message = `${String(error)}. The server cannot render the component at ${use.file}:${use.line}, so only the browser tries to`;
      issues.push(warningAt("component-failed", file, line, message));
      deferred.push(island);
    }
  for (const { attributes } of deferred)
    attributes.push({ type: "mdxJsxAttribute", name: "browserOnly", value: null });

  const { bundle, published } = publishBundle(text.file, output, islands.length > 0, examOnly);
  const place = layout && {
    path: String(text.pieces.length),
    browserOnly: deferred.includes(layout),
  };
  tree.data = { ...tree.data, bundle: { ...bundle, layout: place } };
  return { tree, issues, inputs, published };
}

/** A text is shown in its own language, and in those that have no translation of it. */
async function listReaderLocales(files: ContentFiles, file: string): Promise<Locale[]> {
  const translated = (await files.list(path.dirname(file), 1)).map(localeOfText);
  const others = (await readLanguages(files)).filter((locale) => !translated.includes(locale));
  return [...new Set([localeOfText(file) ?? "en", ...others])];
}

function publishBundle(
  file: string,
  output: BundleOutput,
  needsScript: boolean,
  examOnly: boolean,
): { bundle: TextBundle; published: PublicFile[] } {
  const published = needsScript || output.css ? [...output.assets] : [];
  const styles = output.css ? createAddress(output.css, ".css", examOnly) : undefined;
  if (styles) published.push({ file, address: styles, content: Buffer.from(output.css) });
  if (!needsScript) return { bundle: { styles }, published };
  const url = createAddress(output.code, ".js", examOnly);
  const code = `(globalThis.reconcileBundles??={})["${getBundleId(url)}"]=${output.code}`;
  published.push({ file, address: url, content: Buffer.from(code) });
  return { bundle: { styles, script: { url, code } }, published };
}
