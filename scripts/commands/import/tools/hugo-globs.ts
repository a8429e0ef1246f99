/** Hugo's globs. They ignore case, and `**` crosses folders even inside a name. */
import { matchesExpressions, prefixesOf } from "../source/patterns";

const wildcards: Readonly<Record<string, string>> = { "**": ".*", "*": "[^/]*", "?": "[^/]" };

const escape = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

function toExpression(glob: string): string {
  // Around a glob's only wildcard, Hugo lets both ends overlap, so `a/**/b` also matches `a/b`.
  const [, start, end] = /^([^*?[{\\]*)\*\*([^*?[{\\]*)$/.exec(glob) ?? [];
  if (start && end) return `(?=${escape(start)}).*${escape(end)}`;

  let depth = 0;
  return glob.replace(/\*\*|\\.|\[[^\]]+\]|./gu, (token) => {
    if (token === "{") {
      depth += 1;
      return "(?:";
    }
    if (token === "," && depth > 0) return "|";
    if (token === "}" && depth > 0) {
      depth -= 1;
      return ")";
    }
    if (/^\[.+\]$/.test(token)) return token.replace("^", "\\^").replace(/^\[!/, "[^");
    return wildcards[token] ?? escape(token.replace(/^\\/, ""));
  });
}

/** Whether the glob matches a whole path. */
export function matchesHugoGlob(glob: string): (name: string) => boolean {
  return matchesExpressions([`^${toExpression(glob.normalize())}$`], "iu");
}

/** A mount's globs start at its root, with or without a slash. */
function matchesFromRoot(glob: string): (name: string) => boolean {
  const matches = matchesHugoGlob(glob.replace(/^\/?/, "/"));
  return (name) => matches(`/${name}`);
}

/**
 * Whether a mount's `files` leave out a file. The first glob that matches decides, and one that
 * begins with "! " excludes. Hugo also asks about each folder on the way to the file.
 * @param needsListing whether a file that no glob matches is left out, if any glob includes
 */
export function excludedByFiles(
  globs: readonly string[],
  needsListing: (name: string) => boolean,
): (name: string) => boolean {
  const rules = globs.map((glob) => ({
    excludes: glob.startsWith("! "),
    matches: matchesFromRoot(glob.replace(/^! /, "")),
  }));
  const listed = globs.filter((glob) => !glob.startsWith("! "));
  const listedFolders = listed
    .flatMap((glob) => prefixesOf(glob.replace(/^\//, "")).slice(0, -1))
    .map(matchesFromRoot);

  return (name) =>
    prefixesOf(name).some((each) => {
      const rule = rules.find(({ matches }) => matches(each));
      if (rule) return rule.excludes;
      if (each !== name && listedFolders.some((matches) => matches(each))) return false;
      return listed.length > 0 && needsListing(name);
    });
}
