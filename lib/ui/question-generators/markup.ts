import { createElement, Fragment, type ReactNode } from "react";
import type { QuestionText, RichText } from "@/lib/contract/rich-text";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "../mdx/inline-markup";
import { renderText } from "../quiz/rich-text";

/** A generator's text. Apostrophes outside code are curled, as the build does in a lesson's texts. */
export function markup(text: string): ReactNode {
  return inlineMarkup(
    text.replace(/`[^`]+`|(?<=\w)'(?=\w)/g, (found) => (found === "'" ? "’" : found)),
  );
}

/** Renders a text of an exam or a generator. One that was not compiled may still have code blocks. */
export function renderQuestionText(text: QuestionText | undefined, locale: Locale): ReactNode {
  if (!text) return null;
  const rich = text.rich?.[locale];
  if (rich) return renderText(rich, locale, text.images);
  const parts = text[locale].split(/^(```[^`\n]*\n[^]*?\n```)[ \t]*$/m);
  const rendered = parts.map((part, index) =>
    index % 2 === 0 ? markup(part) : renderText(toListing(part), locale),
  );
  return createElement(Fragment, null, ...rendered);
}

function toListing(fenced: string): RichText {
  const lines = fenced.split("\n").slice(1, -1);
  const text = { tag: "span", props: { className: "line" }, children: [lines.join("\n")] };
  const code = { tag: "code", props: {}, children: [text] };
  return [{ tag: "pre", props: {}, children: [code] }];
}
