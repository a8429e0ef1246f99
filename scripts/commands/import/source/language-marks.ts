/** Finds the language that a path states, as in `en/clocks.md`, `docs-zh/a.md` or `README_CN.md`. */
import path from "node:path";
import { noteExtension } from "./names";

const english = "en(?:[-_](?:us|gb))?|english|英文";
const chinese = "zh(?:[-_](?:cn|hans|hans-cn))?|cn|chs|chinese|中文|简体中文";
const others =
  "zh[-_](?:tw|hk|hant)|tw|(?:ar|bn|de|el|es|fa|fr|he|hi|hu|id|it|ja|jp|ko|kr|nl|pl|pt|ro|ru|sv|th|tr|uk|vi)(?:[-_][a-z]{2})?";
/** Matches a name that is a language or ends in one. The groups are the rest of the name and the language. */
const markedName = new RegExp(`^(?:(.+?)[._-])??(${english}|${chinese}|${others})$`, "i");

/** `en` or `zh` for the languages that a course can have. Any other keeps its code. */
export function languageNamed(code: string): string {
  if (new RegExp(`^(?:${english})$`, "i").test(code)) return "en";
  return new RegExp(`^(?:${chinese})$`, "i").test(code) ? "zh" : code.toLowerCase();
}

export interface Unmarked {
  readonly path: string;
  readonly mark: string | undefined;
}

/** Removes the first mark of a language from the part of a path that is below `top`. */
export function withoutMark(
  top: string,
  file: string,
  isMark = (mark: string): boolean => mark === "en" || mark === "zh",
): Unmarked {
  const extension = noteExtension.exec(file)?.[0] ?? "";
  const names = path.relative(top, file.slice(0, file.length - extension.length)).split(path.sep);
  const marks = names.map((name, at) => {
    const [, rest = "", code] = markedName.exec(name) ?? [];
    // A note that is named `en.md` is one language of its folder's page.
    const kept = rest || (extension && at === names.length - 1 ? "index" : "");
    return code && isMark(languageNamed(code)) ? { kept, mark: languageNamed(code) } : undefined;
  });
  const mark = marks.find(Boolean)?.mark;
  const kept = names.map((name, at) => {
    const next = marks[at + 1];
    if (/^(?:translations?|i18n|locales?|langs?)$/i.test(name) && mark && next?.mark === mark)
      return "";
    return mark && marks[at]?.mark === mark ? marks[at].kept : name;
  });
  return { path: path.join(top, ...kept) + extension, mark };
}

/**
 * Unmarks a site's files. `es/` may be about Elasticsearch and `mirrors-cn.md` about China, so a mark
 * counts only if the site declares its language, if its files have originals, or in `en/` and `zh/`.
 */
export function unmarkAll(
  top: string,
  files: readonly string[],
  declared: readonly string[],
): Map<string, Unmarked> {
  const guesses = files.map((file) => ({ file, ...withoutMark(top, file, () => true) }));
  const versions = Map.groupBy(guesses, (guess) => guess.path);
  const marks = new Set(declared);
  for (const [mark, all] of Map.groupBy(guesses, (guess) => guess.mark)) {
    const paired = all.filter((guess) => versions.get(guess.path)!.length > 1);
    // Any folder may have a README.
    const pairedPages = paired.filter(
      ({ file }) => !/^(?:readme|_?index)\.\w+$/i.test(path.basename(file)),
    );
    const isCourseLanguage = mark === "en" || mark === "zh";
    const isInFolder = ({ file }: { file: string }) =>
      path.relative(top, path.dirname(file)).split(path.sep).map(languageNamed).includes(mark!);
    const isLanguageMark = isCourseLanguage
      ? paired.length > 0 || all.some(isInFolder)
      : pairedPages.length > 0 && paired.length * 2 > all.length;
    if (mark && isLanguageMark) marks.add(mark);
  }
  return new Map(files.map((file) => [file, withoutMark(top, file, (mark) => marks.has(mark))]));
}

/**
 * Finds a page's original among unmarked paths. A translation may also have translated its name,
 * so `01-时钟.md` finds `01-clocks.md`, unless another page of that folder has that number.
 */
export function originalAmong(paths: readonly string[]): (file: string) => string | undefined {
  const keepOnlyNumbers = (file: string) =>
    file.replace(/(?<=[/\\]\d+(?:\.\d+)*)(?!\.?\d)[^/\\]+/g, "");
  const all = new Set(paths);
  const byNumbers = Map.groupBy(paths, keepOnlyNumbers);
  return (file) => {
    const [only, other] = byNumbers.get(keepOnlyNumbers(file)) ?? [];
    return all.has(file) ? file : other ? undefined : only;
  };
}
