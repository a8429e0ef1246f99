/** Finds the reasons why a page may be private, although no rule that the import follows says so. */
import path from "node:path";
import { findPrivateHint } from "../source/front-matter";
import type { Page } from "../source/page";
import type { Detected } from "./detect";
import { findSidebarGenerator, listPlugins } from "./omitted";
import { findSiteDoubt, type Site } from "./tool";

/** Matches the name of a plugin that may decide which pages its site has. */
const hidingPlugin =
  /hid(?:e|den)|exclu|draft|privat|secret|encrypt(?!content)|password|protect|publish|^pub-|filter|ignore|unlist|select/i;

/** Returns a function that names the setting because of which a page becomes a draft. */
export function createDoubtFinder(
  detected: Detected,
): (site: Site, page: Pick<Page, "file" | "fields">) => string | undefined {
  const plugins = listPlugins(detected).map(({ file, detail }) => detail ?? path.basename(file));
  const ofCode = plugins.find((name) => hidingPlugin.test(name)) ?? findSidebarGenerator(detected);

  return (site, { file, fields }) =>
    findPrivateHint(fields) ?? findSiteDoubt(site, file, fields) ?? ofCode;
}
