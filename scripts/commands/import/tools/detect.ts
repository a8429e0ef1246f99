/** Decides, once for the whole import, which tool the notes were written for. */
import path from "node:path";
import { isLocale } from "@/lib/i18n/locales";
import { withoutMark } from "../source/language-marks";
import { noteExtension } from "../source/names";
import { foldersUpTo, isWithin } from "../source/paths";
import type { Repository } from "../source/repository";
import { readHidingSettings, textOfFile, type Settings } from "../source/settings";
import { docusaurus } from "./docusaurus";
import { hugo } from "./hugo";
import { jekyll } from "./jekyll";
import { mkdocs } from "./mkdocs";
import { toolNames, type ToolName } from "./names";
import { next } from "./next";
import { nextra } from "./nextra";
import { obsidian } from "./obsidian";
import { plain } from "./plain";
import { starlight } from "./starlight";
import { gitbook, mdbook } from "./summary";
import { findSiteDoubt, type Site, type Tool } from "./tool";
import { vitepress } from "./vitepress";

export const tools: Readonly<Record<ToolName, Tool>> = {
  docusaurus,
  starlight,
  nextra,
  vitepress,
  mkdocs,
  mdbook,
  hugo,
  gitbook,
  obsidian,
  jekyll,
  next,
  plain,
};

export const isSite = (folder: string): boolean =>
  toolNames.some((name) => tools[name].markIn(folder));

export interface Detected {
  readonly name: ToolName;
  /** The file that shows which tool it is. */
  readonly mark: string | undefined;
  readonly folder: string;
  /** The site, and then any that translate it, such as `zh/book.toml` beside `en/book.toml`. */
  readonly sites: readonly Site[];
}

/** A script that cannot be followed may be valid, so it only makes drafts of the pages. */
function refuseInvalidSettings({ unreadable = [] }: Site): void {
  for (const file of unreadable) if (/\.(?:ya?ml|toml|json)$/.test(file)) readHidingSettings(file);
}

/** @throws Refusal if the site's settings are invalid */
export function detectTool(repository: Repository, wanted?: ToolName): Detected {
  const { top, root, notes } = repository;
  const above = foldersUpTo(top, root);
  // A site may also be up to three folders below the named one.
  const below = new Set(
    notes.flatMap((file) => foldersUpTo(root, path.dirname(file)).slice(-4, -1).reverse()),
  );
  const folders = [...above, ...[...below].sort((a, b) => a.length - b.length || (a < b ? -1 : 1))];
  const candidates = (wanted ? [wanted] : toolNames).flatMap((name) =>
    folders.flatMap((folder) => {
      const mark = tools[name].markIn(folder);
      if (mark && !wanted && tools[name].hasNotes?.(folder, notes) === false) return [];
      return mark ? { name, mark, folder, site: tools[name].open(folder, repository) } : [];
    }),
  );

  // A site in a language that a course can have goes before its other translations.
  const isForeign = (folder: string) =>
    Number(!isLocale(withoutMark(top, folder, () => true).mark ?? "en"));
  candidates.sort((a, b) => isForeign(a.folder) - isForeign(b.folder));

  const keyOf = (file: string) => withoutMark(top, file, () => true).path;
  const found = candidates.find(({ folder, site }) => {
    const pageFolderKeys = site.pageFolders.map((each) => keyOf(each.folder));
    const count = notes.filter((file) =>
      pageFolderKeys.some((home) => isWithin(home, keyOf(file))),
    ).length;
    // A site further down may be only an example among the notes. Its translations count for it.
    const inSite = notes.filter((file) => isWithin(keyOf(folder), keyOf(file))).length;
    return count > 0 && (above.includes(folder) || Math.max(count, inSite) * 2 >= notes.length);
  });

  // Invalid settings may be the reason why no tool's pages were found.
  const isUnknown = !found || found.name === "plain";
  for (const { folder, site } of candidates)
    if (isUnknown && above.includes(folder)) refuseInvalidSettings(site);

  const name =
    wanted ?? (found && found.name !== "plain" ? found.name : guessFromSyntax(repository));
  if (found?.name === name) {
    const translations = candidates.filter(
      (each) => each !== found && each.name === name && keyOf(each.folder) === keyOf(found.folder),
    );
    const sites = [found.site, ...translations.map(({ site }) => site)];
    for (const site of sites) refuseInvalidSettings(site);
    return { ...found, sites };
  }

  const folder = found?.folder ?? root;
  const site = tools[name].open(folder, repository);
  // Without the tool's settings, the named folder may be the one with the pages.
  const hasPages = site.pageFolders.some((each) =>
    notes.some((file) => isWithin(each.folder, file)),
  );
  const pageFolders = hasPages
    ? site.pageFolders
    : [{ folder, mountedAt: site.pageFolders[0]?.folder }];

  // A site among the notes still decides which of its own pages are private.
  const nestedSites = wanted
    ? []
    : candidates.filter((each) => each.name !== "plain" && !above.includes(each.folder));
  const findRule =
    (ask: (site: Site, file: string, fields: Settings) => string | undefined) =>
    (file: string, fields: Settings): string | undefined =>
      [site, ...nestedSites.filter((each) => isWithin(each.folder, file)).map((each) => each.site)]
        .map((each) => ask(each, file, fields))
        .find(Boolean);
  const rules = {
    excludedBy: findRule((each, ...page) => each.excludedBy?.(...page)),
    hiddenBy: findRule((each, ...page) => each.hiddenBy?.(...page)),
    mayBeHiddenBy: findRule(findSiteDoubt),
  };
  return { name, mark: undefined, folder, sites: [{ ...site, pageFolders, ...rules }] };
}

/** A vault is often shared without its `.obsidian`, and GitBook needs no settings. */
function guessFromSyntax(repository: Repository): ToolName {
  for (const file of repository.notes) {
    const prose = textOfFile(file).replace(/(`{3,}|~{3,})[^]*?\1|`[^`\n]*`/g, "");
    if (/^\{% (?:hint|tabs|code|embed|content-ref)\b.*%\}$/m.test(prose)) return "gitbook";
    // The pattern matches `[[name]]` and `![[name]]`, with an optional `#heading` or `|label`.
    for (const [, embed, name = ""] of prose.matchAll(
      /(!?)\[\[([^\s[\]|#][^[\]|#\n]*?)\\?(?:[|#][^[\]\n]*)?\]\](?!\()/g,
    )) {
      const [target] = repository.endingWith(name, file);
      if (target && (embed || (noteExtension.test(target) && !/^\d+$/.test(name))))
        return "obsidian";
    }
  }
  return "plain";
}
