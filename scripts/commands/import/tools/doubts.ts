/** Finds the reasons why a page may be private, although no rule that the import follows says so. */
import path from "node:path";
import type { NoteFile } from "../source/page";
import { listNoteDoubts } from "../text/template";
import type { Detected } from "./detect";
import { findSidebarGenerator, listPlugins } from "./omitted";
import { findSiteDoubt, type Site } from "./tool";

/** Matches the name of a plugin that may decide which pages its site has. */
const hidingPlugin =
  /hid(?:e|den)|exclu|draft|privat|secret|encrypt(?!content)|password|protect|publish|^pub-|filter|ignore|unlist|select/i;

/**
 * Returns a function that names the settings because of which a page becomes a draft. It names all of
 * them, so that one which the author has accepted does not hide a new one.
 */
export function createDoubtFinder(
  detected: Detected,
): (site: Site, note: NoteFile) => string | undefined {
  const plugins = listPlugins(detected).map(({ file, detail }) => detail ?? path.basename(file));
  const ofCode = plugins.find((name) => hidingPlugin.test(name)) ?? findSidebarGenerator(detected);

  return (site, note) => {
    const doubts = [...listNoteDoubts(note), findSiteDoubt(site, note.file, note.fields), ofCode];
    return [...new Set(doubts.filter(Boolean))].join(", ") || undefined;
  };
}
