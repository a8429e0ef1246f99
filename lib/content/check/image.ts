import type { Image } from "mdast";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, type ContentIssue } from "../issues/issue";

const chinese = /\p{Script=Han}/u;
const sentence = /[a-z]+ [a-z]+ [a-z]+/i;

/** Requires alt text in the page's language. Translators often copy it and forget to translate it. */
export function checkImage(
  { alt, url }: Image,
  locale: Locale,
  file: string,
  line: number,
): ContentIssue[] {
  const wrong = (message: string) => [errorAt("image-alt", file, line, message)];
  if (!alt?.trim())
    return wrong(`the image has no alt text. Describe it in the brackets: ![alt text](${url})`);
  const foreign = locale === "zh" ? !chinese.test(alt) && sentence.test(alt) : chinese.test(alt);
  return foreign ? wrong(`the alt text "${alt}" is not in this page's language. Translate it`) : [];
}
