import * as z from "zod";
import type { QuestionText } from "@/lib/contract/rich-text";
import { toText, type Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { mustBeText } from "@/lib/yaml/field-messages";
import { curlyQuotesAroundCode } from "./curly-quotes";

/** Ids appear in URLs, stored progress and file names: lower-case words with hyphens, never changed once published. */
export const idPattern = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/;

export const id = z.string().regex(idPattern, "must be lower-case words joined by hyphens");

/** The id of a heading or fold. One that is generated from a heading's text may be in any script. */
export const sectionId = z
  .string()
  .regex(/^[^\s#]+$/, "must be a heading's id, without # or spaces");

export const words = z.string().trim().min(1, "must not be empty");

const inlineMarkup = words.refine(
  (text) => !/\*\*|\]\(/.test(text.replace(/`[^`]*`/g, "")),
  "supports only `code` and *emphasis* (one asterisk on each side), not bold text or links",
);

/** Text for readers. Straight quotes are converted to curly ones. */
export const prose = inlineMarkup.transform(curlyQuotesAroundCode);

export interface ParsedText extends Text {
  /** Set if it was written in this language only. Both fields then have the same words. */
  readonly only?: Locale;
}

/** A plain string, or the text by language. */
function inLanguages(string: z.ZodString) {
  const byLanguage = z
    .strictObject({
      en: string.optional().describe("English."),
      zh: string.optional().describe("Chinese."),
    })
    .refine(({ en, zh }) => en !== undefined || zh !== undefined, {
      message: "needs `en`, `zh` or both",
      when: ({ issues }) => issues.length === 0,
    });
  return z.union([string, byLanguage], { error: ({ input }) => mustBeText(input) });
}

function parseText(written: string | Partial<Text>): ParsedText {
  const { en, zh } = toText(written);
  const only = onlyLanguage(written);
  return { en: curlyQuotesAroundCode(en), zh: curlyQuotesAroundCode(zh), ...(only && { only }) };
}

export const text = inLanguages(inlineMarkup).transform(parseText);

export interface ParsedQuestionText extends ParsedText, QuestionText {
  /** The Markdown as it was written, with straight quotes. */
  readonly source: Text;
}

export const questionText = inLanguages(words).transform((written): ParsedQuestionText => ({
  ...parseText(written),
  source: toText(written),
}));

function onlyLanguage(written: string | Partial<Text>): Locale | undefined {
  if (typeof written === "string") return /\p{Script=Han}/u.test(written) ? "zh" : "en";
  if (written.en === undefined) return "zh";
  return written.zh === undefined ? "en" : undefined;
}
