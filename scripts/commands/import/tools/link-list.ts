/** Reads a table of contents that is written in Markdown, such as SUMMARY.md or a README's list. */
import path from "node:path";
import type { Link, Nodes } from "mdast";
import { toString } from "mdast-util-to-string";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import { readFrontMatter } from "../source/front-matter";
import type { Page } from "../source/page";
import { textOfFile } from "../source/settings";
import type { Edition } from "./edition";
import { folderOutline, type FolderRules } from "./folder-outline";
import { pagesIn, type Entry } from "./tool";

const markdown = unified().use(remarkParse).use(remarkGfm);

const repositoryUrl = /^https:\/\/git(?:hub|ee)\.com\/[^/]+\/[^/]+\/(?:blob|tree)\/[^/]+\//;

const textOf = (node: Nodes | Nodes[]): string | undefined =>
  toString(node, { includeHtml: false, includeImageAlt: false }).trim() || undefined;

/**
 * Headings and nested lists become groups, and a rule ends a group.
 * @param find the page that a link leads to
 */
export function readLinkList(file: string, find: (link: string) => Page | undefined): Entry[] {
  const source = readFrontMatter(textOfFile(file))
    .body.replace(/<!--[^]*?-->/g, "")
    // GitBook and docsify accept spaces in a path.
    .replace(/\]\(([^()<>"'\n]* [^()<>"'\n]*)\)/g, "](<$1>)");

  function linksIn(node: Nodes): Entry[] {
    const links: Link[] = [];
    visit(node, "link", (link) => void links.push(link));
    return links.map((link) => ({
      title: textOf(link),
      page: link.url ? find(link.url) : undefined,
      link: link.url,
    }));
  }

  function entriesIn(node: Nodes): Entry[] {
    if (node.type !== "list") return linksIn(node);
    return node.children.flatMap((item): Entry[] => {
      const label = item.children.filter(({ type }) => type !== "list");
      const written = label.flatMap(linksIn);
      const links = written.filter(({ page }) => page);
      const children = item.children.filter(({ type }) => type === "list").flatMap(entriesIn);
      // Links to the page's own sections are no group.
      if (pagesIn(children).every((page) => page === links[0]?.page))
        return [...written, ...children.filter((child) => pagesIn([child]).length === 0)];
      const [first = { title: textOf(label), link: written[0]?.link }, ...others] = links;
      return [{ ...first, children: [...others, ...children] }];
    });
  }

  const openGroups = [{ depth: 0, children: [] as Entry[] }];
  const blocks = markdown.parse(source).children;
  for (const block of blocks) {
    if (block.type === "thematicBreak")
      openGroups.length = openGroups.at(-1)!.children.length > 0 ? 1 : openGroups.length;
    else if (block.type !== "heading") openGroups.at(-1)!.children.push(...entriesIn(block));
    // The first heading is the title of the list itself.
    else if (block !== blocks[0] || block.depth > 1) {
      while (openGroups.at(-1)!.depth >= block.depth) openGroups.pop();
      const children = linksIn(block);
      openGroups.at(-1)!.children.push({ title: textOf(block), children });
      openGroups.push({ depth: block.depth, children });
    }
  }
  return openGroups[0]!.children;
}

/**
 * Orders the pages by the index page or sidebar that links to most of them, or else by their folders.
 * Such a list says nothing about publishing, so the pages that it lacks follow their neighbors.
 */
export function outlineByIndex(
  folder: string,
  edition: Edition,
  lists: readonly string[],
  rules?: FolderRules,
) {
  const byFolders = folderOutline(folder, edition.pages, rules);
  const all = pagesIn(byFolders);
  for (const from of lists) {
    // docsify reads a link from its top folder, and a README may use its own repository's URLs.
    const bases = [path.dirname(from), folder, path.join(folder, "docs")];
    const find = (link: string) =>
      bases.map((base) => edition.find(base, link.replace(repositoryUrl, ""))).find(Boolean);
    const found = readLinkList(from, find);
    const entries = path.basename(from) === "_sidebar.md" ? found : withoutLabels(found);
    const listed = new Set(pagesIn(entries));
    // A list counts only if it links to more than half of the pages.
    if (listed.size < 2 || listed.size * 2 <= all.length || !isList(from, listed.size)) continue;
    const index = all.filter((page) => page.file === from);
    const lastIn = new Map([...listed].map((page) => [path.dirname(page.path), page]));
    const unlistedAfter = Map.groupBy(
      all.filter((page) => !listed.has(page) && page.file !== from),
      (page) => lastIn.get(path.dirname(page.path)),
    );
    const addUnlistedPages = (siblings: readonly Entry[]): Entry[] =>
      siblings.flatMap((entry) => [
        { ...entry, children: entry.children && addUnlistedPages(entry.children) },
        ...((entry.page && unlistedAfter.get(entry.page)) ?? []).map((page) => ({ page })),
      ]);
    const rest = folderOutline(folder, unlistedAfter.get(undefined) ?? [], rules);
    return {
      from,
      entries: [...index.map((page) => ({ page })), ...addUnlistedPages(entries), ...rest],
    };
  }
  return { entries: byFolders };
}

/** Links in running text are no table of contents. */
function isList(file: string, links: number): boolean {
  const rows = textOfFile(file).match(/^[ \t>]*(?:[-*+|#[]|\d+[.)]|.*\|).*\]\(/gm) ?? [];
  return rows.length * 4 >= links;
}

/** A README's link may read "here" or "Notes", which is no title for a lesson. */
function withoutLabels(entries: readonly Entry[]): Entry[] {
  return entries.map(({ children, page, title }) =>
    children ? { title, children: [{ page }, ...withoutLabels(children)] } : { page },
  );
}
