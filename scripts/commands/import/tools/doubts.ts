/** Finds the reasons why a page may be private, although no rule that the import follows says so. */
import path from "node:path";
import type { NoteFile } from "../source/page";
import { findNoteDoubt } from "../text/template";
import type { Detected } from "./detect";
import { findSidebarGenerator, listPlugins } from "./omitted";
import { findSiteDoubt, type Site } from "./tool";

/** Matches the name of a plugin that may decide which pages its site has. */
const hidingPlugin =
  /hid(?:e|den)|exclu|draft|privat|secret|encrypt(?!content)|password|protect|publish|^pub-|filter|ignore|unlist|select/i;

/** Returns a function that names the setting because of which a page becomes a draft. */
export function createDoubtFinder(
  detected: Detected,
): (site: Site, note: NoteFile) => string | undefined {
  const plugins = listPlugins(detected).map(({ file, detail }) => detail ?? path.basename(file));
  const ofCode = plugins.find((name) => hidingPlugin.test(name)) ?? findSidebarGenerator(detected);

  return (site, note) =>
    findNoteDoubt(note) ?? findSiteDoubt(site, note.file, note.fields) ?? ofCode;
}
