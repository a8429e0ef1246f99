/** `override` copies a built-in lesson into other courses, so it may import only public modules. */
import { readFileSync } from "node:fs";
import { importRule, targetOf } from "./imports.mjs";

const reference = "docs/lab-reference.md";
const read = (file) => readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8");

/** The first column of the manual's table is the only list of public imports. */
function readPublicPaths() {
  const sections = read(reference).split(/^## /m);
  const section = sections.find((text) => text.startsWith("Public imports"));
  if (!section) throw new Error(`${reference} has no section "Public imports", which lint reads.`);
  const cells = section.match(/^\|[^|]+/gm).join("");
  return [...cells.matchAll(/`([^`]+)`/g)].map(([, path]) => path);
}

/** In the table, `<lab>` is any folder's name, and `/…` is a folder with everything in it. */
function toPattern(path) {
  return new RegExp(`^${path.replace("<lab>", "[^/]+").replace("/…", "(?:/.+)?")}$`);
}

export const publicPatterns = readPublicPaths().map(toPattern);

export const publicImports = importRule((file, source) => {
  const name = source.startsWith("@reconcile/") ? source : toAlias(file, source);
  if (name === undefined || name.startsWith("@/content/")) return undefined;
  if (publicPatterns.some((pattern) => pattern.test(name))) return undefined;
  return `${name} is not public, and other courses copy this file. Export the name from its lab's public/ folder, or use one of the "Public imports" in ${reference}.`;
});

/** Returns undefined for a package. */
function toAlias(file, source) {
  const target = targetOf(file, source);
  return target === undefined ? undefined : `@/${target}`;
}
