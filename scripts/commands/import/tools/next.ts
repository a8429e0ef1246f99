/** A site on Next.js, which may use Nextra. */
import path from "node:path";
import { stemOf } from "../source/names";
import { isWithin } from "../source/paths";
import { readScriptData, scriptAt } from "../source/script-data";
import { entriesAt, kindOf, textAt, textOfFile } from "../source/settings";
import { folderOutline, type FolderItem } from "./folder-outline";
import { housekeepingIn } from "./plain";
import type { Entry, PageFolder, Site, Tool } from "./tool";

const markIn = (folder: string) => scriptAt(path.join(folder, "next.config"));

/** The folders whose files are routes, which all begin at the site's root. */
function routeFolders(folder: string, names: readonly string[]): PageFolder[] {
  return names
    .flatMap((name) => [path.join(folder, name), path.join(folder, "src", name)])
    .filter((each) => kindOf(each) === "folder")
    .map((each) => ({ folder: each, mountedAt: folder }));
}

/** `app/(course)/clocks/page.mdx` is the page `clocks/index.mdx`. */
function placeOf(file: string): string {
  return file
    .replace(/(?<=[/\\])\([^/\\]*\)[/\\]/g, "")
    .replace(/(?<=[/\\])page(?=\.mdx?$)/, "index");
}

function commonTo(folder: string): Pick<Site, "placeOf" | "filesAt"> {
  return { placeOf, filesAt: (url) => [path.join(folder, "public", url)] };
}

export const next: Tool = {
  title: "Next.js",
  dialect: "github",
  markIn,
  // Many projects on Next.js have Markdown files that are no part of the site.
  hasNotes(folder, notes) {
    const routes = routeFolders(folder, ["app", "pages"]);
    const isRoute = (file: string) => routes.some((each) => isWithin(each.folder, file));
    return notes.some((file) => isRoute(file) || (/\.mdx$/i.test(file) && isWithin(folder, file)));
  },
  open: (folder) => ({
    ...commonTo(folder),
    // A site's own code may read pages from any folder.
    pageFolders: [{ folder }, ...routeFolders(folder, ["app", "pages"])],
    excludedBy: (file) => housekeepingIn(folder, file),
    outline: ({ pages }) => ({ entries: folderOutline(folder, pages) }),
  }),
};

export const nextra: Tool = {
  title: "Nextra",
  dialect: "github",
  markIn(folder) {
    const file = markIn(folder);
    return /["']nextra["']/.test(textOfFile(file)) ? file : undefined;
  },
  open(folder, { top }) {
    const pageFolders = routeFolders(folder, ["content", "pages", "app"]);

    /** A folder's `_meta` file has the order and the titles of its pages and folders. */
    function arrange(place: string, items: readonly FolderItem[]): Entry {
      const originals = pageFolders.map((each) =>
        path.join(each.folder, path.relative(folder, place)),
      );
      const names = originals.flatMap((each) =>
        ["_meta", "_meta.en"].map((name) => path.join(each, name)),
      );
      const file = names.map((name) => scriptAt(name)).find(Boolean);
      const meta = file ? entriesAt(readScriptData(file, top)) : [];
      const indexOf = ({ name }: FolderItem) => meta.findIndex(([key]) => key === stemOf(name));
      const isHome = (item: FolderItem) => indexOf(item) < 0 && stemOf(item.name) === "index";
      const rankOf = (item: FolderItem) =>
        indexOf(item) >= 0 || isHome(item) ? indexOf(item) : meta.length;
      const children = items
        .toSorted((a, b) => rankOf(a) - rankOf(b))
        .map((item) => {
          const stated = meta[indexOf(item)]?.[1];
          return { ...item, title: textAt(stated) ?? textAt(stated, "title") ?? item.title };
        });
      return { children };
    }

    return {
      ...commonTo(folder),
      pageFolders,
      outline: ({ pages }) => ({ entries: folderOutline(folder, pages, { arrange }) }),
    };
  },
};
