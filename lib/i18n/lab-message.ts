import { engineMessage } from "./engine-message";
import type { Locale } from "./locales";

type LabMessage = Readonly<Record<Locale, string> & { keep?: true }>;

/** A student decides what is thrown, and a server renders it: the work has to be bounded. */
const longest = 600;

/**
 * An exception in the reader's language. What a lab's files throw is translated here, where it is shown, so that the code and its
 * verdict are the same for everybody. English that is marked `keep` stays, with the Chinese below it.
 */
export function thrownMessage(
  thrown: string,
  locale: Locale,
  messages: readonly LabMessage[] = [],
): string {
  if (locale !== "zh") return thrown;
  return thrown
    .split("\nCaused by")
    .map((part, index) => {
      if (index === 0) return inChinese(part, messages);
      const [, place, cause = part] = /^(?: \((\S+)\))?: (.*)$/s.exec(part) ?? [];
      return `起因${place ? `（${place}）` : ""}：${inChinese(cause, messages)}`;
    })
    .join("\n");
}

function inChinese(thrown: string, messages: readonly LabMessage[]): string {
  const [, name, said] = /^(\w+): (.+)$/s.exec(thrown) ?? [];
  const fromEngine = engineMessage(thrown, "zh");
  if (fromEngine !== thrown || !said || said.length > longest) return fromEngine;

  // The message with the most words of its own is the best fit.
  const ordered = messages.toSorted((a, b) => b.en.length - a.en.length);
  const used: LabMessage[] = [];
  function translate(text: string): string {
    for (const message of ordered) {
      const values = valuesIn(text, message.en);
      if (!values) continue;
      used.push(message);
      return message.zh.replace(/\$(\d)/g, (_, place) =>
        translate(values[Number(place) - 1] ?? ""),
      );
    }
    // Errors are wrapped as "where: what: why".
    const [, head, rest] = /^(.*?): (.*)$/s.exec(text) ?? [];
    if (head === undefined || rest === undefined) return text;
    const before = used.length;
    const parts = [translate(head), translate(rest)];
    return used.length > before ? parts.join("：") : text;
  }

  const chinese = translate(said);
  if (used.length === 0) return thrown;
  return used.some(({ keep }) => keep) ? `${thrown}\n${chinese}` : `${name}：${chinese}`;
}

/** What a text has in the places `$1`, `$2`, … of a template; undefined if it does not fit. Unlike a regular expression, it never backtracks. */
function valuesIn(text: string, template: string): string[] | undefined {
  const [first = "", ...others] = template.split(/\$\d/);
  if (!text.startsWith(first)) return undefined;
  const values: string[] = [];
  let at = first.length;
  for (const [index, words] of others.entries()) {
    const found = index === others.length - 1 ? text.lastIndexOf(words) : text.indexOf(words, at);
    if (found < at) return undefined;
    values.push(text.slice(at, found));
    at = found + words.length;
  }
  return at === text.length ? values : undefined;
}
