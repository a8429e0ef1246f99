/** Names the parts of a site that are in none of its notes, and that the import leaves out. */
import path from "node:path";
import ts from "typescript";
import { listFiles } from "@/lib/content/files/files";
import type { Omitted } from "../findings";
import { componentListFiles } from "../mdx/global-components";
import { parse } from "../mdx/script";
import { foldersUpTo } from "../source/paths";
import type { Repository } from "../source/repository";
import {
  getSetting,
  entriesAt,
  firstFile,
  listAt,
  readSettings,
  textAt,
  textOfFile,
} from "../source/settings";
import type { Detected } from "./detect";
import { categoryFileIn } from "./folder-outline";
import { navigationFileIn } from "./mkdocs";
import type { ToolName } from "./names";
import type { SitePages } from "./pages";
import { linksIn } from "./tool";

/** A kind of file, a folder of the site, and a pattern for the paths in that folder. */
type Part = readonly [Omitted["kind"], string, RegExp];

const styleSheet = /(?<!\.module)\.(?:css|s[ac]ss|less|styl)$/;
const anyFile = /^/;

const nextParts = ["", "src/"].flatMap((base): Part[] => [
  ["wrapper", `${base}app`, /(?:^|\/)(?:layout|template)\.[jt]sx?$/],
  ["wrapper", `${base}pages`, /^_app\./],
  ["page", `${base}app`, /^[^[]*(?<![^/])page\.[jt]sx?$/],
  ["page", `${base}pages`, /^(?!api\/|404)[^[_]*\.[jt]sx?$/],
  ["style", `${base}app`, styleSheet],
  ["style", `${base}styles`, styleSheet],
]);

const partsByTool: Readonly<Partial<Record<ToolName, readonly Part[]>>> = {
  docusaurus: [
    ["wrapper", "src/theme", /^(?!MDXComponents)[A-Z].*\.[jt]sx?$/],
    ["page", "src/pages", /^[^_]*\.[jt]sx?$/],
  ],
  starlight: [
    ["page", "src/pages", /^[^_]*\.astro$/],
    ["page", "src/content/docs", /\.mdoc$/],
  ],
  next: nextParts,
  nextra: nextParts,
  vitepress: [".vitepress/theme", ".vuepress"].flatMap((folder): Part[] => [
    ["wrapper", folder, /^(?:index|client|enhanceApp)\.[jt]s$|^(?:layouts\/)?\w*Layout\.vue$/],
    ["style", folder, /^(?!dist\/|public\/|\.)(?:.*)\.(?:css|s[ac]ss|styl)$/],
  ]),
  mkdocs: [
    ["wrapper", "overrides", /\.html$/],
    ["page", "docs", /\.ipynb$/],
  ],
  mdbook: [["wrapper", "theme", /\.hbs$/]],
  gitbook: [["style", "styles", styleSheet]],
  hugo: [
    ["wrapper", "layouts", /^(?!_?shortcodes\/)/],
    ["style", "assets", styleSheet],
    ["page", "content", /\.(?:html|adoc|org|rst)$/],
  ],
  jekyll: [
    ["wrapper", "_layouts", anyFile],
    ["plugin", "_plugins", anyFile],
    ["style", "_sass", styleSheet],
    ["style", "assets/css", styleSheet],
  ],
  obsidian: [["style", ".obsidian/snippets", styleSheet]],
};

/** @param copied the files that lessons import */
export function findOmitted(
  { repository, detected, site }: { repository: Repository; detected: Detected; site: SitePages },
  copied: readonly string[],
): Omitted[] {
  const { folder, mark } = detected;
  const links = site.outlines.flatMap(({ entries }) =>
    linksIn(entries).map(({ link }): Omitted => ({
      kind: "link",
      file: mark ?? folder,
      detail: link,
    })),
  );
  const all = [
    ...findUnreadOrders(detected, site),
    ...findInFolders(detected),
    ...(mark ? [...findInSettings(mark, folder), ...findReplacedElements(repository, mark)] : []),
    ...links,
  ].filter(({ kind, file }) => kind !== "style" || !copied.includes(file));
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

function findInFolders({ name, folder, mark }: Detected): Omitted[] {
  return (mark ? (partsByTool[name] ?? []) : []).flatMap(([kind, inner, pattern]) =>
    listFiles(path.join(folder, inner), ".")
      .filter((file) => pattern.test(file))
      .map((file): Omitted => ({ kind, file: path.join(folder, inner, file) })),
  );
}

/** The site's plugins that the import does not follow. */
export function listPlugins(detected: Detected): Omitted[] {
  const { mark, folder } = detected;
  const all = [...findInFolders(detected), ...(mark ? findInSettings(mark, folder) : [])];
  return all.filter(({ kind }) => kind === "plugin");
}

/** Matches the names of the packages and options that compute a sidebar. */
const sidebarGenerator =
  /(?<=(?:from|require\()\s*["'])[@\w][^"'\n]*(?:sidebar|auto-?nav)[^"'\n]*|\bsidebarItemsGenerator\b/;

export const findSidebarGenerator = ({ mark }: Detected): string | undefined =>
  sidebarGenerator.exec(textOfFile(mark))?.[0];

function findUnreadOrders(detected: Detected, { pages }: SitePages): Omitted[] {
  const { name, mark, folder } = detected;
  // A site on Next.js has its navigation in its own components.
  if (name === "next") return pages.length > 1 ? [{ kind: "order", file: mark ?? folder }] : [];
  const folders = new Set(pages.flatMap(({ file }) => foldersUpTo(folder, path.dirname(file))));
  const files = [...folders].flatMap(
    (each) => categoryFileIn(each) ?? navigationFileIn(each) ?? [],
  );
  const unread = files.filter((file) => {
    const settings = readSettings(file);
    return !settings || (getSetting(settings, "order_by") ?? getSetting(settings, "sort", "by"));
  });
  const generator = findSidebarGenerator(detected);
  return [
    ...(mark && generator ? [{ kind: "order" as const, file: mark, detail: generator }] : []),
    ...unread.map((file) => ({ kind: "order" as const, file })),
  ];
}

/** The course does what these plugins do, or they don't change a page's text. */
const harmlessPlugin =
  /math|katex|gfm|mermaid|front-?matter|slug|autolink|highlight|pretty|prism|shiki|emoji|footnote|search|sitemap|minify|redirects|^(?:i18n|macros|awesome-\w+|literate-nav|section-index|exclude\w*|include-markdown|meta|links|index|git-.*)$/i;

/** The style sheets, plugins and replaced components that a tool's settings name. */
function findInSettings(file: string, folder: string): Omitted[] {
  const named = textOfFile(file).match(/[\w./-]+\.(?:css|s[ac]ss|less)\b/g) ?? [];
  const styles = named.flatMap((name) => firstFile(folder, [name, `docs/${name}`]) ?? []);
  const settings = /\.[cm]?[jt]s$/.test(file) ? undefined : readSettings(file);
  // Jekyll's plugins are mostly about feeds and metadata.
  const listed = path.basename(file).startsWith("_config") ? [] : listAt(settings, "plugins");
  const plugins = [
    ...listed.map((each) => textAt(each) ?? entriesAt(each)[0]?.[0] ?? ""),
    ...entriesAt(settings, "preprocessor").map(([name]) => name),
    ...listAt(settings, "extra_javascript").flatMap((each) => textAt(each) ?? []),
    ...(settings ? [] : listScriptPlugins(file)),
  ];
  const overrides = /(?<=:\s*["'])\.\/[^"'\n]+\.astro/g;
  return [
    ...styles.map((each) => ({ kind: "style" as const, file: each })),
    ...plugins
      .filter((name) => /^\w/.test(name) && !harmlessPlugin.test(name))
      .map((detail) => ({ kind: "plugin" as const, file, detail })),
    ...(textOfFile(file).match(overrides) ?? []).map((each) => ({
      kind: "wrapper" as const,
      file: path.join(folder, each),
    })),
  ];
}

/** The plugins of remark, rehype and markdown-it in a script of settings. */
function listScriptPlugins(file: string): string[] {
  const names: string[] = [];
  function collect(node: ts.Node): void {
    const isList =
      ts.isPropertyAssignment(node) && /^re(?:mark|hype|cma)Plugins$/.test(node.name.getText());
    if (isList && ts.isArrayLiteralExpression(node.initializer))
      names.push(...node.initializer.elements.map((each) => each.getText()));
    if (ts.isCallExpression(node) && node.expression.getText() === "md.use")
      names.push(node.arguments[0]?.getText() ?? "");
    node.forEachChild(collect);
  }
  collect(parse(file, textOfFile(file)));
  return names.flatMap((written) => /(?!require\b)\b\w[\w/-]*/.exec(written)?.[0] ?? []);
}

/** The import keeps a site's global components, but not those that replace HTML's elements or wrap a page. */
function findReplacedElements(repository: Repository, mark: string): Omitted[] {
  const files = componentListFiles.flatMap((name) => repository.endingWith(name, mark));
  const element =
    /(?<=[{,]\s*)(?:wrapper|h[1-6]|p|a|img|pre|code|table|blockquote|[uo]l|li)(?=\s*[:(])/g;
  return files.flatMap((file) => {
    const names = new Set(textOfFile(file).match(element));
    return names.size > 0 ? [{ kind: "wrapper" as const, file, detail: [...names].join(" ") }] : [];
  });
}
