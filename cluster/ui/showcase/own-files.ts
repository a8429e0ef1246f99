import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { consoleWords } from "../common/words";
import { listOwnFiles } from "../store/partial-solution-files";

/** Says which files are the student's, in a part that runs their code. Backticks mark code. */
export function describeOwnFiles(files: SourceFiles, locale: Locale): string {
  const words = consoleWords[locale].part;
  const names = listOwnFiles(files).map((path) => `\`${path}\``);
  if (names.length === Object.keys(files).length) return words.whole;
  return words.mixed(new Intl.ListFormat(locale, { style: "narrow" }).format(names));
}
