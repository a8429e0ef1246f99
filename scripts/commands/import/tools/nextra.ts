/** A site on Nextra, whose `_meta` files order, name and hide its pages and folders. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { languageNamed, withoutMark } from "../source/language-marks";
import { byCharacterCodes, stemOf } from "../source/names";
import { isWithin, pathFrom } from "../source/paths";
import { readScriptData, scriptAt, unreadable } from "../source/script-data";
import { getSetting, entriesAt, isSettings, textAt, textOfFile } from "../source/settings";
import { folderOutline, type FolderItem } from "./folder-outline";
import { next, openNext, routeFolders } from "./next";
import { pagesIn, type Entry, type Tool } from "./tool";

type Meta = ReadonlyMap<string, unknown>;

/** A folder or page on the way from the site's root, with the entries of the folder that has it. */
interface Step {
  readonly name: string;
  readonly meta: Meta;
}

const metaName = /^_?meta(?:\.(?!global\.)([\w-]+))?\.(?:json|[cm]?[jt]sx?)$/;

/** The `_meta` files of one site. */
class MetaFiles {
  /** The content of each file that has been read. */
  readonly loaded = new Map<string, unknown>();
  readonly #homes: readonly string[];
  readonly #top: string;
  readonly #global: unknown;
  /** The route at which the site serves its folder `content`. */
  readonly #contentRoute: readonly string[];

  constructor(folder: string, homes: readonly string[], top: string) {
    this.#homes = homes;
    this.#top = top;
    const globals = homes.map((home) => scriptAt(path.join(home, "_meta.global")));
    this.#global = this.#read(globals.find(Boolean));
    const base = /contentDirBasePath:\s*["'`]([^"'`]*)/.exec(textOfFile(next.markIn(folder)))?.[1];
    this.#contentRoute = (base ?? "").split("/").filter(Boolean);
  }

  #read(file: string | undefined): unknown {
    if (file && !this.loaded.has(file)) this.loaded.set(file, readScriptData(file, this.#top));
    return file && this.loaded.get(file);
  }

  /** Nextra 2 has a file for each language, such as `_meta.zh-CN.json`. */
  #entriesIn(folder: string, language: string | undefined): [string, unknown][] {
    const files = readdirSync(folder).filter((name) => metaName.test(name));
    const languageOf = (name: string) => languageNamed(metaName.exec(name)![1] ?? "");
    const chosen = [language, "", "en"]
      .map((each) => files.find((name) => languageOf(name) === each))
      .find(Boolean);
    return entriesAt(this.#read(chosen && path.join(folder, chosen)));
  }

  listSteps(file: string): Step[] {
    const home = this.#homes.find((each) => isWithin(each, file));
    if (!home) return [];
    const { mark } = withoutMark(home, file);
    const route = path.basename(home) === "content" ? this.#contentRoute : [];
    let global = route.reduce((outer, name) => getSetting(outer, name, "items"), this.#global);
    let folder = home;
    let entries: [string, unknown][] = [];
    const steps: Step[] = [];
    for (const segment of pathFrom(home, file).split("/")) {
      entries.push(...this.#entriesIn(folder, mark));
      folder = path.join(folder, segment);
      // A route group and a language's folder are no levels of the navigation.
      if (/^\(.*\)$/.test(segment) || languageNamed(segment) === mark) continue;
      const meta = new Map([...entries, ...entriesAt(global)]);
      const isRoute = folder === file && path.basename(home) === "app";
      const name = nameIn(meta, isRoute ? segment.replace(/^page\./, "index.") : segment);
      steps.push({ name, meta });
      [global, entries] = [getSetting(global, name, "items"), []];
    }
    return steps;
  }
}

/** The key of a file or folder. That of `clocks.zh-CN.mdx` has no language. */
function nameIn(meta: Meta, segment: string): string {
  return meta.has(stemOf(segment)) ? stemOf(segment) : stemOf(withoutMark(".", segment).path);
}

/** Whether code decides which entries a `_meta` file has, or which of them are hidden. */
function needsCode(meta: unknown): boolean {
  if (!isSettings(meta)) return true;
  return Object.values(meta).some(
    (entry) =>
      [entry, getSetting(entry, "display"), getSetting(entry, "...")].includes(unreadable) ||
      (getSetting(entry, "items") !== undefined && needsCode(getSetting(entry, "items"))),
  );
}

function isHidden({ name, meta }: Step): boolean {
  return (textAt(meta.get(name), "display") ?? textAt(meta.get("*"), "display")) === "hidden";
}

/** Orders a folder's items. A separator with a title begins a group. */
function arrangeBy(meta: Meta, items: readonly FolderItem[]): Entry[] {
  const unlisted = items.filter(({ name }) => !meta.has(stemOf(name)));
  const homes = unlisted.filter(({ name }) => stemOf(name) === "index");
  const entries: Entry[] = [...homes];
  let group = entries;
  for (const [key, stated] of meta) {
    const title = textAt(stated) ?? textAt(stated, "title");
    if (textAt(stated, "type") === "separator") {
      group = title ? [] : entries;
      if (title) entries.push({ title, children: group });
    }
    const named = items.filter(({ name }) => stemOf(name) === key);
    group.push(...named.map((item) => ({ ...item, title: title ?? item.title })));
    if (textAt(stated, "href")) group.push({ title, link: textAt(stated, "href") });
  }
  group.push(...unlisted.filter((item) => !homes.includes(item)));
  return entries;
}

export const nextra: Tool = {
  title: "Nextra",
  dialect: "github",
  markIn(folder) {
    const file = next.markIn(folder);
    return /["']nextra["']/.test(textOfFile(file)) ? file : undefined;
  },
  open(folder, { top, notes }) {
    const pageFolders = routeFolders(folder, ["content", "pages", "app"]);
    const homes = pageFolders.map((each) => each.folder);
    const files = new MetaFiles(folder, homes, top);
    const steps = new Map(notes.map((file) => [file, files.listSteps(file)]));

    function arrange(place: string, items: readonly FolderItem[]): Entry {
      const metas = pagesIn(items).flatMap((page) => {
        const depth = pathFrom(place, page.path).split("/").length;
        return steps.get(page.file)?.at(-depth)?.meta ?? [];
      });
      return { children: arrangeBy(new Map(metas.flatMap((meta) => [...meta])), items) };
    }
    const compare = (a: FolderItem, b: FolderItem) =>
      byCharacterCodes(stemOf(a.name), stemOf(b.name));

    return {
      ...openNext(folder),
      pageFolders,
      unreadable: [...files.loaded].flatMap(([file, meta]) => (needsCode(meta) ? file : [])),
      hiddenBy: (file) => (steps.get(file)?.some(isHidden) ? "display: hidden" : undefined),
      outline: ({ pages }) => ({
        entries: folderOutline(folder, pages, { arrange, compare }),
        from: [...files.loaded.keys()].sort((a, b) => a.length - b.length)[0],
      }),
    };
  },
};
