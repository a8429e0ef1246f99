/** Matches relative paths against globs, and against rules in the format of .gitignore. */
import ignore from "ignore";
import picomatch from "picomatch";
import { lettersOf } from "./names";

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
export function prefixesOf(file: string): string[] {
  return file.split("/").map((_name, at, names) => names.slice(0, at + 1).join("/"));
}

/** Whether one of the globs matches a path, or a folder that contains it. */
export function matchesGlobs(globs: readonly string[]): (file: string) => boolean {
  const patterns = globs.map((glob) => glob.normalize().replace(/^\.?\/|\/$/g, "")).filter(Boolean);
  // Parentheses are a group for some tools, and part of a name for others. Either reading excludes a file.
  const literal = patterns.map((glob) => glob.replace(/(?<!\\)[()|]/g, "\\$&"));
  const matches = picomatch([...patterns, ...literal], { dot: true, nonegate: true, posix: true });
  return (file) => prefixesOf(file).some((each) => matches(each));
}

/** Whether the last rule that matches a path ignores it. Undefined if none matches. */
export type IgnoreRules = (file: string, isFolder: boolean) => boolean | undefined;

export function ignoreRules(text: string): IgnoreRules {
  const options = { ignorecase: false, allowRelativePaths: true };
  const rules = ignore(options).add(text.normalize());
  return (file, isFolder) => {
    // The caller checks the parent folders, because a nested .gitignore may include them again.
    const parents = prefixesOf(file).map((_each, depth) => `!${"/*".repeat(depth)}/`);
    const { ignored, unignored } = ignore(options)
      .add([rules, ...parents.slice(1)])
      .test(isFolder ? `${file}/` : file);
    return ignored || (unignored ? false : undefined);
  };
}

/** Whether the rules ignore a file, or a folder that contains it. */
export function isIgnoredBy(rules: IgnoreRules, file: string): boolean {
  return prefixesOf(file).some((each) => rules(each, each !== file));
}

/** Whether one of the regular expressions matches. An invalid one matches nothing. */
export function matchesExpressions(
  sources: readonly string[],
  flags = "",
): (text: string) => boolean {
  const patterns = sources.flatMap((source) => {
    try {
      return new RegExp(source, flags);
    } catch {
      return [];
    }
  });
  return (text) => patterns.some((pattern) => pattern.test(text));
}

/**
 * Whether one of the regular expressions may match in Go or Python. This ignores case and a group of
 * flags. An expression that JavaScript would read differently may match anything.
 */
export function mayMatchExpressions(sources: readonly string[]): (text: string) => boolean {
  const patterns = sources.map((source) => {
    const isForeign = /\\[AzZQpP]|\[\[:/.test(source);
    try {
      return new RegExp(isForeign ? "" : source.replace(/^\(\?[a-z]+\)/, ""), "i");
    } catch {
      return /^/;
    }
  });
  return (text) => patterns.some((pattern) => pattern.test(text));
}

/**
 * Whether a glob may match a file, whichever of its paths the tool compares, and however it spells
 * that. This is false only if none of them has one of the glob's words.
 */
export function mayMatchGlob(glob: string, paths: readonly string[]): boolean {
  const letters = paths.map(lettersOf).join(" ");
  const hasWords = (part: string): boolean =>
    part.split(/[^\p{L}\p{N}]+/u).every((word) => letters.includes(lettersOf(word)));
  // The odd parts are choices, such as `{keys,staff}`.
  return glob
    .replace(/\[[^\]]*\]/g, "*")
    .split(/\{(.*?)\}(?![^{]*\})/)
    .every((part, index) =>
      index % 2 === 0 ? hasWords(part) : part.split(/[,{}]/).some(hasWords),
    );
}
