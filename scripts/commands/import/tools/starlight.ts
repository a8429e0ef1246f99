/** The docs of an Astro site that uses Starlight. */
import path from "node:path";
import { slug as toSlug } from "github-slugger";
import { languageNamed, withoutMark } from "../source/language-marks";
import { byCharacterCodes, noteExtension, stemOf } from "../source/names";
import type { Page } from "../source/page";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { isPartlyUnreadable, readScriptData, scriptAt, unreadable } from "../source/script-data";
import {
  getSetting,
  entriesAt,
  firstFile,
  isOn,
  isSettings,
  listAt,
  numberAt,
  readHidingSettings,
  textAt,
  textOfFile,
} from "../source/settings";
import type { Edition } from "./edition";
import { folderOutline, type FolderItem } from "./folder-outline";
import { pagesIn, type Entry, type Tool } from "./tool";

function markIn(folder: string): string | undefined {
  const file = scriptAt(path.join(folder, "astro.config"));
  return textOfFile(file).includes("@astrojs/starlight") ? file : undefined;
}

const withoutSlashes = (link: string): string => link.replace(/[#?].*/, "").replace(/^\/|\/$/g, "");

/** `Week 1/v1.2-notes.md` has the slug `week-1/v12-notes`. */
function slugOf(docs: string, page: Pick<Page, "path" | "fields">): string {
  const names = pathFrom(docs, page.path).replace(noteExtension, "").split("/");
  const ofPath = names.map((name) => toSlug(name)).join("/");
  return withoutSlashes(textAt(page.fields, "slug") ?? ofPath.replace(/(?:^|\/)index$/, ""));
}

const linkOf = (item: unknown) => textAt(item) ?? textAt(item, "slug") ?? textAt(item, "link");

function listSlugs(items: unknown): string[] {
  return listAt(items).flatMap((item) => {
    const link = linkOf(item);
    return link === undefined ? listSlugs(getSetting(item, "items")) : [withoutSlashes(link)];
  });
}

/** A folder takes the lowest order of the pages in it. Names decide between equals, after the index page. */
function generateGroup(folder: string, edition: Edition): Entry[] {
  const orderOf = (item: FolderItem) =>
    Math.min(
      ...pagesIn([item]).map(({ fields }) => numberAt(fields, "sidebar", "order") ?? Infinity),
    );
  const nameOf = ({ name }: FolderItem) =>
    stemOf(name)
      .toLowerCase()
      .replace(/^index$/, "");
  const compare = (a: FolderItem, b: FolderItem) =>
    orderOf(a) - orderOf(b) || byCharacterCodes(nameOf(a), nameOf(b));
  return folderOutline(folder, edition.pages, {
    arrange: (_folder, items) => ({ children: items.toSorted(compare) }),
  });
}

function entriesOf(item: unknown, docs: string, edition: Edition): Entry[] {
  const [, translation] =
    entriesAt(item, "translations").find(([code]) => languageNamed(code) === edition.mark) ?? [];
  const title = textAt(translation) ?? textAt(item, "label");
  const directory = textAt(item, "autogenerate", "directory");
  if (directory !== undefined) {
    const folder = path.join(docs, directory);
    // `week.md` belongs to the group of `week/`.
    const children = [
      { page: edition.pages.find((page) => page.path.replace(noteExtension, "") === folder) },
      ...generateGroup(folder, edition),
    ];
    return title ? [{ title, name: path.basename(directory), children }] : children;
  }
  if (getSetting(item, "items")) {
    return [
      { title, children: listAt(item, "items").flatMap((each) => entriesOf(each, docs, edition)) },
    ];
  }
  const link = linkOf(item);
  const bySlug = edition.pages.find((page) => link && slugOf(docs, page) === withoutSlashes(link));
  const page = bySlug ?? edition.findTranslated(docs, link);
  return [{ title: edition.mark ? textAt(translation) : title, page, link }];
}

export const starlight: Tool = {
  title: "Starlight",
  dialect: "docusaurus",
  markIn,
  open(folder, { top }) {
    const file = markIn(folder);
    const config = readScriptData(file, top);
    const settings = listAt(config, "integrations").find((each) => getSetting(each, "title"));
    const sidebar = getSetting(settings, "sidebar");
    const title = getSetting(settings, "title");
    const docs = path.join(folder, textAt(config, "srcDir") ?? "src", "content", "docs");
    const isUnreadable = !settings || settings === unreadable || isPartlyUnreadable(sidebar);
    const listed = new Set(listSlugs(sidebar));
    return {
      title: textAt(title) ?? textAt(entriesAt(title)[0]?.[1]),
      titles: isSettings(title) ? title : undefined,
      pageFolders: [{ folder: docs }],
      languages: entriesAt(settings, "locales")
        .map(([code]) => code)
        .filter((code) => code !== "root"),
      unreadable: file && isUnreadable ? [file] : [],
      excludedBy(each) {
        const isPage = noteExtension.test(each) && isWithin(docs, each);
        return isPage && /(?:^|\/)_/.test(pathFrom(docs, each)) ? "_*/" : undefined;
      },
      // These settings apply only to the generated parts of a sidebar.
      hiddenBy(each, fields) {
        if (listed.has(slugOf(docs, { path: withoutMark(docs, each).path, fields })))
          return undefined;
        if (isOn(getSetting(fields, "sidebar", "hidden"))) return "sidebar.hidden: true";
        // The plugin starlight-auto-sidebar reads these files.
        const metas = foldersUpTo(docs, path.dirname(each)).map((above) =>
          readHidingSettings(firstFile(above, ["_meta.yml", "_meta.yaml"])),
        );
        return metas.some((meta) => isOn(getSetting(meta, "hidden"))) ? "_meta.yml" : undefined;
      },
      outline(edition) {
        const home = { page: edition.findTranslated(docs, "index") };
        if (!Array.isArray(sidebar)) return { entries: [home, ...generateGroup(docs, edition)] };
        const entries = sidebar.flatMap((item) => entriesOf(item, docs, edition));
        return { entries: [home, ...entries], from: file };
      },
      urlsOf: (page) => [`/${slugOf(docs, page)}`],
      baseUrl: textAt(config, "base"),
      filesAt: (url) => [path.join(folder, "public", url)],
    };
  },
};
