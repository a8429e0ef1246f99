import { isSeq, parseDocument } from "yaml";
import { isLocale, locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { warningAt, type ContentIssue } from "../check/issue";
import type { ContentFiles } from "../files/files";
import { manifestFile } from "./manifest";

/** The languages in the text of a course.yaml, whatever errors its other fields have. */
export function languagesIn(manifest: string): Languages {
  const listed = parseDocument(manifest).get("languages");
  const names = isSeq(listed) ? listed.items.map(String) : [];
  const [first, ...others] = new Set(names.filter(isLocale));
  return first ? [first, ...others] : locales;
}

/** Every lesson, lab and mission asks for the languages, and parsing YAML is slow. */
let latest: { manifest: string; languages: Languages } | undefined;

export async function readLanguages(files: ContentFiles): Promise<Languages> {
  const manifest = (await files.read(manifestFile)) ?? "";
  if (latest?.manifest !== manifest) latest = { manifest, languages: languagesIn(manifest) };
  return latest.languages;
}

export interface TextFile {
  readonly locale: Locale;
  readonly file: string;
  readonly source: string;
}

export interface TextFiles {
  /** The files that exist. */
  readonly written: readonly TextFile[];
  /** The course's languages without a file. Their readers get the first written one. */
  readonly untranslated: readonly Locale[];
  readonly issues: readonly ContentIssue[];
}

/**
 * Reads a folder's `<locale>.mdx` in each language of the course. A missing translation is a warning.
 * @param missing the error for a file, if the text exists in none of the course's languages
 */
export async function readTextFiles(
  files: ContentFiles,
  folder: string,
  missing: (file: string) => ContentIssue,
): Promise<TextFiles> {
  const languages = await readLanguages(files);
  const fileOf = (locale: Locale) => `${folder}/${locale}.mdx`;
  const written: TextFile[] = [];
  const untranslated: Locale[] = [];
  for (const locale of languages) {
    const source = await files.read(fileOf(locale));
    if (source === null) untranslated.push(locale);
    else written.push({ locale, file: fileOf(locale), source });
  }
  const issues = untranslated.map((locale) => {
    if (!written[0]) return missing(fileOf(locale));
    const message = `${fileOf(locale)} does not exist, so its readers get this text with a notice. For a course in one language, write languages: [${written[0].locale}] in ${manifestFile}`;
    return warningAt("translation-missing", written[0].file, 1, message);
  });
  return { written, untranslated, issues };
}
