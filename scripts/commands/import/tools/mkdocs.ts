/** MkDocs, with its usual plugins for navigation, translations, includes and variables. */
import path from "node:path";
import { unpublishedBy } from "../source/front-matter";
import { languageNamed } from "../source/language-marks";
import { byCharacterCodes, noteExtension } from "../source/names";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import {
  ignoreRules,
  isIgnoredBy,
  matchesExpressions,
  matchesGlobs,
  mayMatchExpressions,
} from "../source/patterns";
import {
  getSetting,
  entriesAt,
  firstFile,
  isOff,
  isOn,
  isSettings,
  listAt,
  readHidingSettings,
  readSettings,
  textAt,
  textsAt,
  type Settings,
} from "../source/settings";
import { expandLiquid } from "../text/liquid";
import { lineRange, region, replaceDirectives, type Expand } from "../text/template";
import type { Edition } from "./edition";
import { folderOutline, type FolderItem, type FolderRules } from "./folder-outline";
import { summaryOutline } from "./summary";
import { pagesIn, type Entry, type Tool } from "./tool";

const markIn = (folder: string) => firstFile(folder, ["mkdocs.yml", "mkdocs.yaml"]);

function readConfig(
  file: string | undefined,
  read = readSettings,
  depth = 0,
): Settings | undefined {
  const settings = read(file);
  const parent = textAt(settings, "INHERIT");
  if (!isSettings(settings)) return undefined;
  if (!file || !parent || depth > 5) return settings;
  return { ...readConfig(path.join(path.dirname(file), parent), read, depth + 1), ...settings };
}

/** The options of a plugin or Markdown extension. Undefined if the site does not use it. */
function optionsOf(list: unknown, name: string): unknown {
  const entry = listAt(list).find((each) => each === name || getSetting(each, name) !== undefined);
  return entry === undefined ? undefined : getSetting(entry, name) || {};
}

/** The file in which the plugins awesome-pages and awesome-nav describe a folder. */
export const navigationFileIn = (folder: string): string | undefined =>
  firstFile(folder, [".pages", ".pages.yml", ".nav.yml"]);

const folderSettings = (folder: string) => readHidingSettings(navigationFileIn(folder));

/** The rule by which a folder's settings hide a page below it. */
function hiddenByFolder(folder: string, file: string): string | undefined {
  const settings = folderSettings(folder);
  if (isOn(getSetting(settings, "hide"))) return "hide: true";
  const ignored = ignoreRules(textsAt(settings, "ignore").join("\n"));
  return isIgnoredBy(ignored, pathFrom(folder, file)) ? "ignore" : undefined;
}

/** Material's meta plugin gives these fields to all pages of a folder. */
function unpublishedByMeta(folder: string): string | undefined {
  const fields = readHidingSettings(firstFile(folder, [".meta.yml"]));
  const rule = isSettings(fields) ? unpublishedBy(fields) : undefined;
  return rule && `.meta.yml, ${rule}`;
}

/** A navigation's items are `page.md`, `Title: page.md` or `Title: [items]`. */
function readNav(
  nav: unknown,
  resolve: (target: string, title?: string) => Entry[],
  titleOf: (label: string) => string,
): Entry[] {
  return listAt(nav).flatMap((item) =>
    typeof item === "string"
      ? resolve(item)
      : entriesAt(item).flatMap(([label, value]) =>
          typeof value === "string"
            ? resolve(value, label)
            : { title: titleOf(label), children: readNav(value, resolve, titleOf) },
        ),
  );
}

function folderRules(edition: Edition): FolderRules {
  return {
    compare: (a, b) => Number(!a.page) - Number(!b.page) || byCharacterCodes(a.name, b.name),
    arrange(folder, ascending) {
      const settings = folderSettings(folder);
      const direction = textAt(settings, "order") ?? textAt(settings, "sort", "direction");
      const items = direction === "desc" ? ascending.toReversed() : ascending;
      const nav = getSetting(settings, "nav") ?? getSetting(settings, "arrange") ?? ["..."];
      const named = new Set<FolderItem>();
      const resolve = (target: string, title?: string): Entry[] => {
        if (/^\.\.\.|\*/.test(target)) return items.filter((item) => !named.has(item));
        const item = items.find(({ name }) => name === target.replace(/\/$/, ""));
        if (item) named.add(item);
        const entry = item ?? { page: edition.findTranslated(folder, target), link: target };
        return [{ ...entry, title: title ?? item?.title }];
      };
      // The first pass finds the items that `...` does not stand for.
      readNav(nav, resolve, String);
      return { title: textAt(settings, "title"), children: readNav(nav, resolve, String) };
    },
  };
}

/** Matches the markers `--8<-- [start:name]` and `--8<-- [end:name]`. */
const section = /-{1,9}8<-{1,9}\s+\[\s*(?:start|(?<end>end))\s*:\s*(?<name>[\w-]+)\s*\]/;
/**
 * Matches `--8<-- "file"` (`one`), a block of files between two such marks (`many`), and `{!file!}`
 * (`other`).
 */
const snippet =
  /(?<=^[ \t>]*)(?<escape>;*)(?:-{1,9}8<-{1,9}[ \t]+["'](?<one>.+)["']|-{1,9}8<-{1,9}[ \t]*\n(?<many>[^]*?)\n[ \t>]*-{1,9}8<-{1,9})[ \t]*$|\{!>?\s*(?<other>[^\s!]+)\s*!\}/gm;

/** PyMdown's snippets, and markdown-include. */
function expandSnippets(folders: readonly string[]): Expand {
  const expand: Expand = (text, template) =>
    replaceDirectives(text, snippet, ({ written, groups: { escape, one, many, other } }) => {
      if (escape) return written.slice(1);
      const targets = (one ?? many ?? other ?? "").split("\n").map((line) => line.trim());
      const texts = targets
        .filter((target) => target !== "" && !target.startsWith(";"))
        .map((target) => {
          const [name = "", first, last] = target.split(":");
          const part = /^\d*$/.test(first ?? "") ? lineRange(first, last) : region(first!, section);
          const files = [...folders, template.folder].map((folder) => path.join(folder, name));
          return template.include(written, files, {
            ...(first !== undefined && { select: part }),
            expand,
          });
        });
      return texts.join("\n");
    });
  return expand;
}

/** Python-Markdown keeps only a heading's ASCII, and numbers the ids that are empty or taken. */
function anchorsOf(headings: readonly string[]): string[] {
  const taken = new Set([""]);
  return headings.map((heading) => {
    const words = heading.normalize("NFKD").replace(/[^\w -]/g, "");
    const baseId = words.trim().toLowerCase().replace(/[ -]+/g, "-");
    let id = baseId;
    for (let count = 1; taken.has(id); count++) id = `${baseId}_${count}`;
    taken.add(id);
    return id;
  });
}

export const mkdocs: Tool = {
  title: "MkDocs",
  dialect: "mkdocs",
  markIn,
  open(folder, repository) {
    const file = markIn(folder);
    const unreadable: string[] = [];
    const config = readConfig(file, (each) => {
      const settings = readSettings(each);
      if (each && !isSettings(settings)) unreadable.push(each);
      return settings;
    });
    const docs = path.join(folder, textAt(config, "docs_dir") ?? "docs");
    const plugin = (name: string) => optionsOf(getSetting(config, "plugins"), name);
    const extension = (name: string) => optionsOf(getSetting(config, "markdown_extensions"), name);

    const i18n = plugin("i18n");
    const languages = [
      ...listAt(i18n, "languages").filter((each) => textAt(each, "locale")),
      ...entriesAt(i18n, "languages").map(([locale, options]) => ({
        ...(isSettings(options) && options),
        locale,
      })),
    ];
    const codeOf = (language: unknown) => textAt(language, "locale") ?? "";
    const defaultLanguage =
      textAt(i18n, "default_language") ??
      codeOf(languages.find((each) => isOn(getSetting(each, "default"))));

    const rules = ["exclude_docs", "draft_docs"].map(
      (name) => [name, ignoreRules(textsAt(config, name).join("\n"))] as const,
    );
    const listExclusions = (kind: string) => [
      ...["exclude", "excluder"].flatMap((name) => textsAt(plugin(name), kind)),
      ...textsAt(plugin("file-filter"), `exclude_${kind}`),
    ];
    // In the plugins' globs, a * also matches slashes.
    const globs = listExclusions("glob");
    const matchesGlob = matchesGlobs([
      ...globs,
      ...globs.map((glob) => glob.replace(/^\*/, "**/*")),
    ]);
    const matchesRegex = matchesExpressions(
      listExclusions("regex").map((source) => `^(?:${source})`),
    );
    // JavaScript reads these parts of Python's expressions differently.
    const mayMatchRegex = mayMatchExpressions(
      listExclusions("regex").filter((source) => /^\(\?[a-z]+\)|\\[AZ]|\(\?P/.test(source)),
    );
    const notInNav = ignoreRules(textsAt(config, "not_in_nav").join("\n"));
    const navTargets = JSON.stringify(getSetting(config, "nav") ?? []);

    const snippetFolders = [
      ...textsAt(extension("pymdownx.snippets"), "base_path"),
      ...textsAt(extension("markdown_include.include"), "base_path"),
    ].map((name) => path.join(folder, name));
    const snippets = expandSnippets([...snippetFolders, folder, docs]);
    const hasVariables = Boolean(plugin("macros") ?? plugin("markdownextradata"));
    const publicConfig = readConfig(file, (each) => readSettings(repository.ifPublic(each)));
    const extra = Object.fromEntries(entriesAt(publicConfig, "extra"));

    return {
      title: textAt(config, "site_name"),
      pageFolders: [{ folder: docs }],
      languages: languages.map(codeOf),
      disabledLanguages: languages.filter((each) => isOff(getSetting(each, "build"))).map(codeOf),
      unreadable,
      mayBeHiddenBy: (each) => (mayMatchRegex(pathFrom(docs, each)) ? "exclude" : undefined),
      excludedBy(each, fields) {
        if (!isWithin(docs, each)) return undefined;
        const name = pathFrom(docs, each);
        if (name.startsWith("templates/")) return "templates/";
        const hasTag = textsAt(fields, "tags").some((tag) => listExclusions("tag").includes(tag));
        if (matchesGlob(name) || matchesRegex(name) || hasTag) return "exclude";
        const rule = rules.find(([, ignored]) => isIgnoredBy(ignored, name))?.[0];
        if (rule || !noteExtension.test(each)) return rule;
        const encryption = plugin("encryptcontent");
        if (encryption && (textAt(encryption, "global_password") ?? textAt(fields, "level")))
          return "encryptcontent";
        return foldersUpTo(docs, path.dirname(each)).map(unpublishedByMeta).find(Boolean);
      },
      hiddenBy(each) {
        if (!isWithin(docs, each)) return undefined;
        const name = pathFrom(docs, each);
        if (isIgnoredBy(notInNav, name) && !navTargets.includes(JSON.stringify(name)))
          return "not_in_nav";
        const above = foldersUpTo(docs, path.dirname(each));
        return above.map((folder) => hiddenByFolder(folder, each)).find(Boolean);
      },
      outline(edition) {
        const language = languages.find((each) => languageNamed(codeOf(each)) === edition.mark);
        const translations =
          getSetting(language, "nav_translations") ??
          getSetting(i18n, "nav_translations", codeOf(language));
        const nav =
          getSetting(language, "nav") ?? getSetting(config, "nav") ?? getSetting(config, "pages");
        const byFolder = (top: string) => folderOutline(top, edition.pages, folderRules(edition));
        if (!nav) return summaryOutline(docs, edition) ?? { entries: byFolder(docs) };

        const hasOwnLabels =
          !edition.mark ||
          edition.mark === languageNamed(defaultLanguage) ||
          getSetting(language, "nav");
        const read = (rest: readonly Entry[]) =>
          readNav(
            nav,
            (target, label): Entry[] => {
              if (target.startsWith("...")) return [...rest];
              const exact = edition.find(docs, target);
              const title =
                label &&
                (textAt(translations, label) ?? ((exact ?? hasOwnLabels) ? label : undefined));
              if (target.endsWith("/") && !target.includes(":"))
                return [{ title, children: byFolder(path.join(docs, target)) }];
              return [{ title, page: edition.findTranslated(docs, target), link: target }];
            },
            (label) => textAt(translations, label) ?? label,
          );
        const listed = new Set(pagesIn(read([])));
        const others = edition.pages.filter((page) => !listed.has(page));
        return { from: file, entries: read(folderOutline(docs, others, folderRules(edition))) };
      },
      baseUrl: textAt(config, "site_url")?.replace(/^\w+:\/\/[^/]+/, ""),
      anchorsOf: getSetting(extension("toc"), "slugify") === undefined ? anchorsOf : undefined,
      expand(text, template) {
        const { fields } = template.page;
        const usesJinja =
          (hasVariables || plugin("include-markdown")) &&
          !isOff(getSetting(fields, "render_macros"));
        const variables = {
          ...extra,
          ...fields,
          extra,
          config: publicConfig,
          page: { ...fields, meta: fields },
        };
        const includes = path.join(folder, textAt(plugin("macros"), "include_dir") ?? ".");
        const expanded = usesJinja
          ? expandLiquid(text, template, {
              variables: hasVariables ? variables : {},
              filesFor: (name) =>
                [template.folder, docs, includes].map((each) => path.join(each, name)),
            })
          : text;
        return snippets(expanded, template);
      },
    };
  },
};
