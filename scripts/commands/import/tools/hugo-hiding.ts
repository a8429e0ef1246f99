/**
 * The ways in which Hugo keeps a page from readers. The import follows the plain ones. Of a rule that
 * selects pages by a pattern, it only asks whether that may apply.
 */
import path from "node:path";
import picomatch from "picomatch";
import { hidingField, unpublishedBy } from "../source/front-matter";
import { noteExtension } from "../source/names";
import { mayMatchGlob } from "../source/patterns";
import {
  getSetting,
  isOff,
  isOn,
  isSettings,
  textAt,
  textsAt,
  type Settings,
} from "../source/settings";

/** The front matter by which Hugo does not build a page. `draft` is checked for every tool. */
export function unbuiltBy(fields: unknown, config: unknown): string | undefined {
  const render = getSetting(fields, "build", "render") ?? getSetting(fields, "_build", "render");
  const timeOf = (name: string) => Date.parse(textAt(fields, name) ?? "");
  if (isOff(render) || render === "never" || render === "link") return `render: ${textAt(render)}`;
  const expiry = ["expiryDate", "unpublishDate"].find((name) => timeOf(name) < Date.now());
  if (expiry) return expiry;
  if (isOn(getSetting(config, "buildFuture"))) return undefined;
  return ["publishDate", "pubDate", "published", "date"]
    .filter((name) => timeOf(name))
    .slice(0, 1)
    .find((name) => timeOf(name) > Date.now());
}

/** The front matter that keeps a page or a section out of the menus. A theme's field may be in `params`. */
export function unlistedBy(fields: unknown): string | undefined {
  const list = getSetting(fields, "build", "list") ?? getSetting(fields, "_build", "list");
  if (isOff(list) || list === "never") return `list: ${textAt(list)}`;
  const params = getSetting(fields, "params");
  const ofParams = isSettings(params) ? (hidingField(params) ?? unpublishedBy(params)) : undefined;
  return hidingField(fields) ?? ofParams;
}

export const targetOf = (cascade: unknown): unknown =>
  getSetting(cascade, "target") ?? getSetting(cascade, "_target");

/** @param paths all that Hugo may take the page's path from */
export function mayCascadeHide(
  cascade: unknown,
  paths: readonly string[],
  config: unknown,
): boolean {
  const hides =
    isSettings(cascade) &&
    (unpublishedBy(cascade) ?? unbuiltBy(cascade, config) ?? unlistedBy(cascade));
  return Boolean(hides) && mayMatchGlob(textAt(targetOf(cascade), "path") ?? "", paths);
}

const plainMountKey = /^(?:source|target|lang|files|includeFiles|excludeFiles|disableWatch)$/i;

/** @param name the file's path in the mount's source */
export function mayMountHide(mount: unknown, name: string): boolean {
  const globs = [
    ...textsAt(mount, "excludeFiles").map((glob) => `! ${glob}`),
    ...textsAt(mount, "includeFiles"),
    ...textsAt(mount, "files"),
  ];
  if (globs.some((glob) => glob.startsWith("! ") && mayMatchGlob(glob, [name]))) return true;
  // A page's images stay, even if only pages are listed.
  if (!noteExtension.test(name)) return false;

  const listed = globs.filter((glob) => !glob.startsWith("! "));
  const isListed = listed.some((glob) => picomatch.isMatch(name, glob.replace(/^\/(?=.)/, "")));
  const hasOtherRule = Object.keys(mount as Settings).some((key) => !plainMountKey.test(key));
  return hasOtherRule || (listed.length > 0 && !isListed);
}

/** The site's own source of a date, by which a page may not be published yet, or not any more. */
export function findDateField(file: string, fields: Settings, config: unknown): string | undefined {
  const timeOf = (source: string): number => {
    const inName = /\d{4}-\d\d-\d\d/.exec(file.split(path.sep).slice(-2).join("/"))?.[0];
    return Date.parse((source === ":filename" ? inName : textAt(fields, source)) ?? "");
  };
  const sourcesOf = (name: string) => textsAt(config, "frontmatter", name);
  const starts = isOn(getSetting(config, "buildFuture")) ? [] : ["date", "publishDate"];
  return (
    starts.flatMap(sourcesOf).find((source) => timeOf(source) > Date.now()) ??
    sourcesOf("expiryDate").find((source) => timeOf(source) < Date.now())
  );
}
