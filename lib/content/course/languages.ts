import { isSeq } from "yaml";
import { isLocale, locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { parseTyped } from "@/lib/yaml/document";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { isMarkedAsExamOnly } from "../files/draft-mark";
import type { ContentFiles } from "../files/files";
import { memoizeLast } from "../files/reuse";
import { manifestFile } from "./manifest";
import { readmeNames, removeReadmeTitle, textFileNames } from "../files/text-file";

/** The languages in the text of a course.yaml, whatever errors its other fields have. */
export function languagesIn(manifest: string): Languages {
  const listed = parseTyped(manifest).document.get("languages");
  const names = isSeq(listed) ? listed.items.map(String) : [];
  const [first, ...others] = new Set(names.filter(isLocale));
  return first ? [first, ...others] : locales;
}

/** Every lesson, lab and mission asks for the languages, and parsing YAML is slow. */
const latestLanguagesIn = memoizeLast(languagesIn);

export async function readLanguages(files: ContentFiles): Promise<Languages> {
  return latestLanguagesIn((await files.read(manifestFile)) ?? "");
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

/** Reads the files that hold a folder's text in one language. The first is the one to show. */
export async function findTextFiles(
  files: ContentFiles,
  folder: string,
  locale: Locale,
): Promise<TextFile[]> {
  const found: TextFile[] = [];
  for (const file of textFileNames(folder, locale)) {
    const source = await files.read(file);
    if (source !== null) found.push({ locale, file, source });
  }
  return found.length > 0 ? found : findReadme(files, folder, locale);
}

/** Reads the README of a lab that has no instructions/ folder. */
async function findReadme(
  files: ContentFiles,
  folder: string,
  locale: Locale,
): Promise<TextFile[]> {
  const lab = /^(labs\/[^/]+)\/instructions$/.exec(folder)?.[1];
  if (!lab) return [];
  // Beside instructions in any language, a README holds the author's own notes.
  for (const file of locales.flatMap((each) => textFileNames(folder, each)))
    if ((await files.read(file)) !== null) return [];
  const [firstLanguage] = await readLanguages(files);
  for (const file of readmeNames(lab, locale, locale === firstLanguage)) {
    const source = await files.read(file);
    if (source !== null) return [{ locale, file, source: removeReadmeTitle(source) }];
  }
  return [];
}

/**
 * Reads a folder's text in each language of the course. A missing translation is a warning.
 * @param missing the error for a file, if the text exists in none of the course's languages
 */
export async function readTextFiles(
  files: ContentFiles,
  folder: string,
  missing: (file: string) => ContentIssue,
): Promise<TextFiles> {
  const languages = await readLanguages(files);
  const written: TextFile[] = [];
  const untranslated: Locale[] = [];
  const issues: ContentIssue[] = [];
  for (const locale of languages) {
    const [first, second] = await findTextFiles(files, folder, locale);
    if (first) written.push(first);
    else untranslated.push(locale);
    if (first && second) {
      const message = `${first.file} exists too, and there can be only one text in each language. Delete one of the two`;
      issues.push(errorAt("file-unexpected", second.file, 1, message));
    }
    if (first && isMarkedAsExamOnly(first.source)) {
      const message =
        "examOnly hides nothing in a text's front matter, so remove it. Add examOnly: true to each question in quiz.yaml, or to mission.yaml. To hide a whole lesson, even from exams, write draft: true in it";
      issues.push(errorAt("field-invalid", first.file, 1, message));
    }
  }
  const [original] = written;
  for (const locale of untranslated) {
    if (!original) {
      issues.push(missing(`${folder}/${locale}.mdx or ${locale}.md`));
      continue;
    }
    const name = /\/README[^/]+$/.test(original.file) ? `README.${locale}` : locale;
    const file = original.file.replace(/[^/]+(?=\.\w+$)/, name);
    const message = `${file} does not exist, so its readers get this text with a notice. For a course in one language, write languages: [${original.locale}] in ${manifestFile}`;
    issues.push(warningAt("translation-missing", original.file, 1, message));
  }
  return { written, untranslated, issues };
}
