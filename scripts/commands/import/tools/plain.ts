/** A folder of Markdown files, as GitHub shows it. */
import path from "node:path";
import { isIndexName, stemOf } from "../source/names";
import { firstFile } from "../source/settings";
import type { Edition } from "./edition";
import { outlineByIndex } from "./link-list";
import { summaryOutline } from "./summary";
import type { Outline, Tool } from "./tool";

/** These files are about a repository, and not about its subject. */
const housekeeping =
  /^(?:CONTRIBUT(?:ING|ORS)|LICEN[CS]E|COPYRIGHT|CODE[_-]OF[_-]CONDUCT|CHANGELOG|SECURITY|AUTHORS|MAINTAINERS|AGENTS|CLAUDE|(?:ISSUE|PULL_REQUEST)_TEMPLATE)(?:[._-]\w{2,5})?$/;
/** In lower case, only these are unlikely to name a topic. */
const housekeepingInAnyCase =
  /^(?:contribut(?:ing|ors)|licen[cs]e|copyright|code[_-]of[_-]conduct|changelog)(?:[._-](?:en|zh|cn)(?:[_-]\w\w)?)?$/i;

export function housekeepingIn(folder: string, file: string): string | undefined {
  const isAtTop = path.dirname(file) === folder;
  return isAtTop && [housekeeping, housekeepingInAnyCase].some((each) => each.test(stemOf(file)))
    ? "GitHub"
    : undefined;
}

/** The index page, and docsify's sidebar, of the folder or of its `docs`. */
export function listsIn(folder: string, edition: Edition): string[] {
  return [folder, path.join(folder, "docs")].flatMap((each) => {
    const indexes = edition.pages.filter(
      (page) => path.dirname(page.path) === each && isIndexName(stemOf(page.path)),
    );
    const places = [...indexes.map(({ file }) => path.dirname(file)), each];
    const sidebars = places.flatMap((place) => firstFile(place, ["_sidebar.md"]) ?? []);
    return [...sidebars, ...indexes.map(({ file }) => file)];
  });
}

export function plainOutline(folder: string, edition: Edition): Outline {
  return (
    summaryOutline(folder, edition) ?? outlineByIndex(folder, edition, listsIn(folder, edition))
  );
}

export const plain: Tool = {
  title: "Markdown",
  dialect: "github",
  markIn: (folder) => firstFile(folder, ["SUMMARY.md"]),
  open: (folder) => ({
    pageFolders: [{ folder }],
    excludedBy: (file) => housekeepingIn(folder, file),
    outline: (edition) => plainOutline(folder, edition),
  }),
};
