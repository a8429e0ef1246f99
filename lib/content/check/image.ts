import type { Image } from "mdast";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, type ContentIssue } from "./issue";

const chinese = /\p{Script=Han}/u;
const sentence = /[a-z]+ [a-z]+ [a-z]+/i;

/** An image says in words what it shows, in the language of its page: copied text is often left untranslated there. */
export function checkImage(
  { alt, url }: Image,
  locale: Locale,
  file: string,
  line: number,
): ContentIssue[] {
  const wrong = (message: string) => [errorAt("image-alt", file, line, message)];
  if (!alt?.trim()) return wrong(`say what the image shows: ![words](${url})`);
  const foreign = locale === "zh" ? !chinese.test(alt) && sentence.test(alt) : chinese.test(alt);
  return foreign
    ? wrong(`"${alt}" says what the image shows in the other language: translate it`)
    : [];
}
