/** Makes an outline from folders and front matter, for pages that no navigation lists. */
import path from "node:path";
import {
  byNaturalOrder,
  isIndexName,
  isOnlyNumber,
  isPreface,
  stemOf,
  titleFromName,
} from "../source/names";
import type { Page } from "../source/page";
import { isWithin, pathFrom } from "../source/paths";
import { getSetting, firstFile, numberAt, readSettings, textAt } from "../source/settings";
import type { Entry } from "./tool";

/** A page or a subfolder. */
export interface FolderItem extends Entry {
  /** The file's or folder's name. */
  readonly name: string;
  /** The front matter of the page, or of the folder's index page. */
  readonly fields: unknown;
  readonly position: number | undefined;
}

export interface FolderRules {
  /** Whether a folder's index page gives the folder its title, as in most site generators. */
  readonly indexNamesFolder?: boolean;
  /** Whether a page with its folder's name is that folder's index page. */
  readonly namesakeIsIndex?: boolean;
  /** Whether the number that begins a name is its position, even if no neighbor states one. */
  readonly numbersArePositions?: boolean;
  /** The order of items that state no position. */
  readonly compare?: (a: FolderItem, b: FolderItem) => number;
  /** Applies a folder's own settings to its sorted items. */
  readonly arrange?: (folder: string, items: readonly FolderItem[]) => Entry;
}

/** Site generators keep their pages in these folders, whose names say nothing about the pages. */
export const wrapperFolder = /^(?:docs?|content|src|source|_posts|_docs)$/i;

const positionFields = [
  "sidebar_position",
  "position",
  "weight",
  "nav_order",
  "order",
  "dir.order",
  "sidebar.order",
];

function positionIn(fields: unknown): number | undefined {
  // Hugo takes a weight of 0 for none.
  return positionFields
    .map((name) => numberAt(fields, ...name.split(".")))
    .find((position, index) =>
      positionFields[index] === "weight" ? position : position !== undefined,
    );
}

/** A folder without a number comes after the pages beside it, which then form one module. */
function byNames(a: FolderItem, b: FolderItem): number {
  const rankOf = ({ children, name }: FolderItem) =>
    isPreface(name) ? -1 : Number(children !== undefined && !/\d|^第/.test(name));
  return rankOf(a) - rankOf(b) || byNaturalOrder(a.name, b.name);
}

export function folderOutline(
  folder: string,
  all: readonly Page[],
  rules: FolderRules = {},
): Entry[] {
  const pages = all.filter((page) => isWithin(folder, page.path));
  return [...(folderItem(folder, pages, rules, [], true).children ?? [])];
}

/** @param neighbors the names of the folders beside this one */
function folderItem(
  folder: string,
  pages: readonly Page[],
  rules: FolderRules,
  neighbors: readonly string[],
  isTop = false,
): FolderItem {
  const name = path.basename(folder);
  const pagesBySubfolder = Map.groupBy(
    pages,
    (page) => /^[^/]*(?=\/)/.exec(pathFrom(folder, page.path))?.[0],
  );
  const directPages = pagesBySubfolder.get(undefined) ?? [];
  const names = [...pagesBySubfolder.keys()].filter((each) => each !== undefined);
  const index =
    directPages.find((page) => isIndexName(stemOf(page.path))) ??
    directPages.find((page) => rules.namesakeIsIndex && !isTop && stemOf(page.path) === name);

  const folders = names.map((each) =>
    folderItem(path.join(folder, each), pagesBySubfolder.get(each)!, rules, names),
  );
  const hasOnlyIndex = ({ children = [] }: FolderItem) =>
    children.length === 1 && isIndexName(stemOf(children[0]?.page?.path ?? ""));
  const areFoldersPages =
    rules.indexNamesFolder || (folders.length > 1 && folders.every(hasOnlyIndex));
  const items: FolderItem[] = [
    ...directPages.map((page) => {
      const { fields } = page;
      return { page, name: path.basename(page.path), fields, position: positionIn(fields) };
    }),
    ...folders.map((each) =>
      areFoldersPages && hasOnlyIndex(each)
        ? { ...each, title: undefined, children: undefined, page: each.children?.[0]?.page }
        : each,
    ),
  ];

  const hasPositions =
    rules.numbersArePositions || items.some(({ position }) => position !== undefined);
  const rankOf = (item: FolderItem) =>
    index && item.page === index
      ? -Infinity
      : (item.position ?? Number((hasPositions && /^\d+/.exec(item.name)?.[0]) || Infinity));
  const compare = rules.compare ?? byNames;
  items.sort((a, b) => rankOf(a) - rankOf(b) || compare(a, b));
  const arranged = rules.arrange?.(folder, items) ?? { children: items };

  // Docusaurus describes a folder in `_category_`, and Hugo in `_index.md`.
  const category = readSettings(categoryFileIn(folder));
  const isDescribedByIndex = rules.indexNamesFolder || stemOf(index?.path ?? "") === "_index";
  const fields = isDescribedByIndex || directPages.length === 1 ? index?.fields : undefined;
  const statedTitle =
    arranged.title ??
    textAt(category, "label") ??
    (isDescribedByIndex ? titleIn(fields) : undefined);
  const isNamedByIndex = index && (rules.indexNamesFolder || isOnlyNumber(name));

  return {
    name,
    fields,
    position: numberAt(category, "position") ?? positionIn(fields),
    title: statedTitle ?? (isNamedByIndex ? undefined : titleFromName(name, neighbors)),
    children: (arranged.children ?? []).flatMap((item) =>
      item.children && wrapperFolder.test(item.name ?? "") && !titleIn(getSetting(item, "fields"))
        ? item.children
        : item,
    ),
  };
}

export const categoryFileIn = (folder: string): string | undefined =>
  firstFile(folder, ["_category_.json", "_category_.yml", "_category_.yaml"]);

function titleIn(fields: unknown): string | undefined {
  const keys = [["dir", "text"], ["sidebar_label"], ["linkTitle"], ["title"]];
  return keys.map((each) => textAt(fields, ...each)).find(Boolean);
}
