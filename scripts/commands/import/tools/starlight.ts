/** The docs of an Astro site that uses Starlight. */
import path from "node:path";
import { isPartlyUnreadable, readScriptData, scriptAt, unreadable } from "../source/script-data";
import { at, entriesAt, listAt, textAt, textOfFile } from "../source/settings";
import type { Edition } from "./edition";
import { folderOutline } from "./folder-outline";
import type { Entry, Tool } from "./tool";

function markIn(folder: string): string | undefined {
  const file = scriptAt(path.join(folder, "astro.config"));
  return textOfFile(file).includes("@astrojs/starlight") ? file : undefined;
}

function entriesOf(item: unknown, docs: string, edition: Edition): Entry[] {
  const title = textAt(item, "label");
  const directory = textAt(item, "autogenerate", "directory");
  if (directory !== undefined) {
    const children = folderOutline(path.join(docs, directory), edition.pages);
    return title ? [{ title, name: path.basename(directory), children }] : children;
  }
  if (at(item, "items"))
    return [
      { title, children: listAt(item, "items").flatMap((each) => entriesOf(each, docs, edition)) },
    ];
  const slug = textAt(item) ?? textAt(item, "slug") ?? textAt(item, "link");
  const bySlug = edition.pages.find(({ fields }) => slug && textAt(fields, "slug") === slug);
  return [
    { title: edition.mark ? undefined : title, page: bySlug ?? edition.findTranslated(docs, slug) },
  ];
}

export const starlight: Tool = {
  title: "Starlight",
  dialect: "docusaurus",
  markIn,
  open(folder, { top }) {
    const file = markIn(folder);
    const config = readScriptData(file, top);
    const settings = listAt(config, "integrations").find((each) => at(each, "title"));
    const sidebar = at(settings, "sidebar");
    const docs = path.join(folder, "src", "content", "docs");
    const isUnreadable = !settings || settings === unreadable || isPartlyUnreadable(sidebar);
    return {
      title: textAt(settings, "title"),
      pageFolders: [{ folder: docs }],
      languages: entriesAt(settings, "locales")
        .map(([code]) => code)
        .filter((code) => code !== "root"),
      unreadable: file && isUnreadable ? [file] : [],
      outline(edition) {
        if (!Array.isArray(sidebar)) return { entries: folderOutline(docs, edition.pages) };
        const home = { page: edition.findTranslated(docs, "index") };
        const entries = sidebar.flatMap((item) => entriesOf(item, docs, edition));
        return { entries: [home, ...entries], from: file };
      },
      baseUrl: textAt(config, "base"),
      filesAt: (url) => [path.join(folder, "public", url)],
    };
  },
};
