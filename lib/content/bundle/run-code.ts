/** Turns an MDX text with JavaScript into a tree without any. lib/content/README.md explains the design. */
import path from "node:path/posix";
import type { Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { getBundleId, type IslandPlace, type TextBundle } from "@/lib/contract/text-bundle";
import type { Locale } from "@/lib/i18n/locales";
import { distinctIssues, type ContentIssue } from "../issues/issue";
import { checkTagCase } from "./tag-case";
import type { ContentFiles } from "../files/files";
import type { Dialect } from "../schema/dialects";
import { lineOf, propertyOf, readProps, type JsxElement } from "../mdx/elements";
import { hideElements } from "../html/hidden-elements";
import { adaptHtml, needsAdapting } from "../html/html-elements";
import type { PublicFile } from "../model/assets";
import { checkUtilityClasses } from "../html/tailwind";
import { readLanguages } from "../course/languages";
import { isMarkdownFile, localeOfText } from "../files/text-file";
import type { BundleOutput } from "./bundle";
import type { BundledText, ComputedValue } from "./bundled-text";
import { explainLoadError } from "./errors";
import { evaluateBundle } from "./evaluate";
import { Expansion } from "./expand";
import { createAddress } from "./imports";
import { wrapIslandLines } from "./island-lines";
import { findCode, type TextCode } from "./pieces";
import { ReaderCode } from "./reader-code";
import { planScript } from "./script-plan";
import { findIslands, checkServerRender } from "./check-server-render";
import { findSharedFile } from "./shared-components";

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

export interface CodeOptions {
  readonly examOnly?: boolean | undefined;
  readonly dialect?: Dialect | undefined;
}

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

/** Runs a text's code, and returns a tree with the results. It doesn't change `written`. */
export async function runCode(
  files: ContentFiles,
  file: string,
  written: Root,
  options: CodeOptions = {},
): Promise<CodeResult> {
  const unchanged: CodeResult = { tree: written, issues: [], inputs: [], published: [] };
  if (!hasCodeOrHtml(file, written)) return unchanged;
  const text = findCode(file, written, await findSharedFile(files));
  const result = hasCode(text)
    ? await bundleAndExpand(files, text, options)
    : hideOnly(text, options);
  const htmlIssues = result.tree ? adaptHtml(result.tree, file) : [];
  if (result.tree) wrapIslandLines(result.tree);
  return {
    ...result,
    issues: distinctIssues([...result.issues, ...htmlIssues, ...checkTagCase(text)]),
  };
}

/** Handles a text that has HTML but no code: it only applies the rules for hidden elements and classes. */
function hideOnly({ file, tree: written }: TextCode, { dialect }: CodeOptions): CodeResult {
  const tree = structuredClone(written);
  const issues = [...hideElements(tree, { file, dialect }), ...checkUtilityClasses(tree, file, "")];
  return { tree, issues, inputs: [], published: [] };
}

async function bundleAndExpand(
  files: ContentFiles,
  text: TextCode,
  { examOnly = false, dialect }: CodeOptions,
): Promise<CodeResult> {
  // Most commands never bundle a text, and the container image has no esbuild.
  const { bundleText } = await import("./bundle");
  const { output, inputs, issues: bundlerIssues } = await bundleText(files, text, examOnly);
  const issues = [...bundlerIssues];
  const failure = { issues, inputs, published: [] };
  if (!output) return failure;

  const origin = { file: text.file, line: lineOf(text.definitions[0] ?? text.tree) };
  const locales = await listReaderLocales(files, text.file);
  let evaluated: BundledText | undefined;
  try {
    evaluated = await evaluateBundle<BundledText>(output, locales[0]!);
  } catch (error) {
    const issue = await explainLoadError(error, output, origin);
    issues.push(issue);
    if (issue.level === "error") return failure;
  }

  const expansion = new Expansion(text, output);
  const tree = { ...text.tree, children: expansion.expandText(evaluated) } as Root;
  const { code, css } = output;
  issues.push(...expansion.issues, ...hideElements(tree, { file: text.file, dialect, code, css }));
  const site = { origin, position: undefined, isInline: false };
  const layout = text.hasLayout ? expansion.createLayout(tree.children, site) : undefined;

  let script: BundleOutput | undefined;
  const values = listIslandValues(layout ?? tree, expansion);
  if (values.size > 0) {
    const readerCode = new ReaderCode(code, expansion.modules);
    const planned = planScript(values, expansion.names, output.imports, readerCode);
    issues.push(...planned.issues);
    const result = await bundleText(files, text, examOnly, planned.plan);
    script = result.output;
    if (!script) return { ...failure, issues: [...issues, ...result.issues] };
    const renderOptions = {
      file: text.file,
      script,
      css,
      locales: evaluated ? locales : [],
      layout,
    };
    issues.push(...(await checkServerRender(layout ? [layout] : findIslands(tree), renderOptions)));
  }
  issues.push(
    ...checkUtilityClasses(layout ? { ...tree, children: [layout] } : tree, text.file, css),
  );

  const { bundle, published } = publishBundle(text.file, output, script, examOnly);
  tree.data = { ...tree.data, bundle: { ...bundle, layout: layout && describeLayout(layout) } };
  return { tree, issues, inputs, published };
}

/** The values of the islands that are still in a tree, by their paths. */
function listIslandValues(tree: Nodes, { islands }: Expansion): Map<string, ComputedValue> {
  const values = new Map<string, ComputedValue>();
  visit(tree, (node) => {
    const value = islands.get(node);
    if (value) values.set(propertyOf(node as JsxElement, "path")!, value);
  });
  return values;
}

function describeLayout(layout: JsxElement): IslandPlace {
  return { path: propertyOf(layout, "path")!, browserOnly: "browserOnly" in readProps(layout) };
}

/** A text is shown in its own language, and in those that have no translation of it. */
async function listReaderLocales(files: ContentFiles, file: string): Promise<Locale[]> {
  const translated = (await files.list(path.dirname(file), 1)).map(localeOfText);
  const others = (await readLanguages(files)).filter((locale) => !translated.includes(locale));
  return [...new Set([localeOfText(file) ?? "en", ...others])];
}

/** The styles come from the bundle of all the text's code, because the prose may use them too. */
function publishBundle(
  file: string,
  { css, assets }: BundleOutput,
  script: BundleOutput | undefined,
  examOnly: boolean,
): { bundle: TextBundle; published: PublicFile[] } {
  const publishedSource = css + (script?.code ?? "");
  const published = assets.filter(({ address }) => publishedSource.includes(getBundleId(address)));
  const styles = css ? createAddress(css, ".css", examOnly) : undefined;
  if (styles) published.push({ file, address: styles, content: Buffer.from(css) });
  if (!script) return { bundle: { styles }, published };
  const url = createAddress(script.code, ".js", examOnly);
  const code = `(globalThis.reconcileBundles??={})["${getBundleId(url)}"]=${script.code}`;
  published.push({ file, address: url, content: Buffer.from(code) });
  return { bundle: { styles, script: { url, code } }, published };
}
