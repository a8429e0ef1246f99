/** Bundles a text's JavaScript, and all that it imports, with mdx-bundler. */
import { realpathSync } from "node:fs";
import path from "node:path";
import type { BuildFailure, BuildOptions, BuildResult, Message, Plugin } from "esbuild";
import type { Root, RootContent } from "mdast";
import { bundleMDX } from "mdx-bundler";
import pLimit from "p-limit";
import { errorAt, hasErrors, warningAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { splitFrontMatter } from "../files/front-matter";
import { dependOn, reuse } from "../files/reuse";
import { projectRoot } from "../files/root";
import { lineOf } from "../mdx/elements";
import type { PublicFile } from "../model/assets";
import { parseMdx } from "../mdx/tree";
import { readCourseList } from "../course/course-list";
import { readCourseDialect } from "../course/dialect";
import { parseTree } from "../markdown/parse-tree";
import { isTextFile } from "../files/text-file";
import { courseRecordFile, type CourseRecord } from "./course-record";
import { Imports, isInCourse, type Import } from "./imports";
import { createModuleTree } from "./module-tree";
import { findCode, writeCodeExport, type TextCode } from "./pieces";
import type { ScriptPlan } from "./script-plan";
import { findSharedFile } from "./shared-components";
import { standIns } from "./stand-ins";

export interface BundleOutput {
  /** The source of a function that takes the `HostModules`. */
  readonly code: string;
  readonly sourceMap: string;
  readonly css: string;
  readonly assets: readonly PublicFile[];
  /** The texts that it imports, by their files. */
  readonly included: ReadonlyMap<string, TextCode>;
  readonly imports: readonly Import[];
}

export interface BundleResult {
  /** Is absent after an error. */
  readonly output?: BundleOutput;
  readonly inputs: readonly string[];
  readonly issues: readonly ContentIssue[];
}

/** Bundling a whole course at once would exhaust a small machine. */
const atMostTwo = pLimit(2);

const buildOptions: BuildOptions = {
  // The build's environment has secrets, and a browser has no `process`.
  define: { "process.env.NODE_ENV": '"production"', "process.env": "{}", global: "globalThis" },
  loader: { ".js": "jsx", ".csv": "text", ".yaml": "text", ".yml": "text" },
  // Shortened class names of CSS modules would be the same in all the bundles of a page.
  minify: false,
  minifyWhitespace: true,
  minifySyntax: true,
  target: "es2022",
  outdir: ".",
  metafile: true,
  sourcemap: "external",
  sourcesContent: false,
  logLevel: "silent",
};

/**
 * In the preview, an edit of the prose reuses the bundle, so components keep their state.
 * @param plan describes the script for readers. Without it, the bundle has all the text's code
 */
export async function bundleText(
  files: ContentFiles,
  text: TextCode,
  examOnly: boolean,
  plan?: ScriptPlan,
): Promise<BundleResult> {
  const frontMatter = splitFrontMatter((await files.read(text.file)) ?? "").yaml;
  const definitions = text.definitions.map((node) => [lineOf(node), node.value]);
  // Each hint of a file has a bundle of its own.
  const firstBlock = text.tree.children.find(({ type }) => type !== "mdxjsEsm") ?? text.tree;
  return reuse(
    files,
    `${plan ? "script" : "bundle"} ${text.file}:${lineOf(firstBlock)}`,
    (files) => atMostTwo(() => runBundler(files, text, frontMatter, examOnly, plan)),
    JSON.stringify([definitions, plan ?? writeCodeExport(text), frontMatter, examOnly]),
  );
}

async function runBundler(
  files: ContentFiles,
  text: TextCode,
  frontMatter: string | null,
  examOnly: boolean,
  plan: ScriptPlan | undefined,
): Promise<BundleResult> {
  const root = realpathSync(projectRoot());
  const issues: ContentIssue[] = [];
  const included = new Map<string, TextCode>();

  function createTree(code: TextCode, nodes: readonly RootContent[], yaml: string | null): Root {
    if (!plan) return createModuleTree(nodes, yaml, { exports: writeCodeExport(code), unused: [] });
    const { exports = "", unused = [] } = plan.changes[code.file] ?? {};
    return createModuleTree(nodes, yaml, { exports: `${exports}export const _code = {};`, unused });
  }

  const trees = new Map([[text.file, createTree(text, text.definitions, frontMatter)]]);

  async function prepareText(file: string): Promise<void> {
    if (trees.has(file)) return;
    const { body, yaml } = splitFrontMatter(await imports.readText(file));
    const parsed = parseTree(file, body, await readCourseDialect(files));
    issues.push(...parsed.issues);
    const code = findCode(file, parsed.document?.tree ?? parseMdx(""), await findSharedFile(files));
    included.set(file, code);
    // The prose is for a component that renders this text by itself.
    trees.set(file, createTree(code, code.tree.children, yaml));
  }

  const course = await readCourseSettings(files, root);
  const settings = { ...course, files, root, examOnly, unusedFiles: plan?.unusedFiles ?? [] };
  const imports = new Imports({ ...settings, text: text.file, prepareText });
  const entry = plan?.entry ?? `export { default } from ${JSON.stringify(`@/${text.file}`)};`;

  function useParsedTrees(this: { parser?: unknown }): void {
    this.parser = (source: string, file: { path: string }) =>
      trees.get(imports.toProjectPath(file.path)) ?? parseMdx(source);
  }

  function report(issueAt: typeof errorAt, message: Message): void {
    const file = message.location?.file ?? text.file;
    const line = findLine(message, file === text.file ? text : included.get(file));
    const origin = file === text.file || file.startsWith("content/") ? "" : ` (for ${text.file})`;
    const code =
      message.pluginName || /\bimport\b/.test(message.text) ? "mdx-import" : "mdx-syntax";
    issues.push(issueAt(code, file, line, message.text + origin));
  }

  // mdx-bundler returns only the first output file, which leaves out the CSS and the source map.
  let result: BuildResult | undefined;
  const keepResult: Plugin = {
    name: "keep-result",
    setup: (build) => build.onEnd((ended) => void (result = ended)),
  };

  try {
    await bundleMDX({
      source: {
        path: path.join(/* turbopackIgnore: true */ root, "content/bundle-entry.mdx"),
        value: `export { default as value } from "${entryName}";`,
      },
      cwd: root,
      globals: {
        "@reconcile/lesson": { varName: "_lesson", type: "cjs" },
        "react-dom/client": { varName: "ReactDOMClient", type: "cjs" },
      },
      mdxOptions: (options) => ({
        ...options,
        remarkPlugins: [...(options.remarkPlugins ?? []), useParsedTrees],
      }),
      esbuildOptions(options) {
        const plugins = replaceResolver(options.plugins ?? [], imports.plugin);
        const all = [createEntryPlugin(root, entry), standIns, ...plugins, keepResult];
        return { ...options, ...buildOptions, plugins: all };
      },
    });
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (!errors) throw error;
    for (const message of errors) report(errorAt, message);
  }

  for (const warning of result?.warnings ?? []) {
    const explained = explainWarning(warning);
    if (explained) report(explained.issueAt, { ...warning, text: explained.text });
  }

  // A text may also import code from outside the course, which esbuild reads by itself.
  const bundled = Object.keys(result?.metafile?.inputs ?? {});
  await dependOn(
    files,
    bundled.filter((file) => !isInCourse(file)),
  );
  const inputs = [...imports.inputs];
  issues.push(...imports.issues);
  if (hasErrors(issues)) return { inputs, issues };

  const readOutput = (ending: string) =>
    result?.outputFiles?.find((file) => file.path.endsWith(ending))?.text ?? "";
  const parameters = "{React,ReactDOM,ReactDOMClient,_jsx_runtime,_lesson,_createPlaceholder}";
  const code = `function(${parameters}){\n${readOutput(".js")}\nreturn Component.value}`;
  const css = readOutput(".css").trim();
  const sourceMap = readOutput(".js.map");
  const { assets, resolved } = imports;
  return { output: { code, sourceMap, css, assets, included, imports: resolved }, inputs, issues };
}

/**
 * mdx-bundler's resolver would import secrets, and ignores the `exports` and `browser` fields of packages.
 * @throws if mdx-bundler no longer has that plugin
 */
function replaceResolver(plugins: readonly Plugin[], resolver: Plugin): Plugin[] {
  const index = plugins.findIndex(({ name }) => name === "node-resolve");
  if (index >= 0) return plugins.with(index, resolver);
  throw new Error(
    'mdx-bundler has no esbuild plugin named "node-resolve", so a text could import secrets. Run npm ci, or see lib/content/README.md.',
  );
}

/** Returns nothing for a warning about a package, or about the code that MDX has generated. */
function explainWarning({ id, text, pluginName, location }: Message) {
  const { file = "", lineText = "" } = location ?? {};
  if (id === "empty-import-meta" && /^(?:content|labs)\//.test(file)) {
    const advice = "import.meta is empty in a lesson. To get a file's URL, import the file";
    // Code that only compares the URL still works.
    const needsUrl = lineText.includes("import.meta.url") && !lineText.includes("==");
    return { issueAt: needsUrl ? errorAt : warningAt, text: advice };
  }
  const isAuthors = file.startsWith("content/") && !isTextFile(file);
  return pluginName || isAuthors ? { issueAt: warningAt, text } : undefined;
}

const entryName = "bundle-entry";

/** Provides the entry point as JavaScript, because MDX would parse large data slowly. */
function createEntryPlugin(root: string, contents: string): Plugin {
  const file = path.join(/* turbopackIgnore: true */ root, "content", `${entryName}.js`);
  return {
    name: entryName,
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${entryName}$`) }, () => ({ path: file }));
      build.onLoad({ filter: /\.js$/ }, (args) => (args.path === file ? { contents } : undefined));
    },
  };
}

async function readCourseSettings(files: ContentFiles, root: string) {
  const record = JSON.parse((await files.read(courseRecordFile)) ?? "null") as CourseRecord | null;
  const course = await reuse(files, "course list", readCourseList);
  // A host may set REFERENCES only after the build, so the default policy is not enough.
  const policies = [course.value?.references, process.env.REFERENCES || "always"];
  const areSolutionsPublic = policies.every((policy) => policy === "always");
  const lessons = course.value?.modules.flatMap((module) => module.lessons) ?? [];
  const lessonFolders = lessons.map((lesson) => `content/${lesson.path}`);
  return { courseFolder: record?.folder ?? root, areSolutionsPublic, lessonFolders };
}

/** In a text, esbuild counts the lines of the compiled code. The import's path shows the real one. */
function findLine({ location, pluginName }: Message, text: TextCode | undefined): number {
  if (!text || pluginName === "@mdx-js/esbuild") return location?.line || 1;
  const imported = /["']([^"']+)["']/.exec(location?.lineText ?? "")?.[1];
  for (const node of [...text.definitions, ...text.pieces]) {
    const lines = "value" in node ? node.value.split("\n") : [];
    const index = lines.findIndex((line) => line.replaceAll("'", '"').includes(`"${imported}"`));
    if (index >= 0) return lineOf(node) + index;
  }
  return lineOf(text.definitions[0] ?? text.pieces[0] ?? text.tree);
}
