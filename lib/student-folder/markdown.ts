import type { Locale } from "@/lib/i18n/locales";

const command = "`npm test`";
const keys = String.raw`<kbd>Ctrl</kbd>/<kbd>⌘</kbd>\+<kbd>Enter</kbd>`;

/**
 * Patterns for the phrases that say how to run the tests on the page, with their replacements for a
 * terminal.
 */
const runInstructions: Record<
  Locale,
  readonly (readonly [pattern: string, replacement: string])[]
> = {
  en: [
    [
      String.raw`\b(?:choose|press) (?:\*\*Run\*\*(?:,? or press ${keys})?|${keys})`,
      `run ${command}`,
    ],
    [
      String.raw`\b(?:Choose|Press) (?:\*\*Run\*\*(?:,? or press ${keys})?|${keys})`,
      `Run ${command}`,
    ],
    [keys, command],
  ],
  zh: [
    [String.raw`点击\s*\*\*运行\*\*(?:，?或按 ${keys})?`, `运行 ${command}`],
    [`按 ${keys}`, `用 ${command}`],
    [keys, command],
  ],
};

/** A fenced block or a code span. */
export const codePattern = /^[ \t>]*(`{3,}|~{3,})[^]*?^[ \t>]*\1|(`+)(?!`)[^]*?(?<!`)\2(?!`)/gm;
/** An MDX component's opening or closing tag. The groups are its name and its attributes. */
const componentTag = /<\/?([A-Z]\w*)((?:"[^"]*"|'[^']*'|\{(?:[^{}]|\{[^{}]*\})*\}|[^>"'{])*)>/g;

/**
 * Turns a lab's text into plain Markdown. Code stays as it is.
 * @param isForTerminal whether it should say how to run the tests there, instead of on the page
 */
export function plainMarkdown(
  mdx: string,
  locale: Locale,
  site: string,
  isForTerminal = true,
): string {
  const codePieces: string[] = [];
  // A character from the private use area marks where code was taken out.
  let text = mdx.replace(codePattern, (found) => `\ue000${codePieces.push(found) - 1}\ue000`);
  for (const [pattern, replacement] of isForTerminal ? runInstructions[locale] : [])
    text = text.replace(new RegExp(pattern, "g"), replacement);
  return (
    text
      // This removes MDX comments, HTML comments and headings' ids, such as {#setup}.
      .replace(/\{\/\*[^]*?\*\/\}|<!--[^]*?-->| \{#[\w-]+\}$/gm, "")
      .replace(componentTag, (tag, name: string, attributes: string) => {
        // In a .md file, a tag that is never closed is text, as in Promise<Pod>.
        if (!tag.endsWith("/>") && !text.includes(`</${name}>`)) return tag;
        const caption = /\b(?:caption|title)="([^"]*)"/.exec(attributes)?.[1];
        return caption ? `**${caption}**` : "";
      })
      .replace(/<kbd>(.*?)<\/kbd>/g, "$1")
      .replace(/\]\(lesson:/g, () => `](${site}/${locale}/learn/`)
      .replace(/\]\(lab:/g, () => `](${site}/${locale}/labs/`)
      // Links of the site's other schemes lead nowhere outside it.
      .replace(/\[([^\]]*)\]\((?!https?:|mailto:)[a-z]+:[^)]*\)/g, "$1")
      .replace(/\n{3,}/g, "\n\n")
      .replace(/\ue000(\d+)\ue000/g, (_mark, index: string) => codePieces[Number(index)] ?? "")
  );
}
