/** A text of a lesson, lab or mission is `<language>.md` or `<language>.mdx` in its folder. */
import { locales, type Locale } from "@/lib/i18n/locales";
import { readmeTitle } from "@/lib/contract/lab-layout";

/** The files that may hold a folder's text in one language. The first that exists is used. */
export const textFileNames = (folder: string, locale: Locale): string[] => [
  `${folder}/${locale}.mdx`,
  `${folder}/${locale}.md`,
];

/** A lab may have these files in place of its instructions/ folder. */
export function readmeNames(lab: string, locale: Locale, isFirstLanguage = true): string[] {
  const translation = `${lab}/README.${locale}.md`;
  return isFirstLanguage ? [translation, `${lab}/README.md`] : [translation];
}

/** A README's first heading is the lab's title, which is shown elsewhere. Lines keep their numbers. */
export const removeReadmeTitle = (source: string): string => source.replace(readmeTitle, "");

/** Whether the file is Markdown or MDX. */
export const isTextFile = (file: string): boolean => /\.mdx?$/.test(file);

/** Whether the file is read as GitHub reads it, and not as MDX. */
export const isMarkdownFile = (file: string): boolean => file.endsWith(".md");

/** The language that a text's file name states. Undefined for any other file. */
export function localeOfText(file: string): Locale | undefined {
  const name = /(?:^|\/)([^/]+)\.mdx?$/.exec(file)?.[1];
  return locales.find((locale) => locale === name);
}
