/** A site on Next.js. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { readStatements } from "../mdx/script";
import { noteExtension } from "../source/names";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { readScriptData, scriptAt } from "../source/script-data";
import { kindOf, textOfFile, textsAt } from "../source/settings";
import { folderOutline } from "./folder-outline";
import { housekeepingIn } from "./plain";
import type { PageFolder, Site, Tool } from "./tool";

const markIn = (folder: string) => scriptAt(path.join(folder, "next.config"));

/** The folders whose files are routes, which all begin at the site's root. */
export function routeFolders(folder: string, names: readonly string[]): PageFolder[] {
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

/** Whether a page that is written in JavaScript, in the note's folder or above it, imports the note. */
function isShownByScript(app: string, note: string): boolean {
  const scripts = foldersUpTo(app, path.dirname(note)).flatMap(
    (folder) => scriptAt(path.join(folder, "page")) ?? [],
  );
  return scripts.some((script) =>
    readStatements(script, textOfFile(script))
      .flatMap(({ module, loads }) => [...(module ? [module] : []), ...loads])
      .some(({ text }) =>
        text.startsWith(".")
          ? path.join(path.dirname(script), text) === note
          : note.endsWith(path.normalize(text.replace(/^[@~]/, ""))),
      ),
  );
}

/** Whether a note is the README of a folder with code, which is written for the site's developers. */
function describesCode(note: string): boolean {
  const isCode = (name: string) => /\.[cm]?[jt]sx?$|^package\.json$/.test(name);
  return /^readme\.md$/i.test(path.basename(note)) && readdirSync(path.dirname(note)).some(isCode);
}

/**
 * The rules that Next and Nextra share.
 * @param extensions the site's `pageExtensions`, if it states them
 */
export function openNext(folder: string, extensions: readonly string[] = []) {
  const apps = routeFolders(folder, ["app"]);
  const pages = routeFolders(folder, ["pages"]);
  const excludedBy: Site["excludedBy"] = (file) => {
    if (!noteExtension.test(file) || !isWithin(folder, file)) return undefined;
    const [app, pagesFolder] = [apps, pages].map((folders) =>
      folders.find((each) => isWithin(each.folder, file)),
    );
    if (app && isShownByScript(app.folder, file)) return undefined;
    // A site's own code often reads its pages from `_posts`.
    const privateFolder = app ? /(?:^|\/)_[^/]*\// : /(?:^|\/)_(?!posts\/|docs\/)[^/]*\//;
    if (privateFolder.test(pathFrom(folder, file))) return "_*/";
    const name = path.basename(file);
    if (app && !/^page\.(?:page\.)?mdx?$/.test(name)) return "app/**/page.*";
    if (describesCode(file)) return "README.md";
    const isRoute = extensions.length === 0 || extensions.some((each) => name.endsWith(`.${each}`));
    return (app ?? pagesFolder) && !isRoute ? "pageExtensions" : housekeepingIn(folder, file);
  };
  return { placeOf, excludedBy, filesAt: (url: string) => [path.join(folder, "public", url)] };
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
  open: (folder, { top }) => ({
    ...openNext(folder, textsAt(readScriptData(markIn(folder), top), "pageExtensions")),
    // A site's own code may read pages from any folder.
    pageFolders: [{ folder }, ...routeFolders(folder, ["app", "pages"])],
    outline: ({ pages }) => ({ entries: folderOutline(folder, pages) }),
  }),
};
