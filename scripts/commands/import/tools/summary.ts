/** mdBook and GitBook, which publish the pages that SUMMARY.md lists. */
import path from "node:path";
import { unescape } from "node:querystring";
import { readFrontMatter } from "../source/front-matter";
import { isIndexName, stemOf } from "../source/names";
import { readNoteFile } from "../source/page";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { ignoreRules, isIgnoredBy } from "../source/patterns";
import {
  getSetting,
  firstFile,
  isOn,
  kindOf,
  readSettings,
  textAt,
  textOfFile,
} from "../source/settings";
import { expandLiquid } from "../text/liquid";
import { lineRange, literal, region, replaceDirectives, type Expand } from "../text/template";
import type { Edition } from "./edition";
import { readLinkList } from "./link-list";
import { pagesIn, type Entry, type Outline, type Tool } from "./tool";

/** Undefined if there is no such file. A translation in its own folder may have its own. */
export function summaryOutline(
  folder: string,
  edition: Edition,
  name = "SUMMARY.md",
): Outline | undefined {
  const first = edition.pages[0]?.file ?? folder;
  const translationFolders = edition.mark ? foldersUpTo(folder, path.dirname(first)).reverse() : [];
  const files = [folder, ...translationFolders.filter((each) => isWithin(folder, each))].flatMap(
    (each) => firstFile(each, [name]) ?? [],
  );
  const outlines = files.map((from) => ({
    from,
    entries: withoutHiddenParts(
      readLinkList(from, (link) => edition.find(path.dirname(from), link)),
      path.dirname(from),
    ),
    isExhaustive: true,
  }));
  return outlines.find(({ entries }) => pagesIn(entries).length > 0) ?? outlines[0];
}

/** GitBook hides the subpages of a hidden page, and shows those of a page with `if` only to some readers. */
function withoutHiddenParts(entries: readonly Entry[], folder: string): Entry[] {
  return entries.flatMap((entry) => {
    if (!entry.children) return entry;
    const file = entry.link && path.join(folder, unescape(entry.link));
    const { fields } = readFrontMatter(textOfFile(file));
    if (isOn(getSetting(fields, "hidden")) || textAt(fields, "if")) return [];
    return { ...entry, children: withoutHiddenParts(entry.children, folder) };
  });
}

/** The files that the summary lists only below a hidden page. */
function listHiddenSubpages(summary: string | undefined): Set<string> {
  if (!summary) return new Set();
  const folder = path.dirname(summary);
  const entries = readLinkList(summary, (link) => {
    const note = readNoteFile(path.join(folder, unescape(link)));
    return "reason" in note ? undefined : { ...note, path: note.file, key: link, mark: undefined };
  });
  const shown = pagesIn(withoutHiddenParts(entries, folder)).map(({ file }) => file);
  return new Set(pagesIn(entries).flatMap(({ file }) => (shown.includes(file) ? [] : file)));
}

const anchor = /ANCHOR(?<end>_END)?:\s*(?<name>[\w-]+)/;

const expandMdBook: Expand = (text, template) =>
  replaceDirectives(
    text,
    /(?<escape>\\)?\{\{\s*#(?<name>include|rustdoc_include|playground|title)\s+(?<target>[^\s}]+)[^}\n]*\}\}/g,
    ({ written, groups: { escape, name, target = "" }, isInCode }) => {
      if (escape) return literal(written.slice(1), isInCode);
      if (name === "title") return "";
      const [file = "", first = "", last = first] = target.split(":");
      const select = /^\d*$/.test(first) ? lineRange(first, last) : region(first, anchor);
      const included = template.include(written, [path.join(template.folder, file)], {
        select,
        expand: expandMdBook,
      });
      return name === "playground" ? `\`\`\`rust\n${included}\n\`\`\`` : included;
    },
  );

export const mdbook: Tool = {
  title: "mdBook",
  dialect: "mdbook",
  markIn: (folder) => firstFile(folder, ["book.toml"]),
  open(folder) {
    const file = path.join(folder, "book.toml");
    const settings = readSettings(file);
    const source = path.join(folder, textAt(settings, "book", "src") ?? "src");
    return {
      title: textAt(settings, "book", "title"),
      pageFolders: [{ folder: source }],
      unreadable: settings ? [] : [file],
      outline: (edition) => summaryOutline(source, edition) ?? { entries: [] },
      baseUrl: textAt(settings, "output", "html", "site-url"),
      expand: expandMdBook,
    };
  },
};

export const gitbook: Tool = {
  title: "GitBook",
  dialect: "gitbook",
  markIn: (folder) =>
    firstFile(folder, [".gitbook.yaml", ".gitbook.yml", "book.json", "LANGS.md"]) ??
    (kindOf(folder, ".gitbook") && firstFile(folder, ["SUMMARY.md"])),
  open(folder, repository) {
    const file = firstFile(folder, [".gitbook.yaml", ".gitbook.yml", "book.json"]);
    const settings = readSettings(file);
    const root = path.join(folder, textAt(settings, "root") ?? ".");
    const summary = textAt(settings, "structure", "summary");
    const book = getSetting(readSettings(repository.ifPublic(file)), "variables") ?? {};
    const vars = readSettings(repository.ifPublic(path.join(root, ".gitbook", "vars.yaml")));
    const ignored = ignoreRules(
      [".bookignore", ".ignore"].map((name) => textOfFile(path.join(folder, name))).join("\n"),
    );
    const subpages = listHiddenSubpages(firstFile(root, [summary ?? "SUMMARY.md"]));
    return {
      title: textAt(settings, "title"),
      pageFolders: [{ folder: root }],
      excludedBy(each, fields) {
        if (textAt(fields, "if")) return "if";
        const isIgnored = isWithin(folder, each) && isIgnoredBy(ignored, pathFrom(folder, each));
        return isIgnored ? ".bookignore" : undefined;
      },
      hiddenBy: (each) => (subpages.has(each) ? "SUMMARY.md" : undefined),
      unreadable: settings || !file ? [] : [file],
      outline(edition) {
        const outline = summaryOutline(root, edition, summary) ?? { entries: [] };
        const listed = pagesIn(outline.entries);
        // GitBook publishes the README first, even if SUMMARY.md lacks it.
        const readme = edition.pages.find(
          (page) =>
            path.dirname(page.file) === path.dirname(outline.from ?? "") &&
            isIndexName(stemOf(page.file)),
        );
        const isMissing = readme && listed.length > 0 && !listed.includes(readme);
        return isMissing
          ? { ...outline, entries: [{ page: readme }, ...outline.entries] }
          : outline;
      },

      expand: (text, template) =>
        expandLiquid(
          text.replace(/<code class="expression">([\w.]+)<\/code>/g, "{{ $1 }}"),
          template,
          {
            variables: { book, space: { vars }, page: template.page.fields },
            filesFor: (name) => [path.join(name.startsWith("/") ? root : template.folder, name)],
          },
        ),
    };
  },
};
