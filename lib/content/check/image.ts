import type { Image } from "mdast";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, type ContentIssue } from "../issues/issue";

const chinese = /\p{Script=Han}/u;
const threeEnglishWords = /[a-z]+ [a-z]+ [a-z]+/i;

/** Requires alt text in the page's language. Translators often copy it and forget to translate it. */
export function checkImage(
  { alt, url }: Image,
  locale: Locale,
  file: string,
  line: number,
): ContentIssue[] {
  const report = (message: string) => [errorAt("image-alt", file, line, message)];
  if (!alt?.trim())
    return report(`the image has no alt text. Describe it in the brackets: ![alt text](${url})`);
  const isInOtherLanguage =
    locale === "zh" ? !chinese.test(alt) && threeEnglishWords.test(alt) : chinese.test(alt);
  return isInOtherLanguage
    ? report(`the alt text "${alt}" is not in this page's language. Translate it`)
    : [];
}
